#!/bin/bash
# Benchmarks. Each prints one line per figure on standard output: name, value, unit, context, separated by tabs.
# Progress goes to standard error. Figures are compared with a baseline from the same run, since machines differ and
# are noisy.
#   bench.sh start [--against SOCKET[=IMAGE]]... [--rounds N] [--dir DIR]
#       the time from a request to running containers, compared with containerd's own create and start; --against runs
#       the same work on another Docker API endpoint. Then musterd's resident memory and the command line's wall time.
#       The hosts use the Debian package with its own Java runtime; the package is built if it is missing or old
#   bench.sh raft [--kills N] [--stops N] [--state MIB] [--dir DIR]
#       durable changes per second, compared with this disk's own fsync; how long a cluster of three managers has no
#       leader after the leader is killed (50 times); how long a client waits for a change when the leader is restarted
#       gracefully (10 times); and how fast a new manager gets a large state (500 MiB) while changes continue
#   bench.sh dashboard
#       processor time and bytes of each page in clusters of 3, 100 and 5,000 nodes, and the cost of 20 users who
#       watch the overview. All in one process, without root
#   bench.sh scale [--nodes N] [--tasks N]
#       a leader's processor time for one event in a large cluster (5,000 nodes, 100,000 tasks), and its ratio to the
#       time in a cluster of a tenth of the size: about 1, unless the cost grows with the cluster. All in one process,
#       without a network, containers or root
#   bench.sh api [--against SOCKET] [--services N] [--tasks N] [--dir DIR]
#       the latency of the Docker API in a cluster with many objects (2,000 services with 20,000 tasks, which no node
#       runs): lists, events for 100 clients, and 'muster service ls' compared with 'docker service ls'. With --against
#       also on a real Docker Swarm
#   bench.sh exec [--against SOCKET[=IMAGE]] [--dir DIR]
#       the round trip of an exec, in turns with another engine; then the logs of 100 tasks that write 11 MB/s together
#   bench.sh logs [--against SOCKET[=IMAGE]] [--dir DIR]
#       lines per second and processor time per MB of the log drivers, compared with those of another engine
#   bench.sh metrics
#       the cost of scrapes with 100 containers, and with 10,000 services
#   bench.sh net [--rounds N] [--dir DIR]
#       throughput by address, virtual address and published port, compared with a manually configured VXLAN, also with
#       5,000 services; DNS at 10,000 queries/s; the time until a change reaches the last node's table, with 3 real
#       nodes and with 100 additional simulated ones
#   bench.sh zero-loss [--dir DIR]
#       100,000 requests to a service without a health check, while it is updated, scaled and drained and the leader dies; then new
#       connections while a host loses its power
#   bench.sh soak [--services N] [--dir DIR]
#       creates and removes services with their networks (2,000), and fails if anything of them is left on a host
#   --no-build  use the last build
#   --dir DIR   use the cluster there instead of starting one of three hosts (and stopping it)
set -euo pipefail
deploy=$(cd "$(dirname "$(readlink -f "$0")")" && pwd)
tree=$(dirname "$deploy")
# shellcheck source=lib/say.sh
. "$deploy/lib/say.sh"
# shellcheck source=lib/jdk.sh
. "$deploy/lib/jdk.sh"
# shellcheck source=lib/build.sh
. "$deploy/lib/build.sh"
# shellcheck source=lib/bench-containers.sh
. "$deploy/lib/bench-containers.sh"
# shellcheck source=lib/bench-metrics.sh
. "$deploy/lib/bench-metrics.sh"
# shellcheck source=lib/bench-network.sh
. "$deploy/lib/bench-network.sh"

usage() {
    sed -n '2,/^set/s/^# \{0,1\}//p' "$0" >&2
    exit 2
}

classpath=$tree/integration-tests/target/test.classpath

figure() { printf '%s\t%s\t%s\t%s\n' "$@"; }

on() { "$deploy/cluster.sh" exec --dir "$dir" "$@"; }

# resident NODE: the resident memory of musterd and of its containerd, in MiB.
resident() {
    # shellcheck disable=SC2016 # expanded on the host
    on "$1" bash -c 'for what in MusterdMain /containerd.toml; do
        for process in /proc/[0-9]*; do
            if tr "\0" " " <"$process/cmdline" 2>/dev/null | grep -q -- "$what" && [ "$(cat "$process/comm")" != bash ]; then
                awk -v what="$what" "/^VmRSS/ { printf \"%s %.0f\n\", what, \$2 / 1024 }" "$process/status"
            fi
        done
    done'
}

