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

start_tally() {
    rm -rf "$results"
    mkdir -p "$results"
    touch "$results"/{passed,failed,skipped,repeated,again,times}
}

# list FILE TITLE
list() {
    if [ ! -s "$results/$1" ]; then return; fi
    say "$2:"
    sed 's/^/  /' "$results/$1" >&2
}

# Fails if a test has failed.
print_tally() {
    list times "seconds of each job"
    list slowest "seconds of the ten slowest classes"
    list skipped skipped
    list repeated "REPEATED (ran into a time limit beside other jobs, and ran again alone)"
    list failed FAILED
    step "done; the logs are in $results"
    printf '%d passed, %d failed, %d skipped\n' "$(awk '{ sum += $1 } END { print sum + 0 }' "$results/passed")" \
        "$(wc -l <"$results/failed")" "$(wc -l <"$results/skipped")"
    [ ! -s "$results/failed" ]
}
