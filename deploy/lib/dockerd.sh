# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# A real Docker on each host, beside Muster, and the Docker Swarm that they form. Needs $dir, $managers and $workers; sourced
# after outside.sh.

# docker_on I ARGS…: Docker's client against the host's own Docker.
docker_on() { DOCKER_CONFIG=$dir/client host_run "node-$1" docker --host unix:///var/run/docker.sock "${@:2}"; }

dockerd_log() { printf '%s/hosts/node-%d/docker/log\n' "$dir" "$1"; }

# dockerd_spawn I: on a host that has just booted. dockerd starts a containerd of its own.
dockerd_spawn() {
    local home=$dir/hosts/node-$1/docker
    mkdir -p "$home/etc/certs.d" /etc/docker /var/lib/docker
    ln -sfn "$dir/outside/tls/trust" "$home/etc/certs.d/myregistry.com"
    host_run "node-$1" mount --bind "$home/etc" /etc/docker
    # Docker 20.10 has some files of its networks here, whatever its data root is.
    host_run "node-$1" mount -t tmpfs none /var/lib/docker
    # As under systemd. Otherwise dockerd makes its data a mount of its own, out of which nothing can be renamed.
    host_run "node-$1" mount --make-shared "$(host_run "node-$1" findmnt --noheadings --output TARGET --target "$home" | tail -1)"
    # Docker does this on a server where it is the first to turn on forwarding.
    host_run "node-$1" iptables --policy FORWARD DROP
    host_spawn "node-$1" "$home/pid" "$(dockerd_log "$1")" dockerd --data-root "$home/data" \
        --exec-opt native.cgroupdriver=cgroupfs --cgroup-parent "/$(host_cgroup "node-$1")/dockerd" \
        --registry-mirror "http://$web_address:5000" --insecure-registry "$web_address:5000"
}

dockerd_answers() { host_run "node-$1" curl -sf -m 20 -o /dev/null --unix-socket /var/run/docker.sock http://localhost/_ping; }

dockerd_await() {
    wait_until 90 dockerd_answers "$1" || die "dockerd on node-$1 does not answer: $(tail -5 "$(dockerd_log "$1")")"
}

in_docker_swarm() { [ "$(docker_on "$1" info --format '{{.Swarm.LocalNodeState}}')" != inactive ]; }

docker_nodes_are_ready() { [ "$(docker_on 1 node ls --format '{{.Status}}' | grep -c Ready)" -ge "$((managers + workers))" ]; }

has_gateway_bridge() { docker_on "$1" network inspect docker_gwbridge >/dev/null 2>&1; }

form_docker_swarm() {
    local i role
    in_docker_swarm 1 || docker_on 1 swarm init --advertise-addr "$(node_address 1)" >/dev/null ||
        die "docker swarm init failed, see $(dockerd_log 1)"
    for i in $(seq 2 $((managers + workers))); do
        if [ "$i" -le "$managers" ]; then role=manager; else role=worker; fi
        in_docker_swarm "$i" || docker_on "$i" swarm join --token "$(docker_on 1 swarm join-token -q "$role")" \
            --advertise-addr "$(node_address "$i")" "$(node_address 1):2377" >/dev/null ||
            die "node-$i could not join Docker's swarm, see $(dockerd_log "$i")"
    done
    wait_until 60 docker_nodes_are_ready || die "not every node of Docker's swarm is ready: $(docker_on 1 node ls 2>&1)"
    # Docker takes a subnet for it some time after the join, which musterd must not choose meanwhile.
    for i in $(seq $((managers + workers))); do
        wait_until 60 has_gateway_bridge "$i" || die "Docker on node-$i has no docker_gwbridge, see $(dockerd_log "$i")"
    done
}
