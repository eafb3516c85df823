#!/bin/bash
# Benchmarks. Each prints one line per figure on standard output: name, value, unit, context, separated by tabs.
# Progress goes to standard error. Figures are compared with a baseline from the same run, since machines differ and
# are noisy.
#   bench.sh start [--against SOCKET[=IMAGE]]... [--rounds N] [--dir DIR]
#       the time from a request to running containers, compared with containerd's own create and start. Then musterd's
#       private memory and the command line's wall time. With --against, a manager of a Docker Swarm of three managers,
#       both clusters do the same work in turns, Muster has three managers too, and only the times are measured.
#       The hosts use the Debian package with its own Java runtime and start-up cache; the package is built if it is missing or old
#   bench.sh idle [--against SOCKET[=IMAGE]] [--minutes N] [--dir DIR]
#       three managers from the package with 30 tasks, after N quiet minutes (10): each daemon's processor time, wakeups and
#       private memory, and the time to list the services by API and by command. With --against, also for that dockerd
#   bench.sh pull [--rounds N] [--dir DIR]
#       the time to pull and unpack an image of 400 MB over TLS, in turns with ctr on the same containerd; then over a limited link.
#       Then the time until a new image of 100 MB runs on three nodes: shared, in turns with a push and three pulls
#   bench.sh raft [--writes SECONDS] [--kills N] [--cuts N] [--pauses N] [--stops N] [--load SECONDS] [--state MIB] [--dir DIR]
#       durable changes per second, compared with this disk's own fsync (2 s for each figure); how long three managers
#       have no leader after the leader is killed (7 times) or cut off (5 times); how soon nodes work again after its
#       host is paused (5 times); how long a client waits for a change
#       when the leader is restarted gracefully (3 times); the elections under heavy load (20 s); and how fast a new
#       manager gets a large state (200 MiB) while changes continue. 0 leaves a part out
#   bench.sh dashboard [--nodes N] [--tasks N]
#       processor time and bytes of each page in clusters of 3, 100 and 5,000 nodes (100,000 tasks), and the cost of 20
#       users who watch the overview. All in one process, without root
#   bench.sh large-api [--nodes N] [--tasks N]
#       processor time of API requests, of metrics and of the history of usage in a cluster of 5,000 nodes and
#       1,000,000 tasks. All in one process, without root
#   bench.sh scale [--nodes N] [--tasks N]
#       a leader's processor time for one event in a large cluster (5,000 nodes, 100,000 tasks), and its ratio to the
#       time in a cluster of a tenth of the size: about 1, unless the cost grows with the cluster. All in one process,
#       without a network, containers or root
#   bench.sh fleet [--nodes N] [--tasks N] [--ingress N] [--warm] [--overload SECONDS] [--release COMMIT] [--dir DIR]
#       three real managers from the package, with simulated agents that run no containers (500 nodes, 100,000 tasks):
#       joins, tasks per second, the leader's processor time, memory and pauses, and the latency of API and dashboard.
#       Then the leader is killed, and then a tenth of the nodes. With --ingress, only N nodes serve published ports.
#       --warm removes the services and starts them again, under the same leader. --release gives the managers that version.
#       --overload starves the leader for that long, then cuts off nine tenths of the nodes, and measures each recovery.
#       A cluster in DIR needs MUSTERD_JAVA_OPTS='-Xlog:safepoint,gc -XX:+PrintClassHistogram', and is of no use afterwards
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
#   bench.sh bridge [--against SOCKET[=IMAGE]] [--rounds N] [--dir DIR]
#       the start of a container in a bridge network and the throughput there, in turns with another engine
#   bench.sh volumes [--rounds N] [--size MB]
#       the pause of a move and of a backup, and their speed in turns with rsync over ssh and with restic. 2,000 MB need 12 GB in /tmp
#   bench.sh failover [--rounds N] [--cuts N] [--pauses N] [--minutes N] [--load SECONDS]
#       services with muster.failover: the time from a power cut to PostgreSQL's next commit, also if the host led (5 times each);
#       the writes of replaced tasks after their hosts were cut off (5 times) or paused (5 times); the freezes without daemons
#       (10 minutes) and under full load (600 s), and what a guard costs. 0 leaves a part out
#   bench.sh zero-loss [--dir DIR]
#       100,000 requests to a service without a health check, while it is updated, scaled and drained and the leader dies; then new
#       connections while a host loses its power
#   bench.sh routes [--rounds N]
#       the time from a new name to valid HTTPS; 100,000 requests during updates, a drain, reloads, renewals and restarts;
#       requests per second in turns with a HAProxy configured by hand and with Traefik; what the sample of
#       latencies costs the proxy; 1,000 routes; memory
#   bench.sh addresses [--rounds N]
#       a floating address with three candidates: 100,000 requests and slow downloads over IPv4 and IPv6 while the holder is
#       drained and its daemon restarts; the time without an answer when the holder loses its power, also without daemons
#   bench.sh releases [--rounds N]
#       100,000 requests during promotions and rollbacks; how long a canary that answers 500 stays; how soon an autoscaled
#       service has the tasks for a fourfold load, and whether it then stays steady
#   bench.sh encrypted [--rounds N]
#       a deploy with 20 files that are encrypted with SOPS, in turns with one of plain files
#   bench.sh migrate [--rounds N] [--size MB]
#       from a real Docker Swarm and back: the pause that a client sees, with a small and a large volume; lost writes; the tasks
#       that the same stack file restarts afterwards; and, if the kernel has IPVS, the requests that a move without a pause loses
#   bench.sh soak [--services N] [--deploys N] [--dir DIR]
#       creates and removes services with their networks (2,000), and fails if anything of them is left on a host. Then
#       deploys stacks (2,000 times), and fails if a daemon's heap, threads or descriptors keep growing. 0 leaves a part out
#   --no-build  use the last build
#   --dir DIR   use the cluster there instead of starting one of three hosts (and stopping it)

