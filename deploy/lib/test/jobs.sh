# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# Runs jobs side by side: a cluster test spends much of its time waiting. Needs $results; sourced after tally.sh.

# record_processor_time PROCESS: its own, and that of the processes that it has waited for.
record_processor_time() {
    awk -v hertz="$(getconf CLK_TCK)" '{ sub(/.*[)] /, ""); print ($12 + $13 + $14 + $15) / hertz }' "/proc/$1/stat" >>"$MUSTER_CPU_FILE"
}

# job FUNCTION: its output is printed in one piece, when it has ended. Its processor time is that of its own processes
# and of its clusters' hosts.
job() {
    local began=$SECONDS log=$results/$1.log
    local -x MUSTER_CPU_FILE=$results/$1.cpu
    step "begins: $1"
    # In the background, because `set -e` has no effect in a function on the left of ||.
    (
        trap 'record_processor_time $BASHPID' EXIT
        "$1"
    ) >"$log" 2>&1 &
    wait $! || fail "$1 ended with status $?"
    printf '%5d %5d  %s\n' "$(sum "$MUSTER_CPU_FILE")" $((SECONDS - began)) "$1" >>"$results/times"
    flock "$results/times" cat "$log" >&2
}

# For a job that only computes: it gets the processor time that the others leave.
lower_priority() { renice -n 15 -p "$BASHPID" >/dev/null; }

# Takes, in their order, the jobs that no other lane has taken.
lane() {
    local name
    for name in "$@"; do
        if mkdir "$results/$name.taken" 2>/dev/null; then job "$name"; fi
    done
}

# side_by_side "FUNCTION…" "FUNCTION…" …: one lane for each list. A job that is in several lists runs once.
side_by_side() {
    local names lanes=() pid
    for names in "$@"; do
        # shellcheck disable=SC2086 # split into words on purpose
        lane $names &
        lanes+=($!)
    done
    for pid in "${lanes[@]}"; do wait "$pid" || fail "a lane of jobs ended with status $?"; done
}
