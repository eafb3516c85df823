# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# The benchmark failover. Sourced by bench.sh. It uses the stack of the group 'failover', whose file describes the records.
# Node 5 stands by. A slot fails over once an hour, so each fault gets a new stack.

failover_records() { printf '%s\n' "$dir/outside/stacks/$1/$2"; }

# failover_task STACK SERVICE head|tail: the task that took the first or the last write.
failover_task() { "$3" -1 "$(failover_records "$1" "$2")" | cut -d ' ' -f 2; }

failover_has_all_clients() { [ "$(tail -100 "$(failover_records "$1" db)" | cut -d ' ' -f 3 | sort -u | wc -l)" = 10 ]; }

failover_is_protected() {
    sleep 2
    [ "$(on 1 muster status | grep -cE "$1_(db|writer) would fail over")" = 2 ]
}

# failover_deploy STACK HOME: returns when a failover would work.
failover_deploy() {
    local records=$dir/outside/stacks/$1
    mkdir -p "$records"
    touch "$records"/{db,writer}
    on 1 docker node update --label-add "$1=yes" "node-$2" >/dev/null
    DIR=$records STACK=$1 MAX_LOSS=10m PORT=$((++failover_port)) \
        on 1 muster stack deploy -d -c "$tree/integration-tests/src/test/resources/failover/stack.yml" "$1" &>"$records/deploy" ||
        die "the deploy failed: $(cat "$records/deploy")"
    wait_until 300 failover_has_all_clients "$1" || die "the clients of $1 do not write"
    on 1 docker node update --label-add "$1=yes" node-5 >/dev/null
    wait_until 300 failover_is_protected "$1" || die "$1 would not fail over: $(on 1 muster status)"
}

failover_has_successor() { [ "$(failover_task "$1" "$2" head)" != "$(failover_task "$1" "$2" tail)" ]; }

failover_await() {
    local service
    for service in db writer; do
        wait_until 360 failover_has_successor "$1" "$service" || die "$1_$service has not failed over"
    done
}

failover_is_clear() { [ -z "$(on "$2" docker ps -qf "name=$1_db" -f "name=$1_writer")" ]; }

# failover_end STACK HOME: brings the home back, and removes the stack once the old tasks are gone.
failover_end() {
    "$deploy/cluster.sh" heal --dir "$dir"
    host_does start "$2"
    wait_until 120 failover_is_clear "$1" "$2" || die "node-$2 keeps the old tasks of $1"
    settle
    on 1 docker stack rm "$1" >/dev/null
}

# failover_late STACK SERVICE: prints the first task's writes after the first write of another.
failover_late() { awk 'NR == 1 { old = $2 } $2 != old { replaced = 1 } replaced && $2 == old' "$(failover_records "$1" "$2")"; }

# failover_power_cuts worker|leader
failover_power_cuts() {
    local round home=4 stack times=()
    for round in $(seq "$rounds"); do
        stack=$1$round
        if [ "$1" = leader ]; then home=$(leader 1); fi
        step "$stack: node-$home loses its power"
        failover_deploy "$stack" "$home"
        if [ "$1" = leader ] && [ "$(leader 1)" != "$home" ]; then die "node-$home leads no longer"; fi
        host_does poweroff "$home"
        failover_await "$stack"
        times+=("$(awk 'NR > 1 && $2 != task { printf "%.0f", $1 - last; exit } { last = $1; task = $2 }' "$(failover_records "$stack" db)")")
        failover_end "$stack" "$home"
    done
    printf '%s\n' "${times[@]}" | percentiles "failover.power-cut.$1" s "from the last commit to the next, $rounds times"
}

failover_cuts() {
    local round kinds=(deafen partition mute) late=0
    for round in $(seq "$cuts"); do
        step "cut$round: ${kinds[round % 3]}"
        failover_deploy "cut$round" 4
        if ((round % 2 == 0)); then host_does kill 4; fi
        host_does "${kinds[round % 3]}" 4
        failover_await "cut$round"
        failover_end "cut$round" 4
        late=$((late + $({ failover_late "cut$round" db && failover_late "cut$round" writer; } | wc -l)))
    done
    figure failover.late-writes "$late" writes "of the old task after its successor's first: $cuts cuts, each with a database and a shared directory"
}

failover_guards() { on 4 pgrep -f '[g]uard.sh'; }

