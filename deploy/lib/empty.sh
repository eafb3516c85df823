# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# Empty hosts, seen from this machine; empty-init.sh is their inside. Needs $dir; sourced after underlay.sh and swarm.sh.

need_empty_hosts() {
    local program
    for program in /lib/systemd/systemd sshd ssh-keygen sudo; do
        command -v "$program" >/dev/null || die "--empty needs $program: 'deploy/host-setup.sh --tests' installs it"
    done
    [ ! -e /usr/lib/muster ] || die "--empty needs a machine without the package muster: its hosts are copies of this machine"
}

# One key for all users, and one for all hosts.
make_ssh_keys() {
    local keys=$dir/hosts/ssh i
    if [ -e "$keys/authorized_keys" ]; then return; fi
    rm -rf "$keys"
    mkdir -p "$keys"
    ssh-keygen -q -t ed25519 -N '' -C user -f "$keys/id_ed25519"
    ssh-keygen -q -t ed25519 -N '' -C host -f "$keys/ssh_host_ed25519_key"
    for i in $(seq "$(number_of_nodes)"); do
        printf '%s %s\n' "$(node_address "$i")" "$(cat "$keys/ssh_host_ed25519_key.pub")"
    done >"$keys/known_hosts"
    cp "$keys/id_ed25519.pub" "$keys/authorized_keys"
}

# systemd_await I: waits until the host has started its services, and links to its sockets from where other hosts have them.
systemd_await() {
    local socket
    wait_until 300 host_run "node-$1" systemctl --quiet is-active ssh copy-log 2>/dev/null ||
        die "systemd on node-$1 does not start: $(tail -3 "$dir/hosts/node-$1/init.log")"
    host_run "node-$1" timeout 120 systemctl start multi-user.target ssh copy-log || die "the services of node-$1 do not start"
    for socket in muster.sock docker.sock; do
        ln -sfn "/proc/$(host_pid "node-$1")/root/run/muster/muster.sock" "$dir/node-$1/$socket"
    done
}

# systemd_daemon start|stop I: does nothing on a host without Muster.
systemd_daemon() {
    if host_run "node-$2" systemctl cat musterd >/dev/null 2>&1; then host_run "node-$2" systemctl "$1" musterd; fi
}

# empty_enter I CMD…: runs CMD as after a login of root, without this machine's environment.
empty_enter() {
    cd /root || exit
    host_enter "node-$1" env -i HOME=/root USER=root LANG=C.UTF-8 TERM="${TERM:-dumb}" \
        PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin "${@:2}"
}