# memory NODE WHEN CONTEXT: node 1 is manager and worker.
memory() {
    local role=worker
    if [ "$1" = 1 ]; then role=manager; fi
    resident "$1" | while read -r what mib; do
        case $what in
        MusterdMain) figure "rss.musterd.$role.$2" "$mib" MiB "$3" ;;
        *) figure "rss.containerd.$role.$2" "$mib" MiB "$3" ;;
        esac
    done
}

# memory_at_twenty NODE: the memory with 20 containers, all on that host.
memory_at_twenty() {
    on 1 muster service create -q -d --name "memory-$1" --replicas 20 --constraint "node.hostname==node-$1" "$image" \
        sleep 1000000 >/dev/null
    wait_until 60 running_20 "memory-$1" || die "no 20 containers on node-$1: $(on 1 muster service ps "memory-$1")"
    memory "$1" twenty "20 containers on this host"
    on 1 muster service rm "memory-$1" >/dev/null
    wait_until 60 no_containers "$1" || die "the containers on node-$1 do not go"
}

# median_ms COMMAND…: wall time on the first host, the median of eleven runs after one that does not count.
median_ms() {
    local times=() begin
    for _ in $(seq 12); do
        begin=$(date +%s%N)
        on 1 "$@" >/dev/null
        times+=($((($(date +%s%N) - begin) / 1000)))
    done
    printf '%s\n' "${times[@]:1}" | sort -n | awk '{ t[NR] = $1 } END { printf "%.0f\n", t[int((NR + 1) / 2)] / 1000 }'
}

bench_start() {
    local image=busybox:1.36 containerd init before total
    sleep 10 # the nodes have only just joined
    memory 1 idle "no containers"
    memory 2 idle "no containers"
    init=$("$deploy/cluster.sh" env --dir "$dir" | sed -n 's/^MUSTER_NODE_2_INIT=//p')
    containerd=/proc/$init/root/run/muster/containerd.sock
    step "start, scale, update, remove: $rounds rounds"
    "$JAVA_HOME/bin/java" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
        -cp "$tree/integration-tests/target/test-classes:$(cat "$classpath")" \
        dev.muster.bench.BenchMain start "$dir/node-1/muster.sock=$image" "$containerd" "$rounds" "${against[@]}"
    memory_at_twenty 2
    memory_at_twenty 1
    before=$(median_ms true)
    total=$(median_ms muster version)
    figure cli.version "$((total - before))" ms "wall time of 'muster version', median of 11, without entering the host ($before ms)"
}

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

# manager_tests CLASS [ARGUMENT...]
manager_tests() {
    "$JAVA_HOME/bin/java" --sun-misc-unsafe-memory-access=allow -XX:+UseSerialGC \
        -cp "$tree/manager/core/target/test-classes:$tree/manager/dashboard/target/test-classes:$(cat "$classpath")" "$@"
}

bench_scale() {
    step "a leader's work: $nodes nodes, $tasks tasks"
    manager_tests dev.muster.manager.simulation.scale.ScaleMain "$nodes" "$tasks"
}

api_step() {
    "$JAVA_HOME/bin/java" -XX:+UseSerialGC -cp "$tree/integration-tests/target/test-classes:$(cat "$classpath")" \
        dev.muster.bench.BenchMain api "$1" "$services" "$tasks" "${clusters[@]}"
}

# took COMMAND…: its wall time in microseconds.
took() {
    local begin
    begin=$(date +%s%N)
    "$@" >/dev/null || die "failed: $*"
    printf '%s\n' "$((($(date +%s%N) - begin) / 1000))"
}

middle() { sort -n "$1" | awk '{ t[NR] = $1 } END { print t[int((NR + 1) / 2)] }'; }