# shellcheck disable=SC2034,SC2154 # the sourced files use the options, and set some variables
set -euo pipefail
deploy=$(cd "$(dirname "$(readlink -f "$0")")" && pwd)
tree=$(dirname "$deploy")
for file in "$deploy"/lib/{say,jdk,cgroups,build}.sh "$deploy"/lib/bench-*.sh; do
    # shellcheck source=/dev/null
    . "$file"
done

usage() {
    sed -n '2,/^$/s/^# \{0,1\}//p' "$0" >&2
    exit 2
}

classpath=$tree/integration-tests/target/test.classpath

figure() { printf '%s\t%s\t%s\t%s\n' "$@"; }

on() { "$deploy/cluster.sh" exec --dir "$dir" "$@"; }

# resident NODE: the private resident memory of musterd and of its containerd, in MiB. Mapped files do not count.
resident() {
    # shellcheck disable=SC2016 # expanded on the host
    on "$1" bash -c 'for what in MusterdMain /containerd.toml; do
        for process in /proc/[0-9]*; do
            if tr "\0" " " <"$process/cmdline" 2>/dev/null | grep -q -- "$what" && [ "$(cat "$process/comm")" != bash ]; then
                awk -v what="$what" "/^RssAnon/ { printf \"%s %.0f\n\", what, \$2 / 1024 }" "$process/status"
            fi
        done
    done'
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

package_is_new() {
    local built
    built=$(compgen -G "$deploy/dist/target/muster_*_$(dpkg --print-architecture).deb") &&
        [ -z "$(find "$deploy/target/built-by-scripts" "$deploy/bin" "$deploy/lib" "$deploy/dist" -name target -prune -o \
            -newer "$built" -type f -print -quit)" ]
}

# Memory and start time depend on the Java runtime, so the hosts get the runtime that users have.
take_package() {
    local packages=$deploy/dist/target
    if [ -n "$release" ]; then
        packages=$("$deploy/dist/released.sh" "$release")
    elif ! package_is_new; then
        "$deploy/dist/build.sh" >&2
    fi
    MUSTER_PACKAGE=$(mktemp -d /tmp/muster-package.XXXX)
    export MUSTER_PACKAGE
    dpkg-deb -x "$packages"/muster_*_"$(dpkg --print-architecture)".deb "$MUSTER_PACKAGE"
    if [ -e "$MUSTER_PACKAGE/usr/lib/muster/lib/startup-cache.sh" ]; then "$MUSTER_PACKAGE/usr/lib/muster/lib/startup-cache.sh"; fi
    if [ -e "$MUSTER_PACKAGE/usr/lib/muster/lib/daemon-cache.sh" ]; then "$MUSTER_PACKAGE/usr/sbin/musterd" --make-cache; fi
}

prepare() {
    find_jdk
    if [ "$build" = yes ]; then
        build_tests
    fi
}

clean_up() {
    "$deploy/cluster.sh" down --dir "$dir"
    case $name in start | idle | fleet | bridge) rm -rf "$MUSTER_PACKAGE" ;; esac
}

# number OPTION VALUE: checks that the value is a number of up to seven digits.
number() { case $2 in '' | *[!0-9]* | ????????*) die "$1 needs a number, not '$2'" ;; esac }

