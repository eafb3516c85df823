# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# The benchmark pull. Sourced by bench.sh. musterd and ctr pull the same image from the cluster's registry into the same containerd.

pull_image=docker.io/library/bench-pull:1
pull_ctr=(ctr --address /run/muster/containerd.sock --namespace bench)
pull_link=400mbit

push_pull_image() {
    local layout=$dir/outside/pull-image address
    if [ -d "$dir/outside/registry/docker/registry/v2/repositories/library/bench-pull/_manifests" ]; then return; fi
    step "an image of 400 MB"
    "$JAVA_HOME/bin/java" -cp "$tree/integration-tests/target/test-classes:$(cat "$classpath")" dev.muster.bench.PullImageMain "$layout"
    address=$("$deploy/cluster.sh" env --dir "$dir" | sed -n 's/^MUSTER_REGISTRY_ADDRESS=//p')
    on outside skopeo --insecure-policy copy --quiet --authfile "$dir/outside/push.json" --dest-cert-dir "$dir/outside/tls/trust" \
        "oci:$layout" "docker://$address/${pull_image#docker.io/}" >&2
    rm -r "$layout"
}

# timed_pull CASE CLIENT: adds a line to the case's file: ms of wall time, and of processor time of the client and of containerd.
timed_pull() {
    local command=(curl -sf --unix-socket "$dir/node-1/docker.sock" -X POST "http://localhost/images/create?fromImage=$pull_image")
    if [ "$2" = ctr ]; then command=("${pull_ctr[@]}" images pull --hosts-dir "$dir/certs.d" "$pull_image"); fi
    sync -f "$dir"
    # shellcheck disable=SC2016 # expanded on the host
    on 1 bash -ec 'ms() { for pid; do sed "s/.*) //" "/proc/$pid/stat"; done | awk "{ t += \$12 + \$13 + \$14 + \$15 } END { print t * 10 }"; }
        musterd=$(cat "$1") containerd=$(pgrep -x containerd) output=$2
        shift 2
        client=$(ms "$musterd" $$) server=$(ms "$containerd") begin=$(date +%s%N)
        timeout 200 "$@" >"$output"
        echo $((($(date +%s%N) - begin) / 1000000)) $(($(ms "$musterd" $$) - client)) $(($(ms "$containerd") - server))' \
        pull "$dir/hosts/node-1/musterd.pid" "$dir/pull.output" "${command[@]}" >>"$dir/pull.$1.$2"
    grep -qE 'Downloaded newer image|^done: ' "$dir/pull.output" || die "the pull of $2 failed: $(tail -1 "$dir/pull.output")"
    if [ "$2" = ctr ]; then
        on 1 "${pull_ctr[@]}" images rm --sync "$pull_image"
    else
        curl -sf --unix-socket "$dir/node-1/docker.sock" -X DELETE "http://localhost/images/$pull_image"
    fi >/dev/null
    wait_until 60 store_is_empty || die "containerd keeps layers after the pull of $2"
}

store_is_empty() {
    [ -z "$(find "$dir"/node-1/containerd/*{content/blobs/sha256,overlayfs/snapshots} -mindepth 1 -print -quit 2>/dev/null)" ]
}

# pull_median FILE COLUMN
pull_median() { cut -d ' ' -f "$2" "$dir/pull.$1" | sort -n | awk '{ t[NR] = $1 } END { print t[int((NR + 1) / 2)] }'; }

# pull_figures CASE.CLIENT CONTEXT [BASELINE]
pull_figures() {
    figure "pull.$1" "$(pull_median "$1" 1)" ms "$2"
    figure "pull.$1.cpu" "$(pull_median "$1" 2)" ms "processor time; containerd takes $(pull_median "$1" 3) ms more"
    if [ $# -gt 2 ]; then figure "pull.$1.ratio" "$(quotient "$(pull_median "$1" 1)" "$(pull_median "$3" 1)")" times "by pull.$3"; fi
}

bench_pull() {
    rm -f "$dir"/pull.*
    push_pull_image
    step "pulls: the daemon's first, then $rounds rounds"
    timed_pull first muster
    for _ in $(seq "$rounds"); do
        timed_pull fast ctr
        timed_pull fast muster
    done
    pull_figures fast.ctr "ctr images pull, median of $rounds"
    pull_figures fast.muster "in turns with it" fast.ctr
    pull_figures first.muster "the daemon's first pull" fast.ctr
    step "pulls over a link of $pull_link"
    on outside tc qdisc replace dev p-node-1 root tbf rate "$pull_link" burst 1mb latency 50ms
    timed_pull limited ctr
    timed_pull limited muster
    on outside tc qdisc delete dev p-node-1 root
    pull_figures limited.ctr "over a link of $pull_link, once"
    pull_figures limited.muster "the same" limited.ctr
    rm "$dir"/pull.*
}