# The clocks of a paused VM may stand still. These go on, so the guards and the daemon stay stopped instead.
failover_pauses() {
    local round stopped
    for round in $(seq "$pauses"); do
        step "paused$round"
        failover_deploy "paused$round" 4
        mapfile -t stopped < <(failover_guards && cat "$dir/hosts/node-4/musterd.pid")
        on 4 kill -STOP "${stopped[@]}"
        host_does pause 4
        failover_await "paused$round"
        host_does resume 4
        sleep 20
        on 4 kill -CONT "${stopped[@]}"
        failover_end "paused$round" 4
        failover_late "paused$round" db >>"$dir/outside/resumed"
    done
    figure failover.resumed-writes "$(grep -vc ' node-4/' "$dir/outside/resumed")" writes \
        "through peers in $pauses pauses; $(grep -c ' node-4/' "$dir/outside/resumed") from the resumed host itself"
}

# The files that say whether a guard has frozen the tasks of the stack 'steady'. A standby copy freezes another cgroup.
failover_freezers() {
    local pid
    for pid in $(on 4 sh -c "docker inspect -f '{{.State.Pid}}' \$(docker ps -qf name=steady_db -f name=steady_writer)"); do
        on 4 cat "/proc/$pid/cgroup" | awk -F : '$2 == "freezer" { v1 = $3 } $1 == 0 { v2 = $3 }
            END { print "/sys/fs/cgroup" (v1 ? "/freezer" v1 "/freezer.parent_freezing" : v2 "/../cgroup.freeze") }'
    done
}

# failover_freezes NAME SECONDS CONTEXT: watches the two tasks. No freeze is shorter than half a second.
failover_freezes() {
    local end=$((SECONDS + $2)) file now freezes=0
    local -A before=()
    while ((SECONDS < end)); do
        for file in "${failover_files[@]}"; do
            read -r now <"$file" || die "a task has ended"
            if ((now > ${before[$file]:-0})); then freezes=$((freezes + 1)); fi
            before[$file]=$now
        done
        sleep 0.1
    done
    figure "failover.freezes.$1" "$freezes" freezes "of ${#failover_files[@]} tasks in $2 s $3"
}

failover_without_daemons() {
    local i guard before after
    guard=$(failover_guards | sed -n 1p)
    for i in 1 2 3 4 5; do host_does stop "$i"; done
    before=$(on 4 cut -d ' ' -f 1 "/proc/$guard/schedstat")
    failover_freezes without-daemons $((minutes * 60)) "while no daemon runs"
    after=$(on 4 cut -d ' ' -f 1 "/proc/$guard/schedstat")
    figure failover.guard.cpu "$(quotient $((after - before)) $((minutes * 600000000)))" % "of one core, with four witnesses"
    figure failover.guard.memory "$(on 4 cat "/proc/$guard/status" | awk '/^RssAnon/ { print $2 }')" KiB "private"
    for i in 1 2 3 4 5; do host_does start "$i"; done
    wait_until 300 failover_is_protected steady || die "steady would not fail over: $(on 1 muster status)"
}

# The load runs in the cgroup of the home's daemon. The home gets 256 MB more than it uses, and a program fills that again and again.
failover_under_load() {
    local group memory limit unlimited used loops=()
    group=$("$deploy/cluster.sh" env --dir "$dir" | sed -n 's/^MUSTER_NODE_4_CGROUP=//p')
    memory=/sys/fs/cgroup/memory/$group/memory
    limit=$memory.limit_in_bytes used=$memory.usage_in_bytes unlimited=-1
    if [ ! -e "$limit" ]; then limit=/sys/fs/cgroup/$group/memory.max used=/sys/fs/cgroup/$group/memory.current unlimited=max; fi
    echo $(($(cat "$used") + 256000000)) >"$limit"
    for _ in $(seq $((12 * $(nproc)))); do
        (cgroup_join "$group" && exec timeout "$load" sh -c 'while :; do :; done') &
        loops+=($!)
    done
    (cgroup_join "$group" && exec timeout "$load" sh -c 'while :; do choom -n 1000 tail /dev/zero; done') 2>"$dir/outside/killed" &
    loops+=($!)
    failover_freezes under-load "$load" "with $((12 * $(nproc))) busy loops and full memory"
    wait "${loops[@]}" || true
    echo "$unlimited" >"$limit"
    grep -q Killed "$dir/outside/killed" || die "the memory was never full"
}

bench_failover() {
    failover_port=5432
    if ((rounds > 0)); then
        failover_power_cuts worker
        failover_power_cuts leader
    fi
    if ((cuts > 0)); then failover_cuts; fi
    if ((pauses > 0)); then failover_pauses; fi
    if ((minutes + load == 0)); then return; fi
    failover_deploy steady 4
    mapfile -t failover_files < <(failover_freezers)
    if ((minutes > 0)); then
        step "$minutes minutes without daemons"
        failover_without_daemons
    fi
    if ((load > 0)); then
        step "$load s of full load"
        failover_under_load
    fi
}
