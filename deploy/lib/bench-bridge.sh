# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# The benchmark bridge. Sourced by bench.sh. Every engine gets the same requests from Docker's client, in turns.

# bridge_time FIGURE ENGINE ARGUMENT...: adds the command's milliseconds to the figure's file.
bridge_time() {
    local begin
    begin=$(date +%s%N)
    at "${@:2}" >/dev/null
    echo $((($(date +%s%N) - begin) / 1000000)) >>"$dir/bridge.$1.$2"
}

# bridge_inside ENGINE CONTAINER COMMAND...: runs a program of this machine in the container's network.
bridge_inside() {
    local enter=(nsenter --net --target "$(at "$1" inspect -f '{{.State.Pid}}' "$2")")
    if [ "$1" = muster ]; then enter=(on 1 "${enter[@]}"); fi
    "${enter[@]}" "${@:3}"
}

bridge_listens() { [ -n "$(bridge_inside "$1" bench-server ss -Hltn sport 5201)" ]; }

bridge_throughput() {
    local address
    address=$(at "$1" inspect -f '{{.NetworkSettings.Networks.bench.IPAddress}}' bench-server)
    bridge_inside "$1" bench-server timeout 30 iperf3 --server --one-off >/dev/null &
    wait_until 20 bridge_listens "$1" || die "iperf3 does not listen on $1"
    bridge_inside "$1" bench-client iperf3 --client "$address" --time 1 --json |
        jq '.end.sum_received.bits_per_second / 1e6 | round' >>"$dir/bridge.throughput.$1"
    wait
}

bridge_median() { sort -n "$dir/bridge.$1.$2" | awk '{ t[NR] = $1 } END { print t[int((NR + 1) / 2)] }'; }

# bridge_figures FIGURE UNIT CONTEXT
bridge_figures() {
    local engine
    for engine in "${engines[@]}"; do figure "bridge.$1.$engine" "$(bridge_median "$1" "$engine")" "$2" "$3, median of $turns"; done
    if [ ${#engines[@]} -gt 1 ]; then
        figure "bridge.$1.ratio" "$(quotient "$(bridge_median "$1" muster)" "$(bridge_median "$1" docker)")" times "by Docker's"
    fi
}

bench_bridge() {
    local engine name turns=$((4 * rounds + 1))
    command -v iperf3 >/dev/null || die "needs iperf3: install that package"
    find_engines
    for engine in "${engines[@]}"; do
        at "$engine" network create bench
        for name in server client; do at "$engine" run -qd --network bench --name "bench-$name" "${image_of[$engine]}" sleep 1h; done
    done >/dev/null
    step "starts and throughput: $turns turns"
    for _ in $(seq "$turns"); do
        for engine in "${engines[@]}"; do
            bridge_time start "$engine" run -d --network bench --name bench-new -p 80 "${image_of[$engine]}" sleep 1h
            at "$engine" rm -f bench-new >/dev/null
            bridge_time whole "$engine" run --rm --network bench "${image_of[$engine]}" true
            bridge_throughput "$engine"
        done
    done
    bridge_figures start ms "docker run -d, with a published port"
    bridge_figures whole ms "docker run --rm true"
    bridge_figures throughput Mb/s "one TCP connection between two containers"
    for engine in "${engines[@]}"; do at "$engine" rm -f bench-server bench-client && at "$engine" network rm bench; done >/dev/null
    rm "$dir"/bridge.*
}
