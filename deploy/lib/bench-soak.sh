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

# daemon_size NODE: lines of NAME COUNT, for the bytes of each class's live objects, its threads and its descriptors.
daemon_size() {
    local pid before
    pid=$(fleet_process "$1" MusterdMain) before=$(histograms "$1")
    kill -QUIT "$pid"
    wait_until 30 has_more_histograms "$1" "$before" || die "the cluster must be started with MUSTERD_JAVA_OPTS=-XX:+PrintClassHistogram"
    awk '/^ num / { delete bytes } /^ *[0-9]+: / { bytes[$4] = $3 } END { for (class in bytes) print class, bytes[class] }' "$dir/node-$1/log"
    printf 'threads %d\n' "$(find "/proc/$pid/task" -mindepth 1 -maxdepth 1 | wc -l)"
    printf 'descriptors %d\n' "$(find "/proc/$pid/fd" -mindepth 1 | wc -l)"
}

# size_of FILE heap|objects|threads|descriptors. Raft's cache of its log swings by 12 MB, so "objects" leaves out Ratis and
# byte arrays, and also the collector's fillers. Arrays that leak need objects that hold them.
size_of() {
    awk -v what="$2" '$1 == "threads" || $1 == "descriptors" { size[$1] = $2; next }
        { size["heap"] += $2 / 1024 } $1 !~ /^\[B$|ratis|Filler/ { size["objects"] += $2 / 1024 } END { printf "%d", size[what] }' "$1"
}

# The first half fills the histories and caches, which have bounds.
soak_deploys() {
    local half i what before after grown=()
    # The audit log takes 1 KiB for a deploy, until it has its 5,000 entries. Loaded classes, pools and connections vary a little.
    local -A limit=([heap]=$((16384 + deploys)) [objects]=$((deploys / 2 + 512)) [threads]=10 [descriptors]=20)
    local -A unit=([heap]=KiB [objects]=KiB [threads]=threads [descriptors]=descriptors)
    for half in 0 1; do
        step "deploys from $((half * deploys / 2))"
        "$JAVA_HOME/bin/java" --sun-misc-unsafe-memory-access=allow -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
            -cp "$tree/integration-tests/target/test-classes:$(cat "$classpath")" dev.muster.bench.fleet.DeploysMain \
            $((half * deploys / 2)) $((deploys / 2)) "$dir"/node-{1,2,3}/muster.sock
        sleep 75 # idle threads of pools end after a minute
        for i in 1 2 3; do daemon_size "$i" >"$dir/size.$i.$half"; done
    done
    for i in 1 2 3; do
        for what in heap objects threads descriptors; do
            before=$(size_of "$dir/size.$i.0" "$what") after=$(size_of "$dir/size.$i.1" "$what")
            figure "soak.node-$i.$what" "$after" "${unit[$what]}" "after $deploys deploys; $before after half of them"
            if [ $((after - before)) -gt "${limit[$what]}" ]; then grown+=("$what on node-$i"); fi
        done
        say "the classes that have grown most on node-$i, in bytes:"
        awk 'NR == FNR { before[$1] = $2; next } { print $2 - before[$1], $1 }' "$dir/size.$i".[01] | sort -rn | sed -n 1,12p >&2
        rm "$dir/size.$i".[01]
    done
    [ ${#grown[@]} -eq 0 ] || die "these keep growing: ${grown[*]}"
}

bench_soak() {
    if [ "$services" -gt 0 ]; then soak_services; fi
    if [ "$deploys" -gt 0 ]; then soak_deploys; fi
}