# In turns, so that noise on the machine affects both equally.
race() {
    local socket=${clusters[-1]#*=} own other
    rm -f "$dir/race".*
    for _ in $(seq 15); do
        took "$deploy/bin/muster" -H "unix://$dir/node-1/muster.sock" service ls >>"$dir/race.muster"
        took docker -H "unix://$socket" service ls >>"$dir/race.docker"
    done
    own=$(middle "$dir/race.muster") other=$(middle "$dir/race.docker")
    rm -f "$dir/race".*
    figure api.service-ls.muster "$((own / 1000))" ms "muster service ls, $services services, median of 15"
    figure api.service-ls.docker "$((other / 1000))" ms "docker service ls on ${clusters[-1]%%=*}, in turns with it"
    figure api.service-ls.ratio "$(awk "BEGIN { printf \"%.2f\", $own / $other }")" times "the first by the second"
}

bench_api() {
    local clusters=("muster=$dir/node-1/docker.sock")
    command -v docker >/dev/null || die "docker's client is missing: deploy/host-setup.sh --tests installs it"
    if [ ${#against[@]} -gt 0 ]; then clusters+=("swarm=${against[0]}"); fi
    step "$services services with $tasks tasks: $(printf '%s ' "${clusters[@]%%=*}")"
    api_step fill
    step "lists and events"
    api_step measure
    step "the commands"
    race
    api_step clear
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

running_20() { [ "$(on 1 muster service ls --filter "name=$1" --format '{{.Replicas}}')" = 20/20 ]; }
no_containers() { [ "$(on "$1" muster info --format '{{.Containers}}')" = 0 ]; }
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

package_is_new() {
    local built
    built=$(compgen -G "$deploy/dist/target/muster_*_$(dpkg --print-architecture).deb") &&
        [ -z "$(find "$deploy/target/built-by-scripts" "$deploy/bin" "$deploy/lib" "$deploy/dist" -name target -prune -o \
            -newer "$built" -type f -print -quit)" ]
}

# Memory and start time depend on the Java runtime, so the hosts get the runtime that users have.
take_package() {
    if ! package_is_new; then "$deploy/dist/build.sh" >&2; fi
    MUSTER_PACKAGE=$(mktemp -d /tmp/muster-package.XXXX)
    export MUSTER_PACKAGE
    dpkg-deb -x "$deploy"/dist/target/muster_*_"$(dpkg --print-architecture)".deb "$MUSTER_PACKAGE"
}

prepare() {
    find_jdk
    if [ "$build" = yes ]; then
        build_tests package
    fi
}

clean_up() {
    "$deploy/cluster.sh" down --dir "$dir"
    if [ "$name" = start ]; then rm -rf "$MUSTER_PACKAGE"; fi
}

# number OPTION VALUE: checks that the value is a number of up to seven digits.
number() { case $2 in '' | *[!0-9]* | ????????*) die "$1 needs a number, not '$2'" ;; esac }

[ $# -gt 0 ] || usage
name=$1
shift
against=() rounds=5 kills=50 stops=10 state=500 nodes=5000 tasks='' services=2000 dir='' build=yes
while [ $# -gt 0 ]; do
    case $1 in
    --against) against+=("${2:?--against needs SOCKET[=IMAGE]}"); shift ;;
    --rounds) rounds=${2:?--rounds needs a number}; shift ;;
    --stops) stops=${2:?--stops needs a number}; shift ;;
    --kills) kills=${2:?--kills needs a number}; shift ;;
    --state) state=${2:?--state needs a number of MiB}; shift ;;
    --nodes) number --nodes "${2:-}"; nodes=$2; shift ;;
    --tasks) number --tasks "${2:-}"; tasks=$2; shift ;;
    --services) number --services "${2:-}"; services=$2; shift ;;
    --dir) dir=${2:?--dir needs a directory}; shift ;;
    --no-build) build=no ;;
    *) usage ;;
    esac
    shift
done
case $name in
start | net | soak) shape=(--managers 1 --workers 2) ;;
metrics) shape=(--managers 1 --workers 0) ;;
zero-loss) shape=(--managers 3 --workers 1) ;;
raft) shape=(--managers 3 --workers 0) ;;
exec | logs) shape=(--managers 1 --workers 1) ;;
api)
    shape=(--managers 1 --workers 0 --no-images)
    tasks=${tasks:-20000}
    ;;
scale)
    tasks=${tasks:-100000}
    prepare
    bench_scale
    exit
    ;;
dashboard)
    prepare
    step "pages of the dashboard"
    manager_tests dev.muster.manager.dashboard.DashboardMain
    exit
    ;;
*) die "no benchmark is called '$name'; there are: start, raft, scale, api, exec, logs, metrics, dashboard, net, zero-loss, soak" ;;
esac
need_root
prepare
if [ -z "$dir" ]; then
    if [ "$name" = start ]; then take_package; fi
    dir=$(mktemp -d /tmp/mub.XXXX)
    trap clean_up EXIT
    "$deploy/cluster.sh" up --dir "$dir" "${shape[@]}"
fi
"bench_${name//-/_}"
