# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# The start of services, and the memory of daemons. Sourced by bench.sh.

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

start_rounds() {
    local init
    init=$("$deploy/cluster.sh" env --dir "$dir" | sed -n 's/^MUSTER_NODE_2_INIT=//p')
    step "start, scale, update, remove: $rounds rounds"
    "$JAVA_HOME/bin/java" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
        -cp "$tree/integration-tests/target/test-classes:$(cat "$classpath")" dev.muster.bench.BenchMain start \
        "$dir/node-1/muster.sock=$image" "/proc/$init/root/run/muster/containerd.sock" "$rounds" "${against[@]}"
}

bench_start() {
    local image=busybox:1.36 before total
    if [ ${#against[@]} -gt 0 ]; then
        start_rounds
        return
    fi
    sleep 10 # the nodes have only just joined
    memory 1 idle "no containers"
    memory 2 idle "no containers"
    start_rounds
    memory_at_twenty 2
    memory_at_twenty 1
    before=$(median_ms true)
    total=$(median_ms muster version)
    figure cli.version "$((total - before))" ms "wall time of 'muster version', median of 11, without entering the host ($before ms)"
}

running_20() { [ "$(on 1 muster service ls --filter "name=$1" --format '{{.Replicas}}')" = 20/20 ]; }
no_containers() { [ "$(on "$1" muster info --format '{{.Containers}}')" = 0 ]; }
