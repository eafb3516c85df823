# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# Raft's writes, elections and snapshots. Sourced by bench.sh.

bench_raft() {
    local scratch
    scratch=$(mktemp -d "$dir/raft.XXXX")
    step "log: writers"
    "$JAVA_HOME/bin/java" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -XX:+UseSerialGC \
        -cp "$tree/manager/core/target/test-classes:$(cat "$classpath")" \
        dev.muster.manager.raft.RaftBench "$scratch" 2>"$scratch.log" || die "the bench failed: $(tail -5 "$scratch.log")"
    rm -rf "$scratch" "$scratch.log"
    if [ "$kills" -gt 0 ]; then
        step "elections: $kills kills of the leader"
        elections
    fi
    if [ "$stops" -gt 0 ]; then
        step "hand-overs: $stops stops of the leader"
        handovers
    fi
    if [ "$state" -gt 0 ]; then
        step "a new manager, with $state MiB of state"
        catch_up
    fi
}

# leader I: the number of the node that leads, as node I sees it.
leader() { on "$1" muster node ls --format '{{.Hostname}} {{.ManagerStatus}}' | sed -n 's/^node-\([0-9]*\) Leader$/\1/p'; }

# served I: returns once manager I has answered a linearizable read, which needs a leader; false after a minute.
served() {
    local end=$((SECONDS + 60))
    until curl -sf -m 10 -o /dev/null --unix-socket "$dir/node-$1/docker.sock" http://localhost/nodes; do
        [ "$SECONDS" -lt "$end" ] || return 1
        sleep 0.01
    done
}

reachable_3() { [ "$(on "$1" muster node ls --format '{{.ManagerStatus}}' | grep -cE 'Leader|Reachable')" = 3 ]; }

# No election starts sooner after a leader has died. A manager that answers sooner has not asked a majority.
least_election_ms=300

elections() {
    local killed others begin took i asked=1 times=()
    for i in $(seq "$kills"); do
        sleep 5 # the manager that was killed last votes in the next election, and is slow just after its start
        killed=$(leader "$asked") && [ -n "$killed" ] || die "nobody leads before kill $i"
        others=()
        for other in 1 2 3; do [ "$other" = "$killed" ] || others+=("$other"); done
        # The clock runs from the signal on, not from the beginning of the script that sends it.
        # shellcheck disable=SC2016 # expanded on the host
        begin=$(on "$killed" bash -c 'date +%s%N && kill -9 "$(cat "$1")"' kill "$dir/hosts/node-$killed/musterd.pid")
        # Each job records its own time: bash's wait -n may return immediately, for a job of an earlier round.
        for other in "${others[@]}"; do served "$other" && date +%s%N & done >"$dir/served"
        wait
        [ -s "$dir/served" ] || die "no leader a minute after kill $i"
        took=$((($(sort -n "$dir/served" | head -1) - begin) / 1000000))
        [ "$took" -ge "$least_election_ms" ] ||
            die "a read was served $took ms after kill $i (node-$killed), with no leader: see the logs in $dir"
        times+=("$took")
        "$deploy/cluster.sh" kill --dir "$dir" "$killed" # the daemon is dead already; this cleans up
        "$deploy/cluster.sh" start --dir "$dir" "$killed" >&2
        wait_until 60 reachable_3 "${others[0]}" || die "node-$killed is not back after kill $i"
        asked=${others[0]}
    done
    rm -f "$dir/served"
    printf '%s\n' "${times[@]}" |
        percentiles election ms "$kills kills of the leader, until another manager serves a linearizable read"
}

# percentiles NAME UNIT CONTEXT: prints the percentiles of the numbers on standard input.
percentiles() {
    sort -n | awk -v name="$1" -v unit="$2" -v context="$3" '{ t[NR] = $1 }
        function at(share) { return t[int((NR - 1) * share) + 1] }
        END { printf "%s.p50\t%d\t%s\t%s\n", name, at(0.5), unit, context
              printf "%s.p90\t%d\t%s\t\n%s.max\t%d\t%s\t\n", name, at(0.9), unit, name, t[NR], unit }'
}

# Clients write through the other managers while the leader is stopped and restarted.
handovers() {
    local stopped other others i writer asked waits=()
    served 1 || die "no leader before the stops"
    asked=1
    for i in $(seq "$stops"); do
        sleep 5 # as before each kill
        stopped=$(leader "$asked") && [ -n "$stopped" ] || die "nobody leads before stop $i"
        others=()
        for other in 1 2 3; do [ "$other" = "$stopped" ] || others+=("$dir/node-$other/muster.sock"); done
        "$JAVA_HOME/bin/java" -XX:+UseSerialGC -cp "$tree/integration-tests/target/test-classes:$(cat "$classpath")" \
            dev.muster.bench.BenchMain stall "$$-$i" 12 "${others[@]}" >"$dir/stall" &
        writer=$!
        sleep 3
        "$deploy/cluster.sh" stop --dir "$dir" "$stopped" >&2
        "$deploy/cluster.sh" start --dir "$dir" "$stopped" >&2
        wait "$writer" || die "no writes during restart $i"
        waits+=("$(cut -f 1 "$dir/stall")")
        asked=$((stopped % 3 + 1))
        wait_until 60 reachable_3 "$asked" || die "node-$stopped is not back after stop $i"
    done
    rm -f "$dir/stall"
    printf '%s\n' "${waits[@]}" | percentiles handover.longest-write ms "$stops restarts of the leader, by clients of the others"
}

# One of the three managers leaves, and joins again as a new manager when the state is large.
catch_up() {
    local leads late=3
    leads=$(leader 1)
    [ "$leads" != 3 ] || late=2
    on "$late" muster swarm leave --force >/dev/null
    wait_until 60 down "$leads" "$late" || die "node-$late has not left"
    on "$leads" muster node rm "node-$late" >/dev/null
    leads=$(leader "$leads")
    "$JAVA_HOME/bin/java" -XX:+UseSerialGC -cp "$tree/integration-tests/target/test-classes:$(cat "$classpath")" \
        dev.muster.bench.BenchMain catch-up "$state" "$dir/node-$leads/muster.sock" "$(address "$leads"):2377" \
        "$dir/node-$late/muster.sock" || die "node-$late did not catch up; see $dir/node-$late/log"
    resident_daemon "$leads" leader
    resident_daemon "$late" new
}

down() { on "$1" muster node ls --format '{{.Hostname}} {{.Status}}' | grep -qx "node-$2 Down"; }

address() { "$deploy/cluster.sh" env --dir "$dir" | sed -n "s/^MUSTER_NODE_${1}_ADDRESS=//p"; }

resident_daemon() {
    resident "$1" | while read -r what mib; do
        if [ "$what" = MusterdMain ]; then figure "catch-up.rss.$2" "$mib" MiB "musterd's resident memory afterwards"; fi
    done
}
