#!/bin/bash
# Runs a cluster on one machine, to try, test and measure Muster. The hosts are namespaces; one more host, 'outside',
# stands for the rest of the network. Several clusters can run at the same time.
#   cluster.sh up --dir DIR [--managers N] [--workers M] [--bare | --empty | --no-swarm] [--no-images] [--vpn MTU] [--docker] [--small]
#                              start it (default: 1 manager, 2 workers); returns when every node is ready
#                              --bare: hosts and outside only   --no-swarm: musterd on each host, no swarm
#                              --empty: hosts like new servers, each with its own files, systemd and sshd, and without
#                              Muster or a JDK. root and the user 'deploy' (with sudo) can log in from host to host.
#                              musterd-cache.service is masked
#                              --no-images: leave the registry empty
#                              --small: each node has 1 GB and half a core, together with its containers
#                              --vpn: the nodes and the outside reach each other over wireguard-go, at 100.64.0.0/24 on
#                              links wg0 with this MTU. The last worker is behind NAT
#                              --docker: each node also runs a real dockerd, at its /var/run/docker.sock, and these form a Docker
#                              Swarm with the same roles, also with --bare or --no-swarm. Muster uses the ports 2477 and 4889.
#                              Docker's data and log are in DIR/hosts/node-I/docker. Its virtual addresses and its mesh need IPVS
#   cluster.sh down --dir DIR  stop it and remove everything that it created; DIR too, unless it has other files
#   cluster.sh start I         start host I if it is off, and musterd on it if that is not running
#   cluster.sh stop I          send SIGTERM to musterd and wait until it exits; containers keep running
#   cluster.sh kill I          send SIGKILL to musterd only; containers keep running
#   cluster.sh poweroff I      power off the whole host: daemon, containerd, shims, containers, link
#   cluster.sh disk I TYPE [SIZE]   give host I a disk for its volumes: ext4, xfs or btrfs; poweroff loses unsynced writes
#   cluster.sh clone I J       power off host J, and start it with a copy of the data directory of host I, without its disk
#   cluster.sh clone I J same-address   also give it the IP address of host I, until its next poweroff
#   cluster.sh pause I         freeze the whole host, and block its link   (resume I undoes that)
#   cluster.sh partition I [J...]   cut host I from hosts J (or 'outside'); without J from every other node
#   cluster.sh mute I [J...]   the same in one direction: nothing from host I reaches hosts J
#   cluster.sh deafen I [J...]      in the other direction: nothing from hosts J reaches host I
#   cluster.sh lose I PERCENT  drop that share of the packets from host I, and of those to it
#   cluster.sh heal            end all cuts and losses
#   cluster.sh open            let programs of this machine reach the hosts by their addresses: a browser, for example
#   cluster.sh acme [SECONDS]  start Pebble, a certificate authority for routes, and print the options of 'swarm update' that
#                              choose it. Its certificates last SECONDS (90 days), and their root is DIR/outside/acme-root.crt.
#                              Inside the cluster, every name below routes.test has the addresses of all nodes
#   cluster.sh recipes         build the images that the recipes in deploy/examples name, and add them to the registry
#   cluster.sh exec I CMD...   run CMD on host I (or 'outside'), with MUSTER_HOST, DOCKER_HOST and DOCKER_CONFIG set
#   cluster.sh docker I ARGS...   run 'docker ARGS' against the real Docker of host I; in 'exec', that command reaches Muster
#   cluster.sh env             addresses and sockets as shell variables
# All commands take --dir DIR (default: $MUSTER_CLUSTER_DIR). Node i has DIR/node-i/muster.sock, docker.sock and log.
# Node 1 is the first manager, and managers come before workers. If DIR/musterd.options exists, its first line adds
# options to every musterd that is started later. With MUSTER_PACKAGE=ROOT set for `up`, the hosts use the Debian
# package that is unpacked in ROOT instead of this build, and have no JDK. On empty hosts, systemd runs musterd once
# you install the package, with the host's own settings. They share only DIR with this machine.
# With MUSTER_CLOCK_FILE=FILE set for `start`, the daemon's clock follows the offset in FILE, such as +120d (libfaketime).

