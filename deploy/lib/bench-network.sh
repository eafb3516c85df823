# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# The benchmarks net, zero-loss and soak. Sourced by bench.sh.

host_does() { "$deploy/cluster.sh" "$1" --dir "$dir" "$2" >&2; }

# docker_api PATH [CURL-ARGUMENT...]: on the first manager.
docker_api() {
    curl -sS --fail-with-body -m 60 --unix-socket "$dir/node-1/docker.sock" -H 'Content-Type: application/json' "${@:2}" "http://muster$1"
}

# overlay_main CLASS [ARGUMENT...]
overlay_main() {
    "$JAVA_HOME/bin/java" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
        -cp "$tree/overlay-net/target/test-classes:$(cat "$classpath")" "dev.muster.net.$1" "${@:2}"
}

bench_net() {
    step "throughput and names: $rounds rounds"
    overlay_main NetBenchMain "$rounds"
    step "the work of one node"
    overlay_main TableCostMain
    step "from a change to the last node's table"
    table_changes | percentiles net.change ms "100 new published ports, from the request until all 3 nodes refuse them by their tables"
    step "the same with 100 simulated nodes"
    simulated_nodes NewPortsMain 100 "$dir/node-1/muster.sock" "$(address 1):2377" |
        percentiles net.change.simulated ms "100 new published ports, from the request until the last of 100 nodes has received each"
}

# Prints the milliseconds of each change.
table_changes() {
    local port init begin inits
    inits=$("$deploy/cluster.sh" env --dir "$dir" | sed -n 's/^MUSTER_NODE_[0-9]*_INIT=//p')
    for port in $(seq 20001 20100); do
        begin=$(date +%s%N)
        docker_api /services/create -o /dev/null -d "{\"Name\": \"bench-$port\", \"Mode\": {\"Replicated\": {\"Replicas\": 0}},
            \"TaskTemplate\": {\"ContainerSpec\": {\"Image\": \"busybox:1.36\"}},
            \"EndpointSpec\": {\"Ports\": [{\"PublishedPort\": $port, \"TargetPort\": 80}]}}"
        for init in $inits; do
            timeout 30 nsenter --net --target "$init" sh -c \
                "until nft list set ip muster-mu unserved | grep -q $port; do sleep 0.005; done" || die "port $port does not arrive"
        done
        printf '%d\n' $((($(date +%s%N) - begin) / 1000000))
        docker_api "/services/bench-$port" -X DELETE
    done
}

# under_load NAME LEAST-REQUESTS new|both HOSTS FUNCTION: runs the function while clients call the first HOSTS hosts from outside.
under_load() {
    local i addresses=() load
    for i in $(seq "$4"); do addresses+=("$(address "$i")"); done
    on outside "$JAVA_HOME/bin/java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "$tree/integration-tests/target/test-classes" \
        dev.muster.bench.LoadMain "$1" "$dir/enough" "$2" "$3" 8080 "${addresses[@]}" &
    load=$!
    sleep 3
    "$5"
    touch "$dir/enough"
    wait "$load"
    rm "$dir/enough"
}

change() {
    step "muster $*"
    on 1 timeout 300 muster "$@" >/dev/null
}

planned_changes() {
    local leads
    change service update -q --force --update-order stop-first bench-web
    change service update -q --force --update-order start-first bench-web
    change service scale bench-web=8
    change service scale bench-web=4
    change node update --availability drain node-4
    wait_until 120 nothing_runs_on node-4 || die "node-4 is not drained"
    change node update --availability active node-4
    leads=$(leader 1)
    step "the leader is killed, and comes back"
    host_does kill "$leads"
    host_does start "$leads"
    served "$leads" || die "node-$leads is not back"
    change service scale bench-web=8
}

nothing_runs_on() { ! on 1 muster node ps --format '{{.CurrentState}}' "$1" | grep Running >/dev/null; }

power_loss() {
    if nothing_runs_on node-4; then die "node-4 has no task to lose"; fi
    step "node-4 loses its power"
    host_does poweroff 4
    sleep 20
}

bench_zero_loss() {
    change service create -q --name bench-web --replicas 4 --update-parallelism 2 --log-driver none -p 8080:80 nginx:alpine \
        sh -c 'sleep 2; exec nginx -g "daemon off;"'
    under_load zero-loss 100000 both 4 planned_changes
    under_load power-loss 0 new 3 power_loss
    change service rm bench-web
}
