# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# The benchmark "fleet". Sourced by bench.sh.

# With these, a daemon's log has its pauses, its collections and, after SIGQUIT, the size of its live objects.
fleet_java_options='-Xlog:safepoint,gc -XX:+PrintClassHistogram'

# Each simulated node connects from an address of its own. The range is reserved for benchmarks (RFC 2544).
simulated_addresses=198.18.0.0/16

# simulated_nodes CLASS ARGUMENT...: runs a program with simulated nodes in the network of the host 'outside'. It still
# sees this machine's processes.
simulated_nodes() {
    local outside
    outside=$(fleet_process outside 'host-init')
    on outside ip route replace local "$simulated_addresses" dev lo
    TOKEN=$(on 1 muster swarm join-token -q worker) nsenter --target "$outside" --net \
        "$JAVA_HOME/bin/java" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
        -XX:+UseSerialGC -XX:+UseCompactObjectHeaders -Xmn1g -Xms4g -Xmx4g -Dio.netty.leakDetection.level=disabled \
        -Djava.util.logging.config.file=/dev/null \
        -cp "$tree/integration-tests/target/test-classes:$(cat "$classpath")" "dev.muster.bench.fleet.$1" "${@:2}"
}

# fleet_process HOST PATTERN: the id, on this machine, of the oldest such process of that host.
fleet_process() {
    local namespace process
    namespace=$(on "$1" readlink /proc/self/ns/pid)
    for process in $(pgrep -f "$2"); do
        if [ "$(readlink "/proc/$process/ns/pid")" = "$namespace" ]; then
            printf '%s\n' "$process"
            return
        fi
    done
    die "no process '$2' on host $1"
}

# The default ingress network has 65,000 addresses, for the nodes and the published tasks.
widen_ingress() {
    on 1 curl -sSf -X DELETE --unix-socket "$dir/node-1/docker.sock" http://localhost/networks/ingress
    wait_until 60 on 1 muster network create --driver overlay --ingress --subnet 10.248.0.0/14 ingress >/dev/null ||
        die "the ingress network cannot be replaced"
}

# share_processors: puts the managers and the calling shell into one group of the kernel's scheduler (cgroup v1 only).
# With a share for each host, a thread's priority would count only within it, and a leader has no such limit in real life.
share_processors() {
    local i group
    group=$(sed -nE 's/^[0-9]+:cpu(,cpuacct)?://p' "/proc/$(fleet_process 1 MusterdMain)/cgroup")
    [ -n "$group" ] || return 0
    for i in 2 3; do fleet_process "$i" MusterdMain >"/sys/fs/cgroup/cpu$group/cgroup.procs"; done
    printf '%s\n' "$BASHPID" >"/sys/fs/cgroup/cpu$group/cgroup.procs"
}

bench_fleet() {
    local i managers=()
    if [ "$nodes" -lt 10 ] || [ "$nodes" -gt 15000 ]; then die "--nodes must be from 10 to 15000"; fi
    grep -q Safepoint "$dir/node-1/log" || die "the cluster in $dir must be started with MUSTERD_JAVA_OPTS='$fleet_java_options'"
    if [ $((nodes + tasks / 8)) -gt 60000 ]; then widen_ingress; fi
    for i in 1 2 3; do
        managers+=("$(address "$i"),$dir/node-$i,$(fleet_process "$i" MusterdMain)")
    done
    step "$nodes simulated nodes, $tasks tasks"
    (
        share_processors
        LINK=$(on 1 muster dashboard 2>/dev/null) simulated_nodes FleetMain "$nodes" "${ingress:-$nodes}" "$tasks" "$warm" "$overload" "${managers[@]}"
    )
}