# shellcheck disable=SC2154 # the sourced files set some variables
set -euo pipefail
# MUSTER_PROGRAMS may name a folder with other versions of the programs that the daemons run, as runtimes.sh makes one.
export PATH=${MUSTER_PROGRAMS:+$MUSTER_PROGRAMS:}/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:$PATH:/opt/muster-tests/go-sops/bin
deploy=$(cd "$(dirname "$(readlink -f "$0")")" && pwd)
lib=$deploy/lib
for part in say jdk cgroups hosts disks underlay vpn outside acme swarm dockerd empty; do
    # shellcheck source=/dev/null
    . "$lib/$part.sh"
done

usage() {
    sed -n '2,/^$/s/^# \{0,1\}//p' "$0" >&2
    exit 2
}

# The longest socket path below DIR, for a node number of two digits: containerd's own.
longest_socket=/node-99/containerd/state/containerd.sock.ttrpc
longest_path=107

check_dir() {
    [ -n "$dir" ] || die "--dir DIR is needed (or MUSTER_CLUSTER_DIR)"
    dir=$(realpath -m "$dir")
    case $dir in
    / | /run | /run/* | /var/run/* | /proc/* | /sys/*) die "DIR cannot be $dir: each host has its own /run, /proc and /sys" ;;
    *[!A-Za-z0-9/._@+-]*) die "DIR may have letters, digits and /._@+- only: $dir" ;;
    esac
    if [ $((${#dir} + ${#longest_socket})) -gt "$longest_path" ]; then
        die "DIR is too long for the path of a unix socket: at most $((longest_path - ${#longest_socket})) characters," \
            "this has ${#dir}: $dir"
    fi
    tag=$(printf '%s' "$dir" | sha256sum | cut -c1-6)
}

# Loads the settings of the cluster in DIR. A missing key keeps its value from the command line.
load_cluster() {
    [ -s "$dir/cluster.env" ] || die "there is no cluster in $dir: 'cluster.sh up --dir $dir' makes one"
    # shellcheck source=/dev/null
    . "$dir/cluster.env"
    use_package "$package"
}

number_of_nodes() { printf '%d\n' $((managers + workers)); }

need_node() {
    case ${1:-} in
    '' | *[!0-9]*) die "a node's number is needed, 1 to $(number_of_nodes), not '${1:-}'" ;;
    esac
    if [ "$1" -lt 1 ] || [ "$1" -gt "$(number_of_nodes)" ]; then
        die "there is no node $1: this cluster has nodes 1 to $(number_of_nodes)"
    fi
}

# all_nodes FUNCTION: runs FUNCTION I for all nodes in parallel.
all_nodes() {
    local i jobs=() failed=0
    for i in $(seq "$(number_of_nodes)"); do
        "$1" "$i" &
        jobs+=($!)
    done
    for i in "${jobs[@]}"; do wait "$i" || failed=1; done
    [ "$failed" -eq 0 ] || exit 1
}

# power_on I [J]: with the IP address of host J.
power_on() {
    if host_is_up "node-$1"; then return; fi
    # A machine that boots has no cgroups from before.
    cgroup_remove "$(host_cgroup "node-$1")"
    host_files "node-$1"
    mkdir -p "$dir/node-$1"
    host_boot "node-$1" ${empty:+"$(host_cgroup "node-$1")"}
    if [ -n "$small" ]; then cgroup_limit "$(host_cgroup "node-$1")" 1024 50; fi
    disk_boot "$1"
    underlay_plug "$@"
    if [ -n "$vpn" ]; then vpn_up "$1"; fi
    if [ -n "$empty" ]; then systemd_await "$1"; fi
    if [ -n "$docker" ]; then dockerd_spawn "$1"; fi
}

power_off() {
    if ! host_is_up "node-$1"; then return; fi
    # Unplug the link first, or the kernel would still close every connection cleanly.
    underlay_unplug "$1"
    disk_keep "$1"
    host_poweroff "node-$1"
    disk_rewind "$1"
}

record_cluster() {
    local number
    mkdir -p "$dir"
    if [ -s "$dir/cluster.env" ]; then
        local m=$managers w=$workers e=$empty v=$vpn d=$docker s=$small
        load_cluster
        if [ "$e" != "$empty" ]; then die "$dir has a cluster that was started ${empty:+with}${e:+without} --empty; 'down' it first"; fi
        if [ -n "$v" ] && [ "$v" != "$vpn" ]; then die "$dir has a cluster that was started without --vpn $v; 'down' it first"; fi
        if [ -n "$d" ] && [ -z "$docker" ]; then die "$dir has a cluster that was started without --docker; 'down' it first"; fi
        if [ -n "$s" ] && [ -z "$small" ]; then die "$dir has a cluster that was started without --small; 'down' it first"; fi
        if [ -n "$shape_given" ] && [ "$m/$w" != "$managers/$workers" ]; then
            die "$dir has a cluster of $managers managers and $workers workers; 'down' it first for another shape"
        fi
        return
    fi
    number=$(take_subnet)
    net=10.99.$number
    printf 'net=%s\nmanagers=%d\nworkers=%d\npackage=%s\nempty=%s\nvpn=%s\ndocker=%s\nsmall=%s\n' \
        "$net" "$managers" "$workers" "$package" "$empty" "$vpn" "$docker" "$small" >"$dir/cluster.env.new"
    mv "$dir/cluster.env.new" "$dir/cluster.env"
}

up() {
    need_root
    "$deploy/host-setup.sh" 2>/dev/null || "$deploy/host-setup.sh"
    find_jdk
    use_package "$package"
    if [ "$until" != bare ]; then need_daemon; fi
    if [ -n "$empty" ]; then need_empty_hosts; fi
    if [ -n "$docker" ] && ! command -v dockerd >/dev/null; then die "--docker needs dockerd: 'deploy/host-setup.sh --tests' installs it"; fi
    record_cluster
    if [ -n "$empty" ]; then make_ssh_keys; fi
    step "outside: CA, registry, web server, DNS server"
    outside_up
    if [ -n "$vpn" ]; then vpn_prepare; fi
    step "hosts: $(number_of_nodes)"
    all_nodes power_on
    if [ "$images" = yes ]; then
        step "demo images"
        SECONDS=$SECONDS "$deploy/../integration-tests/images/build.sh" "$(image_cache)"
        push_images "$(image_cache)"
    fi
    if [ -n "$docker" ]; then
        step "Docker Swarm: $(dockerd --version)"
        all_nodes dockerd_await
        form_docker_swarm
    fi
    if [ "$until" = bare ]; then return; fi
    step "musterd on each host"
    all_nodes daemon_spawn_if_down
    all_nodes daemon_await
    if [ "$until" = daemons ]; then return; fi
    step "swarm: $managers managers, $workers workers"
    form_swarm
    step "ready: $dir"
}

image_cache() { printf '%s\n' "${MUSTER_IMAGES:-/var/cache/muster-images}"; }

add_recipe_images() {
    "$deploy/../integration-tests/recipe-images/build.sh" "$(image_cache)/recipes"
    push_images "$(image_cache)/recipes"
}

daemon_spawn_if_down() { daemon_answers "$1" || daemon_spawn "$1"; }

down() {
    need_root
    if [ -s "$dir/cluster.env" ]; then
        load_cluster
        underlay_close
    fi
    local round
    # Twice: a boot that was under way may have made another process meanwhile.
    for round in 1 2; do
        kill_all_inits
        cgroup_thaw_all
        wait_until 20 no_inits || die "some hosts in $dir do not die (round $round)"
    done
    cgroup_remove "muster-$tag-*"
    release_subnet
    if [ -e "$dir/cluster.env" ] || [ -d "$dir/hosts" ]; then
        # Remove only the cluster's own files: DIR may hold other things.
        rm -rf "$dir"/node-* "$dir/hosts" "$dir/outside" "$dir/client" "$dir/certs.d" "$dir/registry-ca.crt" \
            "$dir/musterd.options" "$dir"/cluster.env*
        rmdir "$dir" 2>/dev/null || true
    fi
}

cgroup_thaw_all() {
    local group
    for group in /sys/fs/cgroup/freezer/muster-"$tag"-* /sys/fs/cgroup/muster-"$tag"-*; do
        if [ -d "$group" ]; then cgroup_thaw_tree "${group##*/}"; fi
    done
}

