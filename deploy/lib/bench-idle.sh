# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# What a small cluster costs while nothing happens. Sourced by bench.sh.

idle_seconds=60

# ticks PID: the processor time of a process and of its ended children, in hundredths of a second.
ticks() { sed 's/.*) //' "/proc/$1/stat" | awk '{ print $12 + $13 + $14 + $15 }'; }

# wakeups PID: a line for each thread, which ends with how often it has got a processor.
wakeups() { grep -s . "/proc/$1"/task/*/schedstat | tr : ' ' || true; }

# wakeups_since PID LINES: leaves out the threads that have ended meanwhile.
wakeups_since() { awk 'NR == FNR { before[$1] = $NF; next } { sum += $NF - before[$1] } END { print sum }' - <(wakeups "$1") <<<"$2"; }

idle_runs() { [ "$(at "$1" service ls --filter name=idle- --format '{{.Replicas}}' | grep -c '^3/3')" = "$services" ]; }

# idle_cost NAME=PID…: measures these processes over the same time.
idle_cost() {
    local one pid
    local -A time_before wakeups_before
    for one in "$@"; do time_before[$one]=$(ticks "${one#*=}") wakeups_before[$one]=$(wakeups "${one#*=}"); done
    sleep "$idle_seconds"
    for one in "$@"; do
        pid=${one#*=}
        figure "idle.${one%=*}.cpu" "$(awk "BEGIN { printf \"%.2f\", ($(ticks "$pid") - ${time_before[$one]}) / $idle_seconds }")" % \
            "of a core, over $idle_seconds s"
        figure "idle.${one%=*}.wakeups" $(($(wakeups_since "$pid" "${wakeups_before[$one]}") / idle_seconds)) /s "of all its threads"
        figure "idle.${one%=*}.memory" "$(awk '/^RssAnon/ { printf "%.0f", $2 / 1024 }' "/proc/$pid/status")" MiB "private"
    done
}

# The engines are asked in turns.
idle_lists() {
    local engine
    for _ in $(seq 201); do
        for engine in "${engines[@]}"; do
            curl -sSf -o /dev/null -w '%{time_total}\n' --unix-socket "${socket_of[$engine]}" 'http://localhost/services?status=true' \
                >>"$dir/idle.$engine"
        done
    done
    for engine in "${engines[@]}"; do
        figure "idle.list.$engine" "$(middle "$dir/idle.$engine" | awk '{ printf "%.1f", $1 * 1000 }')" ms "GET /services?status=true, median of 201"
        rm "$dir/idle.$engine"
    done
}

bench_idle() {
    local engine i processes=() services=10 clusters
    find_engines
    step "$services services with 3 tasks each: ${engines[*]}"
    for engine in "${engines[@]}"; do
        for i in $(seq "$services"); do
            at "$engine" service create -qd --name "idle-$i" --replicas 3 --stop-signal KILL "${image_of[$engine]}" sleep 1d >/dev/null
        done
        wait_until 120 idle_runs "$engine" || die "the tasks do not run on $engine"
    done
    for i in 1 2 3; do processes+=("node-$i=$(fleet_process "$i" MusterdMain)"); done
    if [ ${#against[@]} -gt 0 ]; then
        processes+=("dockerd=$(pgrep -of "dockerd .*${socket_of[docker]}")") || die "no dockerd has ${socket_of[docker]} in its command line"
    fi
    step "$minutes minutes for the compilers; the leader is $(at muster node ls --format '{{.Hostname}} {{.ManagerStatus}}' | sed -n 's/ Leader//p')"
    sleep $((minutes * 60))
    idle_cost "${processes[@]}"
    idle_lists
    # shellcheck disable=SC2034 # race reads it
    clusters=("${engines[-1]}=${socket_of[${engines[-1]}]}")
    race
    for engine in "${engines[@]}"; do
        for i in $(seq "$services"); do at "$engine" service rm "idle-$i" >/dev/null; done
    done
}
