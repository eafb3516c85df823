# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# Counts what passed, failed and was skipped. Jobs are processes of their own, so the counts are files in $results/$job: passed,
# failed and skipped have a line for each test, and failures has the texts. Needs repeat_command; sourced after say.sh.

pass() { echo "$job" >>"$results/$job/passed"; }

# fail WHAT [DETAILS]
fail() {
    printf '%s\n' "${1%%$'\n'*}" >>"$results/$job/failed"
    {
        printf '\nFAILED: %s\n' "$1"
        if [ -n "${2:-}" ]; then sed 's/^/    /' <<<"$2"; fi
        printf '  repeat: %s\n' "$(repeat_command)"
    } >>"$results/$job/failures"
}

# skip WHAT REASON
skip() { printf '%s: %s\n' "$1" "$2" >>"$results/$job/skipped"; }

# omit WHAT REASON: for tests that are not even loaded, so that their number is unknown.
omit() { printf '%s: %s\n' "$1" "$2" >>"$results/$job/omitted"; }

# check COMMAND…: a test that passes if the command succeeds.
check() {
    local output=$results/$job/output
    if "$@" >"$output" 2>&1; then pass; else fail "$*" "$(tail -40 "$output")"; fi
    cat "$output"
}

# of_all_jobs FILE
of_all_jobs() { find "$results" -mindepth 2 -maxdepth 2 -name "$1" -print0 | sort -z | xargs -0 -r cat; }

# The sum of the numbers with which the lines of standard input begin.
sum() { awk '{ sum += $1 } END { printf "%d\n", sum }'; }

# list TITLE <LINES
list() { sed "s/^/  /; 1i $1:" >&2; }

# Fails if a test has failed.
print_tally() {
    local failures
    of_all_jobs times | sort -rn | list "seconds of each job: processor time, duration"
    say "processor time: $(of_all_jobs times | sum) s in all jobs"
    of_all_jobs classes | sort -rn | sed -n 1,10p | list "seconds of the ten slowest classes"
    of_all_jobs skipped | list skipped
    of_all_jobs omitted | list "left out, and not counted"
    for failures in "$results"/*/failures; do
        if [ -s "$failures" ]; then say "$(<"$failures")"$'\n'"  log: ${failures%/*}/log"$'\n'; fi
    done
    step "done; the logs are in $results"
    printf '%d passed, %d failed, %d skipped\n' "$(of_all_jobs passed | wc -l)" "$(of_all_jobs failed | wc -l)" "$(of_all_jobs skipped | wc -l)"
    [ -z "$(of_all_jobs failed)" ]
}