start() {
    power_on "$1"
    if [ -n "$empty" ]; then systemd_daemon start "$1"; return; fi
    need_daemon
    find_jdk
    if ! daemon_answers "$1"; then daemon_spawn "$1"; fi
    daemon_await "$1"
    if [ -n "$docker" ]; then dockerd_await "$1"; fi
}

stop() {
    if [ -n "$empty" ]; then systemd_daemon stop "$1"; return; fi
    # shellcheck disable=SC2016 # expanded inside the host
    host_run "node-$1" bash -c 'pid=$(cat "$1" 2>/dev/null) && kill "$pid" 2>/dev/null || exit 0
        for _ in $(seq 600); do [ -e "/proc/$pid" ] || exit 0; sleep 0.1; done; exit 1' stop "$(daemon_pidfile "$1")" ||
        die "musterd on node-$1 did not end within a minute of SIGTERM"
}

kill_daemon() {
    [ -z "$empty" ] || die "systemd would start musterd again at once: use 'stop' or 'poweroff' on an empty host"
    host_kill "node-$1" "$(daemon_pidfile "$1")"
}

clone() {
    need_node "${2:-}"
    if [ "$1" -eq "$2" ] || [ -n "$empty" ]; then die "clone needs two different hosts, and does not go with --empty"; fi
    power_off "$2"
    rm -rf "$dir/node-$2"
    mkdir "$dir/node-$2"
    # 24: a file has vanished meanwhile.
    rsync -aHX --no-specials --exclude /log "$dir/node-$1/" "$dir/node-$2" || [ $? -eq 24 ]
    if [ "${3:-}" = same-address ]; then power_on "$2" "$1"; fi
    start "$2"
}

