# shellcheck shell=bash disable=SC2034,SC2154,SC2016 # variables are shared with the caller; the machine's shell expands what is quoted
# The features that depend most on the host, while systemd restarts the daemon. They share one restart, because it takes minutes
# without KVM. Sourced by vm-proof.sh.

freezer='/sys/fs/cgroup$(sed -n s/^0:://p /proc/$(pgrep -of "^httpd -f -p 81")/cgroup)/cgroup.freeze'

# does COMMAND: in the machine; fails with its output.
does() { vm "$1" >"$work/answer" 2>&1 || fails "$1: $(tail -8 "$work/answer")"; }

# reaches WHAT COMMAND: waits until the command succeeds in the machine.
reaches() {
    does "until { $2; } >/dev/null 2>&1; do [ \$SECONDS -lt 840 ] || { $2; exit; }; sleep 5; done"
    step "  $1"
}

# probe NAME COMMAND: once the command succeeds, the machine repeats it until never_failed.
probe() {
    reaches "$1 answers" "$2"
    does "until [ -e $1.end ]; do { $2; } >/dev/null 2>&1 && echo answered || echo failed; sleep 5; done >$1.log 2>&1 </dev/null &"
}

never_failed() { has "$1, all the time" answered "touch $1.end; sort -u $1.log"; }

# in_volume VOLUME FILE: the file's path, for the machine's shell.
in_volume() { printf '"$(muster volume inspect --format "{{.Mountpoint}}" %s)/%s"' "$1" "$2"; }

# build STEP: the command that builds with Docker's API, so that buildah runs in the daemon's unit.
build() {
    printf '%s' "printf 'FROM $image\nRUN $1\n' >Dockerfile && tar -c Dockerfile |
        curl -sS --unix-socket /run/muster/docker.sock --data-binary @- 'http://localhost/build?t=built'"
}

# start_node NAME ADDRESS: in namespaces of the machine, on its bridge.
start_node() {
    vm "cat >$1.sh" <<END
umount --lazy /run && mount -t tmpfs run /run && hostname $1 && ip link set lo up && ip link set eth0 up
ip address add $2/24 dev eth0 && ip route add default via 192.168.77.1
exec musterd --data-dir /var/lib/$1 --socket /var/lib/$1/muster.sock --cgroup-parent /$1
END
    does "ip netns add $1 && ip link add $1 type veth peer name eth0 netns $1 &&
        ip link set $1 master nodes up && mkdir -m 700 /var/lib/$1 &&
        systemd-run --unit $1 nsenter --net=/run/netns/$1 unshare --uts --pid --kill-child --mount-proc sh -e /root/$1.sh"
}

# join_node NAME
join_node() {
    local token muster="muster -H unix:///var/lib/$1/muster.sock"
    reaches "the $1 node runs" "curl -sSf --unix-socket /var/lib/$1/muster.sock http://localhost/_ping"
    does "muster save $image | $muster load"
    token=$(vm muster swarm join-token --quiet worker)
    # The first TLS handshakes of an emulated JVM can take longer than a join waits. It then fails, or continues in the background.
    reaches "it has joined" "$muster swarm join --token $token 10.0.2.15:2377 || $muster info | grep 'Swarm: active'"
}

start_route() {
    step "a route with HTTPS"
    service=shop
    does "muster service create --quiet --name shop --label muster.route=shop.test,port=81,tls=internal \
        --mount type=volume,source=orders,target=/orders,volume-label=muster.backup=@yearly \
        $image sh -c 'echo first >/orders/order; exec httpd -f -p 81 -h /orders' && muster route root >root.pem"
    probe route 'curl -sSf --max-time 90 --cacert root.pem --resolve shop.test:443:127.0.0.1 https://shop.test/order'
}

start_bridge() {
    step "a bridge network"
    does "muster network create --driver bridge local && muster run --detach --name near --network local --publish 8082:82 $image httpd -f -p 82 -h /etc"
    probe bridge 'curl -sSf --max-time 90 http://127.0.0.1:8082/hostname'
}

start_encryption() {
    local address
    step "an encrypted network between two nodes"
    join_node second
    service=far
    does "muster service create --quiet --no-resolve-image --name far --network inside --constraint node.hostname==second $image httpd -f -p 83 -h /etc"
    address=$(vm "muster service inspect --format '{{(index .Endpoint.VirtualIPs 0).Addr}}' far")
    probe overlay "nsenter --target \$(pgrep -oxf '$server') --net curl -sSf --max-time 90 http://${address%/*}:83/hostname"
    has "WireGuard outside the kernel" 0 'pgrep -c wireguard-go'
    has "handshakes" some 'nsenter --net=/run/muster/network/netns/tunnels wg show all latest-handshakes | awk "\$3 > 0 { print \"some\"; exit }"'
}

