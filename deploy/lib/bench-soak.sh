# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# The benchmark "soak": what is left after very many changes. Sourced by bench.sh.

# Links, addresses, mounts, namespaces and rules of all hosts, and the addresses that managers have given out.
inventory() {
    local i
    for i in 1 2 3; do
        # shellcheck disable=SC2016 # expanded on the host
        on "$i" bash -c 'cut -d " " -f 2 /proc/self/mounts
            for place in /proc/self/ns/net /run/muster/network/netns/*; do
                nsenter --net="$place" sh -c "ip -br address | cut -c 1-16,32-; ip neighbour show nud permanent; nft -s list ruleset"
            done' | sort
    done
    docker_api /networks/ingress | jq -c .Status
}

as_before() { inventory 2>&1 | cmp -s - "$dir/inventory"; }
tasks_run() { [ "$(docker_api /tasks | jq '[.[] | select(.Status.State == "running")] | length')" = "$1" ]; }

soak_services() {
    local first i batch=20
    sleep 5 # the last node joins the ingress network
    inventory >"$dir/inventory"
    for first in $(seq 1 "$batch" "$services"); do
        if [ $((first % 500)) = 1 ]; then step "services and networks from $first"; fi
        for i in $(seq "$first" $((first + batch - 1))); do
            docker_api /networks/create -o /dev/null -d "{\"Name\": \"soak-$i\", \"Driver\": \"overlay\"}"
            docker_api /services/create -o /dev/null -d "{\"Name\": \"soak-$i\", \"EndpointSpec\": {\"Ports\": [{\"TargetPort\": 80}]},
                \"TaskTemplate\": {\"Networks\": [{\"Target\": \"soak-$i\"}],
                \"ContainerSpec\": {\"Image\": \"busybox:1.36\", \"Args\": [\"httpd\", \"-f\"], \"StopSignal\": \"KILL\"}}}"
        done
        wait_until 120 tasks_run "$batch" || die "the tasks from soak-$first on do not run"
        for i in $(seq "$first" $((first + batch - 1))); do
            docker_api "/services/soak-$i" -X DELETE
            docker_api "/networks/soak-$i" -X DELETE
        done
        wait_until 120 tasks_run 0 || die "the tasks from soak-$first on do not stop"
    done
    wait_until 60 as_before || die "something is left: $(inventory | diff "$dir/inventory" -)"
    rm "$dir/inventory"
    figure soak.without-leftovers "$i" services "each with a network, a published port and a container"
}

histograms() { grep -c '^Total ' "$dir/node-$1/log" || true; }
has_more_histograms() { [ "$(histograms "$1")" -gt "$2" ]; }

# daemon_size NODE: its live objects in KiB, its threads and its descriptors.
daemon_size() {
    local pid before
    pid=$(fleet_process "$1" MusterdMain) before=$(histograms "$1")
    kill -QUIT "$pid"
    wait_until 30 has_more_histograms "$1" "$before" || die "the cluster must be started with MUSTERD_JAVA_OPTS=-XX:+PrintClassHistogram"
    printf '%d %d %d\n' "$(awk '/^Total / { kib = $3 / 1024 } END { printf "%d", kib }' "$dir/node-$1/log")" \
        "$(find "/proc/$pid/task" -mindepth 1 -maxdepth 1 | wc -l)" "$(find "/proc/$pid/fd" -mindepth 1 | wc -l)"
}

# The first half fills the histories and caches, which have bounds. The second must add next to nothing.
soak_deploys() {
    local half i k before after grown=() names=(heap threads descriptors) units=(KiB threads descriptors)
    for half in 0 1; do
        step "deploys from $((half * deploys / 2))"
        "$JAVA_HOME/bin/java" --sun-misc-unsafe-memory-access=allow -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
            -cp "$tree/integration-tests/target/test-classes:$(cat "$classpath")" dev.muster.bench.fleet.DeploysMain \
            $((half * deploys / 2)) $((deploys / 2)) "$dir"/node-{1,2,3}/muster.sock
        sleep 75 # idle threads of pools end after a minute
        for i in 1 2 3; do daemon_size "$i" >"$dir/size.$i.$half"; done
    done
    for i in 1 2 3; do
        read -ra before <"$dir/size.$i.0"
        read -ra after <"$dir/size.$i.1"
        rm "$dir/size.$i".[01]
        for k in 0 1 2; do
            figure "soak.node-$i.${names[k]}" "${after[k]}" "${units[k]}" "after $deploys deploys; ${before[k]} after half of them"
            if [ "${after[k]}" -gt $((before[k] * 6 / 5)) ]; then grown+=("${names[k]} on node-$i"); fi
        done
    done
    [ ${#grown[@]} -eq 0 ] || die "these have grown by more than a fifth: ${grown[*]}"
}

bench_soak() {
    if [ "$services" -gt 0 ]; then soak_services; fi
    if [ "$deploys" -gt 0 ]; then soak_deploys; fi
}
