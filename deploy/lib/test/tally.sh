# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# Counts what passed, failed and was skipped. The counts are files in $results, because jobs are processes of their own.

# pass [NUMBER]
pass() { printf '%d\n' "${1:-1}" >>"$results/passed"; }

fail() {
    printf '%s\n' "$*" >>"$results/failed"
    say "FAILED: $*"
}

# skip WHAT REASON
skip() { printf '%s: %s\n' "$1" "$2" >>"$results/skipped"; }

# sum FILE: of its numbers, one in each line.
sum() { awk '{ sum += $1 } END { printf "%d\n", sum }' "$1"; }

# The processor time that this machine has used since it started.
busy_seconds() { awk -v hertz="$(getconf CLK_TCK)" '$1 == "cpu" { printf "%d\n", ($2 + $3 + $4 + $7 + $8) / hertz }' /proc/stat; }

start_tally() {
    rm -rf "$results"
    mkdir -p "$results"
    touch "$results"/{passed,failed,skipped,repeated,again,times}
    busy_at_start=$(busy_seconds)
}

# list FILE TITLE
list() {
    if [ ! -s "$results/$1" ]; then return; fi
    say "$2:"
    sed 's/^/  /' "$results/$1" >&2
}

# Fails if a test has failed.
print_tally() {
    sort -rn -o "$results/times" "$results/times"
    list times "seconds of each job: processor time, duration"
    say "processor time: $(sum "$results/times") s in all jobs, $(($(busy_seconds) - busy_at_start)) s on the whole machine"
    list slowest "seconds of the ten slowest classes"
    list skipped skipped
    list repeated "REPEATED (failed in a way that deploy/lib/test/unsteady.txt names, and ran again alone)"
    list failed FAILED
    step "done; the logs are in $results"
    printf '%d passed, %d failed, %d skipped\n' "$(sum "$results/passed")" \
        "$(wc -l <"$results/failed")" "$(wc -l <"$results/skipped")"
    [ ! -s "$results/failed" ]
}
