# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# musterd on each host, and the swarm they form. Needs $dir, $deploy, $managers, $workers; sourced after hosts.sh.

musterd=${MUSTERD:-$deploy/bin/musterd}
muster=${MUSTER:-$deploy/bin/muster}

# use_package ROOT: the hosts use the package that is unpacked in ROOT (see host-init.sh), and these scripts use its
# muster command. Does nothing if ROOT is empty.
use_package() {
    export MUSTER_PACKAGE=$1
    if [ -z "$1" ]; then return; fi
    musterd=/usr/sbin/musterd muster=$1/usr/lib/muster/bin/muster
}

need_daemon() {
    if ! [ -x "$MUSTER_PACKAGE$musterd" ] || ! [ -x "$muster" ]; then
        die "$musterd and $muster are needed; deploy/quickstart.sh builds them, or set MUSTERD and MUSTER"
    fi
}

daemon_pidfile() { printf '%s/hosts/node-%d/musterd.pid\n' "$dir" "$1"; }

# docker_api I PATH: what node I answers. Much cheaper than a start of the command.
docker_api() { curl -sf -m 20 --unix-socket "$dir/node-$1/docker.sock" "http://localhost$2"; }

daemon_answers() { docker_api "$1" /_ping >/dev/null; }

daemon_spawn() {
    local i=$1 more=() clock=()
    mkdir -p "$dir/node-$i"
    chmod 700 "$dir/node-$i"
    # read fails if the file has no final newline, although it has read everything.
    if [ -e "$dir/musterd.options" ]; then read -ra more <"$dir/musterd.options" || true; fi
    if [ -n "${MUSTER_CLOCK_FILE:-}" ]; then
        # With libfaketime's "monotonic fix", the JVM's timed waits would end at once.
        clock=(env "LD_PRELOAD=/usr/\$LIB/faketime/libfaketimeMT.so.1" "FAKETIME_TIMESTAMP_FILE=$MUSTER_CLOCK_FILE" FAKETIME_CACHE_DURATION=1
            FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0 NO_FAKE_STAT=1)
    fi
    # What the daemon chooses on such a host. Here it sees the memory of the whole machine.
    if [ -n "$small" ]; then export MUSTER_HEAP=512m; fi
    host_spawn "node-$i" "$(daemon_pidfile "$i")" "$dir/node-$i/log" "${clock[@]}" \
        "$musterd" --data-dir "$dir/node-$i" --socket "$dir/node-$i/muster.sock" --cgroup-parent "/$(host_cgroup "node-$i")" \
        --registry-hosts "$dir/certs.d" --metrics-addr 0.0.0.0:9323 ${docker:+--open-firewall} "${more[@]}"
}

daemon_await() {
    wait_until 180 daemon_answers "$1" ||
        die "musterd on node-$1 does not answer; the end of $dir/node-$1/log: $(tail -5 "$dir/node-$1/log")"
}

# muster_on I ARGS…: the command line on node I.
muster_on() {
    local i=$1
    shift
    MUSTER_HOST="unix://$dir/node-$i/muster.sock" DOCKER_CONFIG="$dir/client" timeout 120 "$muster" "$@"
}

in_swarm() { [[ $(docker_api "$1" /info) == *'"LocalNodeState":"active"'* ]]; }

join_swarm() {
    local i=$1 role=$2 token port=2377
    if [ -n "$docker" ]; then port=2477; fi
    if in_swarm "$i"; then return; fi
    token=$(muster_on 1 swarm join-token -q "$role")
    # On a busy machine the command may give up waiting, while the daemon continues to join.
    muster_on "$i" swarm join --token "$token" --advertise-addr "$(node_address "$i")" ${vpn:+--listen-addr wg0} \
        ${docker:+--listen-addr "0.0.0.0:$port"} "$(node_address 1):$port" >&2 ||
        wait_until 60 in_swarm "$i" || die "node-$i could not join, see $dir/node-$i/log"
}

nodes_are_ready() {
    [ "$(docker_api 1 /nodes | grep -o '"State":"ready"' | wc -l)" -ge "$((managers + workers))" ]
}

form_swarm() {
    local i joins=()
    if ! in_swarm 1; then
        muster_on 1 swarm init --advertise-addr "$(node_address 1)" ${vpn:+--listen-addr wg0} \
            ${docker:+--listen-addr 0.0.0.0:2477 --data-path-port 4889} >&2 || die "swarm init failed, see $dir/node-1/log"
    fi
    # Managers one after the other: the group changes one member at a time.
    for i in $(seq 2 "$managers"); do join_swarm "$i" manager; done
    for i in $(seq $((managers + 1)) $((managers + workers))); do
        join_swarm "$i" worker &
        joins+=($!)
    done
    for i in "${joins[@]}"; do wait "$i" || die "not every worker joined"; done
    wait_until 180 nodes_are_ready || die "not every node is ready: $(muster_on 1 node ls 2>&1)"
}