restart_during_build_and_freeze() {
    step "a restart of the unit, while a build runs and a backup has frozen its container"
    service=shop
    does "{ $(build 'sleep 7777'); } >build.log 2>&1 </dev/null &"
    reaches "the build's step runs" 'pgrep -xf "sleep 7777" || ! cat build.log'
    does "file=$freezer; muster volume backup orders >backup.log 2>&1 </dev/null &
        until read -r frozen <\$file && [ \$frozen = 1 ]; do jobs -r | grep -q . || { cat backup.log; exit 1; }; sleep 0.1; done
        systemctl restart musterd"
    has "frozen" 0 "cat $freezer"
    has "processes of the build" 0 'pgrep -c -f "^sleep 7777|^buildah"'
}

check_after_restart() {
    reaches "the backup is done" 'muster backup ls orders | grep -w ok'
    never_failed route
    never_failed bridge
    never_failed overlay
    does 'muster service rm far'
    does 'muster volume restore orders --as restored --node "$(hostname)"'
    has "restored" first "cat $(in_volume restored order)"
    does "$(build 'echo made >/made')"
    has "the next build, on the bridge network" made "muster run --rm --network local built sh -c 'wget -q -O /dev/null http://near:82/hostname && cat /made'"
}

# The other tests of guards run with the cgroups of their machine, which may be of version 1.
try_failover() {
    local cgroup
    step "a failover from a node that is cut off"
    service=single
    start_node third 192.168.77.3
    does "mkdir /srv/shared && muster service create --quiet --no-resolve-image --name single --failover 0s --constraint node.role==worker \
        --limit-memory 64M --hostname '{{.Node.Hostname}}' --mount type=bind,source=/srv/shared,target=/shared \
        $image sh -c 'while hostname >>/shared/writes; do sleep 1; done'"
    cgroup=$(vm 'echo /sys/fs/cgroup/second/*/guarded-*')
    has "memory limit" 67108864 "cat $cgroup/*/memory.max"
    join_node third
    reaches "it would fail over" 'muster status | grep "single would fail over"'
    does 'ip link set second down'
    reaches "the task is frozen" "grep -x 'frozen 1' $cgroup/cgroup.events"
    reaches "its successor writes" 'grep third /srv/shared/writes'
    does 'ip link set second up'
    reaches "the old task is gone" "[ ! -e $cgroup ]"
    has "writers" "second third" 'uniq /srv/shared/writes | xargs'
    does 'muster service rm single && systemctl kill --signal KILL second third'
}

# From AppArmor 4 on, crun has a profile, and stacks it on that of such a container.
reload_without_new_privileges() {
    local master='$(pgrep -f "^nginx: master")' workers
    step "nginx under no-new-privileges"
    registry_add nginx:alpine
    does 'muster run --detach --name strict --security-opt no-new-privileges nginx:alpine'
    reaches "it has workers" 'pgrep -f "^nginx: worker"'
    if [ "$release" != bookworm ]; then has "AppArmor" 'crun//&muster-default' "cut -d' ' -f1 /proc/$master/attr/current"; fi
    workers=$(vm "pgrep -d, -P $master")
    does 'muster exec strict sh -c "readlink /proc/1/exe && nginx -s reload"'
    reaches "the reload has replaced them" "! ps -p $workers && pgrep -P $master"
    has "signals and traces that AppArmor has denied" 0 "dmesg | grep -cE 'DENIED.*operation=.(signal|ptrace)'"
    does 'muster rm --force strict'
}

try_mapped_users() {
    step "mapped users"
    does "echo '{\"userns-remap\": \"default\"}' >/etc/muster/daemon.json && systemctl restart musterd"
    does "muster run --detach --name mapped --publish 8084:84 --volume mapped:/data $image sh -c 'echo mine >/data/file; exec httpd -f -p 84 -h /data'"
    probe mapped 'curl -sSf --max-time 90 http://127.0.0.1:8084/file'
    does 'systemctl restart musterd'
    has "its root on the host" 1900000000 'ps -o uid= -p "$(pgrep -of "^httpd -f -p 84")" | xargs'
    has "its file's owner on disk" 0 "stat -c %u $(in_volume mapped file)"
    never_failed mapped
}

try_features() {
    # First, because restic needs both emulated processors to make its key in time.
    does "mkdir /srv/backups && muster backup target /srv/backups"
    does 'ip link add nodes up type bridge && ip address add 192.168.77.1/24 dev nodes'
    start_node second 192.168.77.2
    start_route
    start_bridge
    start_encryption
    restart_during_build_and_freeze
    check_after_restart
    try_failover
    reload_without_new_privileges
    try_mapped_users
    has "stack traces in the daemon's log" 0 "journalctl --quiet --unit musterd --output cat | grep -cE '^\s+at '"
}
