# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# The cluster tests start dozens of daemons. They share a cache of classes that is recorded from a real daemon: unlike
# the users' cache (lib/daemon-cache.sh), it also has what runs containers and networks. The usual run and the group package
# do without it, and have the users' JVM flags. Needs $deploy; sourced after say.sh.

daemon_cache=$deploy/target/musterd-tests.aot

# These daemons end before the optimizing compiler or a concurrent collector would pay off. The heap must have room for the
# cache's objects.
short_lived="-XX:+UseSerialGC -Xms96m -Xmn48m -XX:TieredStopAtLevel=1"
cached_daemon="$short_lived -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0 -XX:AOTMode=on -XX:AOTCache=$daemon_cache"

# form_pair DIR LEADER FOLLOWER: a new swarm of these two hosts.
form_pair() {
    local join
    "$deploy/cluster.sh" exec --dir "$1" "$2" docker swarm init &&
        join=$("$deploy/cluster.sh" exec --dir "$1" "$2" docker swarm join-token manager | grep -o -- '--token .*') &&
        "$deploy/cluster.sh" exec --dir "$1" "$3" sh -c "docker swarm join $join"
}

# Records which classes the daemon of host 1 loads while it does the usual things, first as a follower, then as the leader.
record_daemon() {
    "$deploy/cluster.sh" up --dir "$1" --bare --managers 2 --workers 0 &&
        MUSTERD_JAVA_OPTS="$short_lived -XX:AOTMode=record -XX:AOTConfiguration=$1/classes" "$deploy/cluster.sh" start --dir "$1" 1 &&
        MUSTERD_JAVA_OPTS=$short_lived "$deploy/cluster.sh" start --dir "$1" 2 &&
        form_pair "$1" 2 1 &&
        "$deploy/cluster.sh" exec --dir "$1" 1 sh -ec 'docker network create -d overlay back; docker swarm leave --force' &&
        "$deploy/cluster.sh" exec --dir "$1" 2 docker swarm leave --force &&
        form_pair "$1" 1 2 &&
        "$deploy/cluster.sh" exec --dir "$1" 1 sh -ec '
            muster network create front
            echo x | docker secret create key -
            muster service create -q --name web --mode global --network front --secret key -p 80:80 nginx:alpine
            muster service logs web && muster exec web true && docker service ps web && docker node ls && docker info
            docker run --rm busybox true
            curl -fs http://localhost:9323/metrics
            docker service rm web' &&
        "$deploy/cluster.sh" stop --dir "$1" 1
}

build_daemon_cache() {
    local dir status=0
    # The JVM would run old classes from an old cache.
    if [ -s "$daemon_cache" ] && [ -z "$(find "$deploy/node/target" -name '*.jar' -cnewer "$daemon_cache")" ] &&
        with_cached_daemons "$deploy/bin/musterd" --version; then return; fi
    rm -f "$daemon_cache"
    dir=$(mktemp -d /tmp/muster-cache.XXXX)
    trap '"$deploy/cluster.sh" down --dir "$dir"; exit 143' TERM
    record_daemon "$dir" >/dev/null || status=$?
    "$deploy/cluster.sh" down --dir "$dir"
    if [ "$status" -ne 0 ] ||
        ! MUSTERD_JAVA_OPTS="$short_lived -XX:AOTMode=create -XX:AOTConfiguration=$dir/classes -XX:AOTCache=$daemon_cache" \
            "$deploy/bin/musterd"; then
        rm -f "$daemon_cache"
        say "the daemons' class cache could not be made; the tests run without it, and take longer"
    fi
    rm -rf "$dir"
}

# with_cached_daemons COMMAND…
with_cached_daemons() {
    if [ -s "$daemon_cache" ]; then MUSTERD_JAVA_OPTS="$cached_daemon ${MUSTERD_JAVA_OPTS:-}" "$@"; else "$@"; fi
}
