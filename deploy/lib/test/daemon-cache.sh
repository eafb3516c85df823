# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# The cluster tests start about a hundred daemons. With the JVM's cache of loaded classes, each needs four seconds less of
# processor time. The cache costs resident memory, so users' daemons have none. Neither have those of the life test, the
# package and the quickstart. Needs $deploy and $results; sourced after tally.sh.

daemon_cache=$results/musterd.aot

# The heap must have room for the cache's objects. These daemons end before the optimizing compiler would pay off.
cached_daemon="-Xms64m -XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0 -XX:AOTMode=on -XX:AOTCache=$daemon_cache"

# Records which classes one daemon loads while it does the usual things.
record_daemon() {
    MUSTERD_JAVA_OPTS="-XX:AOTMode=record -XX:AOTConfiguration=$1/classes" "$deploy/cluster.sh" up --dir "$1" --workers 0 &&
        "$deploy/cluster.sh" exec --dir "$1" 1 sh -ec '
            muster network create front
            echo x | docker secret create key -
            muster service create -q --name web --network front --secret key -p 80:80 nginx:alpine
            muster service logs web && muster exec web true && docker service ps web && docker node ls && docker info
            docker run --rm busybox true
            docker service rm web' >/dev/null &&
        "$deploy/cluster.sh" stop --dir "$1" 1
}

build_daemon_cache() {
    local dir status=0
    step "the daemons' class cache"
    dir=$(mktemp -d /tmp/muster-cache.XXXX)
    record_daemon "$dir" || status=$?
    "$deploy/cluster.sh" down --dir "$dir"
    if [ "$status" -ne 0 ] ||
        ! MUSTERD_JAVA_OPTS="-XX:AOTMode=create -XX:AOTConfiguration=$dir/classes -XX:AOTCache=$daemon_cache" \
            "$deploy/bin/musterd" >"$results/daemon-cache.log"; then
        rm -f "$daemon_cache"
        say "the daemons' class cache could not be made; the tests run without it, and take longer"
    fi
    rm -rf "$dir"
}

# with_cached_daemons COMMAND…
with_cached_daemons() {
    if [ -s "$daemon_cache" ]; then MUSTERD_JAVA_OPTS="$cached_daemon ${MUSTERD_JAVA_OPTS:-}" "$@"; else "$@"; fi
}
