# shellcheck shell=bash disable=SC2034,SC2154 # the caller sets what this needs, and uses what this sets
# The migration from Docker Swarm, for what test clusters cannot show on a kernel without IPVS: the ports of Docker's routing mesh.
# Sourced by vm-proof.sh. A task answers with the ID of its node, which tells the two clusters apart.

least_requests=10000
neighbour='nsenter --net=/run/netns/neighbour' own_address=192.0.2.1

# must WHAT COMMAND: runs the command in the machine.
must() {
    step "$1"
    vm "$2" >"$work/answer" 2>&1 || fails "$1: $(tail -15 "$work/answer")"
}

# The stack 'web' moves without a pause. The stack 'shop' has a volume, so it needs one.
start_docker_swarm() {
    must "Docker Swarm with two stacks" "sh -es" <<END
echo '{"registry-mirrors": ["http://$host_address:5000"], "insecure-registries": ["$host_address:5000"]}' >/etc/docker/daemon.json
systemctl start docker
systemctl reload docker
ip netns add neighbour
ip link add neighbour type veth peer name eth0 netns neighbour
ip address add $own_address/24 dev neighbour
ip link set neighbour up
$neighbour sh -c 'ip address add 192.0.2.2/24 dev eth0 && ip link set eth0 up'
docker swarm init --advertise-addr 10.0.2.15
echo 'pid /run/nginx.pid; events {} http { access_log off; keepalive_timeout 0; server { return 200 \$hostname; } }' | docker config create site -
stack() {
    echo "{version: '3.8', configs: {site: {external: true}}, volumes: {data: {}}, services: {site: {image: '$image',
        hostname: '{{.Node.ID}}', configs: [{source: site, target: /etc/nginx/nginx.conf}], \$2}}}" | docker stack deploy -c - "\$1"
}
stack web "ports: ['8080:80', '80'], deploy: {replicas: 2}"
stack shop "ports: ['8081:80'], volumes: ['data:/data']"
END
    swarm_node=$(vm "docker info --format '{{.Swarm.NodeID}}'")
    chosen_port=$(vm "docker service inspect web_site --format '{{range .Endpoint.Ports}}{{println .PublishedPort}}{{end}}'" | grep -vx -e 8080 -e '')
}

all_ports_lead_to() {
    sleep 2
    [ "$(answers '')" = "$1" ] &&
        [ "$(vm "$neighbour curl -s -m 20 'http://$own_address:{$chosen_port,8081}/'")" = "$1$1" ]
}

swarm_runs_all() { sleep 2 && [ "$(vm "docker service ls --format '{{.Replicas}}'" | xargs)" = "1/1 2/2" ]; }

# Each request is a new connection, and leaves a line: the answer, curl's exit code, the seconds. The many requests come from this
# machine, where they cost no emulation. The others come from a neighbour inside, whose connections wait as those of Linux do.
start_clients() {
    local format=' %{exitcode} %{time_total}\n' port
    curl -sN -m 60 --rate 50/s -w "$format" "$site/?[1-1000000]" >"$work/requests-8080" &
    clients=($!)
    for port in "$chosen_port" 8081; do
        longest=0 vm "$neighbour curl -sN -m 300 --rate 2/s -w '$format' 'http://$own_address:$port/?[1-1000000]'" </dev/null >"$work/requests-$port" &
        clients+=($!)
    done
}

has_enough_requests() { sleep 1 && [ "$(wc -l <"$work/requests-8080")" -gt "$least_requests" ]; }

# check_requests PORT WHAT NODE…: none has failed, and these nodes have answered, in this order. The last line may be incomplete.
check_requests() {
    local requests=$work/counted-$1 order
    head -n -1 "$work/requests-$1" >"$requests"
    step "  $2: $(awk 'NF != 3 || $2 { lost++ } $NF > longest { longest = $NF }
        END { printf "%d of %d requests lost, the longest took %.1f s", lost, NR, longest }' "$requests")"
    if awk 'NF != 3 || $2 { print "request " NR ":" $0; lost = 1 } END { exit !lost }' "$requests" >"$work/lost"; then
        lost+="$2, with curl's exit codes: $(head -10 "$work/lost")"$'\n'
    fi
    order=$(awk 'NF == 3 { print $1 }' "$requests" | uniq | xargs)
    [ "$order" = "${*:3}" ] || lost+="$2: the answers came from '${order:0:300}' instead of '${*:3}'"$'\n'
}

# move run|back NODE
move() {
    must "muster migrate $1" "muster migrate $1 --yes --timeout 10m"
    wait_until 60 all_ports_lead_to "$2" || fails "after 'muster migrate $1', not every port leads to $2"
}

migration_test() {
    local muster_node turns lost='' service=web_site
    vm 'systemctl mask --quiet musterd-cache && mkdir /etc/systemd/system/musterd.service.d &&
        printf "[Service]\nEnvironment=MUSTERD_OPTIONS=--open-firewall\n" >/etc/systemd/system/musterd.service.d/beside-docker.conf'
    start_docker_swarm
    install_package "$new"
    start_swarm --advertise-addr 10.0.2.15 --listen-addr 0.0.0.0:2477 --data-path-port 4889
    muster_node=$(vm "docker -H unix:///run/muster/docker.sock info --format '{{.Swarm.NodeID}}'")
    wait_until 300 swarm_runs_all && wait_until 300 all_ports_lead_to "$swarm_node" ||
        fails "Docker's mesh does not answer: $(vm docker service ps --no-trunc web_site shop_site)"
    step "  the mesh of $(vm dockerd --version) answers on 8080, 8081 and $chosen_port"

    start_clients
    move run "$muster_node"
    move back "$swarm_node"
    move run "$muster_node"
    wait_until "$longest" has_enough_requests || fails "fewer than $least_requests requests were made"
    kill "${clients[@]}"

    turns=("$swarm_node" "$muster_node" "$swarm_node" "$muster_node")
    check_requests 8080 "without a pause" "${turns[@]}"
    check_requests "$chosen_port" "the port that the swarm chose" "${turns[@]}"
    check_requests 8081 "with a pause" "${turns[@]}"
    [ -z "$lost" ] || fails "$lost"
    must "muster migrate finish" "muster migrate finish --yes"
    has "services in Docker Swarm" 0 "docker service ls -q | wc -l"
    wait_until 60 all_ports_lead_to "$muster_node" || fails "after 'muster migrate finish', not every port leads to Muster"
    has "stack traces in the daemon's log" 0 "journalctl --quiet --unit musterd --output cat | grep -cE '^\s+at '"
}