pause() {
    need_host "node-$1"
    underlay_silent "$1"
    cgroup_freeze "$(host_cgroup "node-$1")" yes
}

resume() {
    need_host "node-$1"
    cgroup_freeze "$(host_cgroup "node-$1")" no
    underlay_loud "$1"
}

# cut_host HOW I [J…]: HOW is underlay_cut, underlay_mute or underlay_deafen.
cut_host() {
    local how=$1 i=$2 j others=()
    shift 2
    for j in "$@"; do
        if [ "$j" = outside ]; then others+=(outside); continue; fi
        need_node "$j"
        others+=("node-$j")
    done
    if [ $# -eq 0 ]; then
        for j in $(seq "$(number_of_nodes)"); do [ "$j" = "$i" ] || others+=("node-$j"); done
    fi
    "$how" "node-$i" "${others[@]}"
}

enter() {
    local where=$1
    shift
    [ $# -gt 0 ] || die "exec needs a command"
    export DOCKER_CONFIG=$dir/client
    if [ -z "$package" ]; then
        export PATH=$deploy/bin:$PATH
        find_jdk
    fi
    if [ "$where" = outside ]; then host_enter outside "$@"; fi
    need_node "$where"
    need_host "node-$where"
    if [ -n "$empty" ]; then empty_enter "$where" "$@"; fi
    export MUSTER_HOST=unix://$dir/node-$where/muster.sock DOCKER_HOST=unix://$dir/node-$where/docker.sock
    host_enter "node-$where" "$@"
}

print_env() {
    local i
    cat <<EOF
MUSTER_CLUSTER_DIR=$dir
MUSTER_NODES=$(number_of_nodes)
MUSTER_MANAGERS=$managers
MUSTER_WORKERS=$workers
MUSTER_VPN_MTU=$vpn
MUSTER_OUTSIDE_ADDRESS=$net.1
MUSTER_DNS_ADDRESS=$net.1
MUSTER_WEB_ADDRESS=$web_address
MUSTER_WEB_NAME=web.outside.test
MUSTER_REGISTRY_ADDRESS=$(registry_address)
MUSTER_REGISTRY_CA=$dir/registry-ca.crt
MUSTER_REGISTRY_HOSTS=$dir/certs.d
MUSTER_REGISTRY_USER=$registry_user
MUSTER_REGISTRY_PASSWORD_FILE=$dir/outside/password
DOCKER_CONFIG=$dir/client
EOF
    for i in $(seq "$(number_of_nodes)"); do
        cat <<EOF
MUSTER_NODE_${i}_ADDRESS=$(node_address "$i")
MUSTER_NODE_${i}_SOCKET=$dir/node-$i/muster.sock
MUSTER_NODE_${i}_DOCKER_SOCKET=$dir/node-$i/docker.sock
MUSTER_NODE_${i}_LOG=$dir/node-$i/log
MUSTER_NODE_${i}_CGROUP=$(host_cgroup "node-$i")
MUSTER_NODE_${i}_INIT=$(host_pid "node-$i" || true)
EOF
    done
}

case ${1:---help} in -h | --help) usage ;; esac
command=$1
shift
dir=${MUSTER_CLUSTER_DIR:-} managers=1 workers=2 shape_given='' until=swarm images=yes empty='' vpn='' docker='' small='' arguments=()
package=${MUSTER_PACKAGE:+$(realpath "$MUSTER_PACKAGE")}
while [ $# -gt 0 ]; do
    case $1 in
    --dir) dir=${2:?--dir needs a directory}; shift ;;
    --dir=*) dir=${1#*=} ;;
    --managers) managers=${2:?--managers needs a number} shape_given=1; shift ;;
    --workers) workers=${2:?--workers needs a number} shape_given=1; shift ;;
    --bare) until=bare ;;
    --empty) until=bare empty=yes ;;
    --no-swarm) until=daemons ;;
    --docker) docker=yes ;;
    --small) small=yes ;;
    --no-images) images=no ;;
    --vpn) vpn=${2:?--vpn needs an MTU}; shift ;;
    --) shift; arguments+=("$@"); break ;;
    -*) die "unknown option $1" ;;
    *)
        arguments+=("$1")
        # What follows the host's name is the command to run there, including its options.
        if [[ $command == exec || $command == docker ]] && [ "${#arguments[@]}" -ge 2 ]; then shift; arguments+=("$@"); break; fi
        ;;
    esac
    shift
