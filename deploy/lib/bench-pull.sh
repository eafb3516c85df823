# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# The benchmark pull. Sourced by bench.sh. musterd and ctr pull the same image from the cluster's registry into the same containerd.
# Then new images reach all nodes, with and without that registry.

pull_image=docker.io/library/bench-pull:1
pull_ctr=(ctr --address /run/muster/containerd.sock --namespace bench)
pull_link=400mbit

# write_pull_image LAYOUT MEGABYTES SEED
write_pull_image() {
    "$JAVA_HOME/bin/java" -cp "$tree/integration-tests/target/test-classes:$(cat "$classpath")" dev.muster.bench.PullImageMain "$@"
}

# push_image SOURCE IMAGE
push_image() {
    on outside skopeo --insecure-policy copy --quiet --authfile "$dir/client/config.json" \
        "$1" "docker://myregistry.com/${2#docker.io/}" >&2
}

push_pull_image() {
    local layout=$dir/outside/pull-image
    if [ -d "$dir/outside/registry/docker/registry/v2/repositories/library/bench-pull/_manifests" ]; then return; fi
    step "an image of 400 MB"
    write_pull_image "$layout" 400 0
    push_image "oci:$layout" "$pull_image"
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

runs_on_all_nodes() {
    local socket
    for socket in "$dir"/node-*/docker.sock; do
        [[ $(curl -sf --unix-socket "$socket" http://localhost/containers/json) == *bench-spread* ]] || return 1
    done
}

# timed_spread CASE WAY: adds a line to the case's file: ms until a new image runs on all nodes, and until it was shared or pushed.
timed_spread() {
    local layout=$dir/outside/spread-image seed=$SRANDOM image source begin stored socket
    image=docker.io/library/bench-spread:$seed
    write_pull_image "$layout" 100 "$seed"
    if [ "$1" = built ]; then
        source=docker-archive:$layout.tar
        skopeo --insecure-policy copy --quiet "oci:$layout" "$source"
    else
        source=oci:$layout
        tar -cf "$layout.tar" -C "$layout" oci-layout index.json blobs
    fi
    sync -f "$dir"
    begin=$(date +%s%3N)
    if [ "$2" = share ]; then on 1 muster image share -i "$layout.tar" "$image" >/dev/null; else push_image "$source" "$image"; fi
    stored=$(date +%s%3N)
    on 1 muster service create --detach --name bench-spread --mode global --stop-signal KILL \
        --mount "type=bind,src=$(command -v busybox),dst=/sleep,ro" "$image" /sleep 1000 >"$dir/pull.output" 2>&1 || die "$(cat "$dir/pull.output")"
    wait_until 200 runs_on_all_nodes || die "the image does not run: $(on 1 muster service ps --no-trunc bench-spread)"
    echo $(($(date +%s%3N) - begin)) $((stored - begin)) >>"$dir/pull.$1.$2"
    on 1 muster service rm bench-spread >/dev/null
    if [ "$2" = share ]; then on 1 muster image unshare "$image" >/dev/null; fi
    for socket in "$dir"/node-*/docker.sock; do
        wait_until 60 remove_spread_image "$socket" || die "the image stays in ${socket%/*}"
    done
    wait_until 60 store_is_empty || die "containerd keeps layers of $image"
    rm -r "$layout" "$layout.tar"
}

# remove_spread_image SOCKET: fails while a container has it.
remove_spread_image() {
    docker -H "unix://$1" images -q --no-trunc bench-spread | xargs -r docker -H "unix://$1" rmi >/dev/null 2>&1
}

# spread_figures CASE CONTEXT
spread_figures() {
    figure "pull.$1.push" "$(pull_median "$1.push" 1)" ms "$2; skopeo's push takes $(pull_median "$1.push" 2) ms of it"
    figure "pull.$1.share" "$(pull_median "$1.share" 1)" ms "in turns with it; image share takes $(pull_median "$1.share" 2) ms of it"
    figure "pull.$1.share.ratio" "$(quotient "$(pull_median "$1.share" 1)" "$(pull_median "$1.push" 1)")" times "by pull.$1.push"
}

compare_share_with_push() {
    step "new images of 100 MB on all nodes: the first, then $rounds rounds"
    timed_spread first-spread share
    timed_spread first-spread push
    for _ in $(seq "$rounds"); do
        timed_spread spread share
        timed_spread spread push
        timed_spread built share
        timed_spread built push
    done
    spread_figures spread "until 100 MB run on all nodes, median of $rounds"
    spread_figures built "the same from uncompressed layers, as builders write them"
    spread_figures first-spread "the first time"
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
    compare_share_with_push
    rm "$dir"/pull.*
}