[ $# -gt 0 ] || usage
name=$1
shift
against=() rounds=5 writes=2 kills=7 cuts=5 pauses=5 stops=3 load='' state=200 nodes='' ingress='' tasks='' services=2000 deploys=2000 dir='' build=yes
warm=false overload=0 release='' size=2000 minutes=10
while [ $# -gt 0 ]; do
    case $1 in
    --against) against+=("${2:?--against needs SOCKET[=IMAGE]}"); shift ;;
    --rounds) rounds=${2:?--rounds needs a number}; shift ;;
    --stops) stops=${2:?--stops needs a number}; shift ;;
    --writes) number --writes "${2:-}"; writes=$2; shift ;;
    --pauses) number --pauses "${2:-}"; pauses=$2; shift ;;
    --cuts) number --cuts "${2:-}"; cuts=$2; shift ;;
    --load) number --load "${2:-}"; load=$2; shift ;;
    --minutes) number --minutes "${2:-}"; minutes=$2; shift ;;
    --kills) kills=${2:?--kills needs a number}; shift ;;
    --state) state=${2:?--state needs a number of MiB}; shift ;;
    --size) number --size "${2:-}"; size=$2; shift ;;
    --nodes) number --nodes "${2:-}"; nodes=$2; shift ;;
    --tasks) number --tasks "${2:-}"; tasks=$2; shift ;;
    --ingress) number --ingress "${2:-}"; ingress=$2; shift ;;
    --services) number --services "${2:-}"; services=$2; shift ;;
    --deploys) number --deploys "${2:-}"; deploys=$2; shift ;;
    --dir) dir=${2:?--dir needs a directory}; shift ;;
    --release) release=${2:?--release needs a commit}; shift ;;
    --overload) number --overload "${2:-}"; overload=$2; shift ;;
    --warm) warm=true ;;
    --no-build) build=no ;;
    *) usage ;;
    esac
    shift
done
case $name in
start)
    shape=(--managers 1 --workers 2)
    if [ ${#against[@]} -gt 0 ]; then shape=(--managers 3 --workers 0); fi
    ;;
net | routes | releases) shape=(--managers 1 --workers 2) ;;
soak)
    [ $((deploys % 40)) -eq 0 ] || die "--deploys must be a multiple of 40: each half deploys 20 stacks in turns"
    if ((deploys > 0 && deploys < 1000)); then die "--deploys must be at least 1000: the first half must fill the history of events"; fi
    shape=(--managers 3 --workers 0)
    export MUSTERD_JAVA_OPTS="-XX:+PrintClassHistogram ${MUSTERD_JAVA_OPTS:-}"
    ;;
metrics | bridge | encrypted) shape=(--managers 1 --workers 0) ;;
idle) shape=(--managers 3 --workers 0) ;;
zero-loss | addresses) shape=(--managers 3 --workers 1) ;;
failover) shape=(--managers 3 --workers 2) load=${load:-600} ;;
pull | raft) shape=(--managers 3 --workers 0 --no-images) load=${load:-20} ;;
exec | logs | volumes) shape=(--managers 1 --workers 1) ;;
migrate) shape=(--managers 1 --workers 1 --docker) ;;
api)
    shape=(--managers 1 --workers 0 --no-images)
    tasks=${tasks:-20000}
    ;;
fleet)
    shape=(--managers 3 --workers 0 --no-images)
    nodes=${nodes:-500} tasks=${tasks:-100000}
    export MUSTER_HEAP=${MUSTER_HEAP:-8g} MUSTERD_JAVA_OPTS="$fleet_java_options ${MUSTERD_JAVA_OPTS:-}"
    ;;
scale)
    nodes=${nodes:-5000} tasks=${tasks:-100000}
    prepare
    bench_scale
    exit
    ;;
dashboard)
    prepare
    step "pages of the dashboard"
    manager_tests dev.muster.manager.dashboard.DashboardMain "${nodes:-5000}" "${tasks:-100000}"
    exit
    ;;
large-api)
    prepare
    bench_large_api "${nodes:-5000}" "${tasks:-1000000}"
    exit
    ;;
*) die "no benchmark is called '$name'; there are: start, idle, pull, raft, scale, fleet, api, large-api, exec, logs, metrics, dashboard, net, bridge, volumes, failover, zero-loss, routes, addresses, releases, encrypted, migrate, soak" ;;
esac
need_root
prepare
if [ -z "$dir" ]; then
    case $name in start | idle | fleet | bridge) take_package ;; esac
    dir=$(mktemp -d /tmp/mub.XXXX)
    trap clean_up EXIT
    "$deploy/cluster.sh" up --dir "$dir" "${shape[@]}"
fi
"bench_${name//-/_}"