done
case $managers in '' | *[!0-9]* | 0) die "--managers must be a number above 0, not '$managers'" ;; esac
case $workers in '' | *[!0-9]*) die "--workers must be a number, not '$workers'" ;; esac
[ $((managers + workers)) -le 99 ] || die "at most 99 hosts, not $((managers + workers))"
if [ "$command" = up ] && [ -n "$empty" ] && [ "$until$package" != bare ]; then die "--empty goes with neither --no-swarm nor MUSTER_PACKAGE"; fi
if [ -n "$vpn" ]; then
    # WireGuard adds 60 bytes, and the hosts' own links have 1500.
    if ! [[ $vpn =~ ^[1-9][0-9]{2,3}$ ]] || ((vpn < 576 || vpn > 1440)); then die "--vpn needs an MTU from 576 to 1440, not '$vpn'"; fi
    [ -z "$empty" ] || die "--empty does not go with --vpn"
fi
if [ -n "$docker" ] && [ -n "$empty$vpn" ]; then die "--docker goes with neither --empty nor --vpn"; fi
check_dir

case $command in
up) up ;;
down) down ;;
start | stop | kill | poweroff | disk | clone | pause | resume | partition | mute | deafen | lose | docker)
    load_cluster
    need_node "${arguments[0]:-}"
    case $command in
    kill) kill_daemon "${arguments[0]}" ;;
    docker)
        [ -n "$docker" ] || die "$dir has a cluster that was started without --docker"
        docker_on "${arguments[@]}"
        ;;
    poweroff) power_off "${arguments[0]}" ;;
    disk) disk_add "${arguments[0]}" "${arguments[1]:-}" "${arguments[2]:-}" ;;
    partition) cut_host underlay_cut "${arguments[@]}" ;;
    lose) underlay_lose "${arguments[0]}" "${arguments[1]:-}" ;;
    mute | deafen) cut_host "underlay_$command" "${arguments[@]}" ;;
    *) "$command" "${arguments[@]}" ;;
    esac
    ;;
heal) load_cluster; underlay_heal ;;
open) load_cluster; underlay_open ;;
acme) load_cluster; acme_up "${arguments[0]:-}" ;;
recipes) load_cluster; add_recipe_images ;;
exec) load_cluster; enter "${arguments[@]:-}" ;;
env) load_cluster; print_env ;;
*) usage ;;
esac
