# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# Runs jobs side by side: a cluster test spends much of its time waiting. A job has begun when its folder in $results exists, and
# has ended when that has the file times. Sourced after tally.sh.

report_every=45

# Prints nothing if jobs can make namespaces and mount in them.
why_no_namespaces() {
    if [ "$(id -u)" -ne 0 ]; then
        echo "they need root"
    elif ! unshare --net --mount --pid --fork true 2>/dev/null; then
        echo "they need namespaces, which are not allowed here"
    fi
}

unfinished_jobs() {
    local folder
    for folder in "$results"/*/; do
        if [ -d "$folder" ] && [ ! -e "$folder/times" ]; then basename "$folder"; fi
    done
}

report_progress() {
    local names
    while sleep "$report_every" && kill -0 $$ 2>/dev/null; do
        names=$(unfinished_jobs | xargs)
        step "still running${names:+: $names}"
    done
}

# in_background COMMAND…: in a process group of its own, which stop_jobs can signal.
in_background() {
    set -m
    "$@" </dev/null 8>&- &
    set +m
}

group_has_ended() { ! pgrep --pgroup "$1" --runstates D,R,S >/dev/null; }

# Tests remove their clusters when they get the signal.
stop_jobs() {
    local leaders leader
    leaders=$(jobs -p)
    disown -a
    for leader in $leaders; do kill -- "-$leader" 2>/dev/null || true; done
    for leader in $leaders; do wait_until 60 group_has_ended "$leader" || kill -9 -- "-$leader"; done
}

# A second run would replace the first one's results, or its jars.
lock_checkout() {
    mkdir -p "${results%/*}"
    exec 8>"${results%/*}/lock"
    flock --nonblock 8 || die "test.sh, lint.sh or explore.sh is already running in this checkout"
}

# The jobs that have ended in $results count, passed or failed, and do not run again.
start_run() {
    local name
    mkdir -p "$results"
    for name in $(unfinished_jobs); do rm -rf "${results:?}/$name"; done
    trap stop_jobs EXIT
    trap 'step "stopping"; exit 130' INT TERM HUP
    in_background report_progress
}

# record_processor_time PROCESS: its own, and that of the processes that it has waited for.
record_processor_time() {
    awk -v hertz="$(getconf CLK_TCK)" '{ sub(/.*[)] /, ""); print ($12 + $13 + $14 + $15) / hertz }' "/proc/$1/stat" >>"$MUSTER_CPU_FILE"
}

# run_job COMMAND…: as $job. Its processor time is that of its own processes and of its clusters' hosts.
run_job() {
    local began=$SECONDS folder=$results/$job passed
    # Not local: `set -e` ends a function, and drops its variables, before the trap runs.
    export MUSTER_CPU_FILE=$folder/cpu
    touch "$folder"/{passed,cpu}
    # In the background, because `set -e` has no effect in a function on the left of ||.
    (
        trap 'record_processor_time $BASHPID' EXIT
        "$@"
    ) >"$folder/log" 2>&1 &
    wait $! || fail "$job ended with status $?" "$(tail -40 "$folder/log")"
    printf '%5d %5d  %s\n' "$(sum <"$MUSTER_CPU_FILE")" $((SECONDS - began)) "$job" >"$folder/times"
    passed=$(wc -l <"$folder/passed")
    if [ -s "$folder/failed" ]; then
        step "$job: FAILED: $(paste -sd ' ' "$folder/failed" | cut -c1-300)"
    elif [ "$passed" -gt 0 ]; then
        step "$job: $passed passed"
    elif [ -s "$folder/skipped" ]; then
        step "$job: skipped $(paste -sd ';' "$folder/skipped" | cut -c1-300)"
    else
        step "$job: done"
    fi
}

# lane "NAME COMMAND…"…: takes, in their order, the jobs that no other lane has taken.
lane() {
    local line words job
    for line in "$@"; do
        read -ra words <<<"$line"
        job=${words[0]}
        if mkdir "$results/$job" 2>/dev/null; then
            run_job "${words[@]:1}"
        elif [ ! -d "$results/$job" ]; then
            die "cannot create $results/$job"
        fi
    done
}

# run_jobs LANES <LINES: each line is NAME COMMAND…
run_jobs() {
    local lines lanes=() pid
    mapfile -t lines
    for _ in $(seq "$1"); do
        in_background lane "${lines[@]}"
        lanes+=($!)
    done
    for pid in "${lanes[@]}"; do wait "$pid" || die "a lane of jobs ended with status $?"; done
}
