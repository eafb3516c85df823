# shellcheck shell=bash disable=SC2034,SC2154,SC2016 # variables are shared with the caller; the machine's shell expands what is quoted
# The features that depend most on the host, each while systemd restarts the daemon. Sourced by vm-proof.sh.

api='curl -sS --unix-socket /run/muster/docker.sock'

# does COMMAND: in the machine; fails with its output.
does() { vm "$1" >"$work/answer" 2>&1 || fails "$1: $(tail -8 "$work/answer")"; }

# reaches WHAT COMMAND: waits until the command succeeds in the machine.
reaches() {
    wait_until 600 vm "$2" >"$work/answer" 2>&1 || fails "$1: not after 10 minutes: $(tail -3 "$work/answer")"
    step "  $1"
}

# keeps_answering WHAT COMMAND: repeats the command from before a restart of the unit until 20 s after it.
keeps_answering() {
    reaches "$1 answers" "$2"
    has "$1: failures during a restart" 0 "{ systemctl restart musterd && sleep 20 || echo restart; } & job=\$!
        failures=0
        while kill -0 \$job 2>/dev/null; do { $2; } >/dev/null 2>&1 || failures=\$((failures + 1)); sleep 1; done
        echo \$failures"
}

try_route() {
    step "a route with HTTPS"
    service=shop
    does "muster backup target /srv/backups && muster service create --quiet --name shop --label muster.route=shop.test,port=81,tls=internal \
        --mount type=volume,source=orders,target=/orders,volume-label=muster.backup=@yearly $image httpd -f -p 81 -h /orders"
    does 'echo first >"$(muster volume inspect --format "{{.Mountpoint}}" orders)/order" && muster route root >root.pem'
    keeps_answering route 'curl -sf --max-time 60 --cacert root.pem --resolve shop.test:443:127.0.0.1 https://shop.test/order'
}

try_backup() {
    local freeze='/sys/fs/cgroup$(sed -n s/^0:://p /proc/$(pgrep -f "^httpd -f -p 81")/cgroup)/cgroup.freeze'
    step "a backup, whose daemon restarts while the container is frozen"
    does "file=$freeze; muster volume backup orders >/dev/null 2>&1 &
        timeout 600 sh -c 'until read -r frozen <\$0 && [ \$frozen = 1 ]; do sleep 0.02; done' \$file && systemctl restart musterd"
    has "frozen afterwards" 0 "cat $freeze"
    reaches "the backup is done" 'muster backup ls orders | grep -qw ok'
    does 'muster volume restore orders --as restored --node "$(hostname)"'
    has "restored" first 'cat "$(muster volume inspect --format "{{.Mountpoint}}" restored)/order"'
}

# build_command STEP: builds with Docker's API, so that buildah runs in the daemon's unit.
build_command() {
    printf '%s' "printf 'FROM $image\nRUN $1\n' >Dockerfile && tar -c Dockerfile | $api --data-binary @- 'http://localhost/build?t=built'"
}

try_build() {
    step "a build, whose daemon restarts"
    does "{ $(build_command 'sleep 7777'); } >build.log 2>&1 &"
    reaches "its step runs" 'pgrep -xf "sleep 7777"'
    does 'systemctl restart musterd'
    has "processes left of it" 0 'pgrep -c -f "^sleep 7777|^buildah"'
    does "$(build_command 'echo made >/made')"
    has "the next build" made 'muster run --rm built cat /made'
}

try_bridge() {
    step "a bridge network"
    does "muster network create --driver bridge local && muster run --detach --name near --network local --publish 8082:82 $image httpd -f -p 82 -h /etc"
    keeps_answering "published port" 'curl -sf --max-time 60 http://127.0.0.1:8082/hostname'
    has "container by name" found "muster run --rm --network local $image sh -c 'wget -q -O /dev/null http://near:82/hostname && echo found'"
}

# Starts a second node in namespaces of the machine, and gives it the image.
second_node() {
    vm 'cat >second.sh' <<'END'
mount -t tmpfs run /run && hostname second && ip link set lo up && ip link set eth0 up
ip address add 192.168.77.2/24 dev eth0 && ip route add default via 192.168.77.1
exec musterd --data-dir /var/lib/second --socket /var/lib/second/muster.sock --cgroup-parent /second
END
    does 'ip netns add second && ip link add second type veth peer name eth0 netns second &&
        ip address add 192.168.77.1/24 dev second && ip link set second up && mkdir -m 700 /var/lib/second &&
        systemd-run --unit second nsenter --net=/run/netns/second unshare --uts --pid --kill-child --mount-proc sh -e /root/second.sh'
    reaches "a second node runs" 'curl -sf --unix-socket /var/lib/second/muster.sock http://localhost/_ping'
    does "muster save $image | muster -H unix:///var/lib/second/muster.sock load &&
        muster -H unix:///var/lib/second/muster.sock swarm join --token \$(muster swarm join-token --quiet worker) 10.0.2.15:2377"
}

try_encryption() {
    local address
    step "an encrypted network between two nodes"
    second_node
    service=far
    does "muster service create --quiet --no-resolve-image --name far --network inside --constraint node.hostname==second $image httpd -f -p 83 -h /etc"
    address=$(vm "muster service inspect --format '{{(index .Endpoint.VirtualIPs 0).Addr}}' far")
    keeps_answering "the other node's task" "nsenter --target \$(pgrep -xf '$server') --net curl -sf --max-time 60 http://${address%/*}:83/hostname"
    has "WireGuard outside the kernel" 0 'pgrep -c wireguard-go'
    has "handshakes" some 'for space in /run/muster/netns/* /proc/1/ns/net; do
        nsenter --net=$space wg show all latest-handshakes; done 2>/dev/null | awk "\$3 > 0 { print \"some\"; exit }"'
    does 'muster service rm far && systemctl kill --signal KILL second'
}

try_mapped_users() {
    step "mapped users"
    does "echo '{\"userns-remap\": \"default\"}' >/etc/muster/daemon.json && systemctl restart musterd &&
        muster run --detach --name mapped --publish 8084:84 --volume mapped:/data $image sh -c 'echo mine >/data/file; exec httpd -f -p 84 -h /data'"
    keeps_answering "its container" 'curl -sf --max-time 60 http://127.0.0.1:8084/file'
    has "its root on the host" 1900000000 'ps -o uid= -p "$(pgrep -f "^httpd -f -p 84")" | xargs'
    has "its file's owner on disk" 0 'stat -c %u "$(muster volume inspect --format "{{.Mountpoint}}" mapped)/file"'
}

try_features() {
    try_route
    try_backup
    try_build
    try_bridge
    try_encryption
    try_mapped_users
    has "stack traces in the daemon's log" 0 "journalctl --quiet --unit musterd --output cat | grep -cE '^\s+at '"
}
