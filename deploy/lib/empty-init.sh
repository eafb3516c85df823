# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# Makes a host look like a new Debian server: a root file system of its own, systemd, sshd, no JDK and no Muster. Changes
# go to $dir/disk, where they outlast a power-off. Needs $dir, $name and $group; sourced by host-init.sh.

cluster=${dir%/hosts/*}
disk=$dir/disk
root=$disk/root

# The root is an overlay over this machine's. Users' files and /var/lib begin empty, except for dpkg's database. They are
# plain directories, because containerd's overlays cannot lie on another overlay.
mount_disk() {
    local place
    mkdir -p "$root" "$disk"/{changes,work} "$disk"/own/{root,home,tmp,var/lib/{dpkg,apt/lists/partial}}
    chmod 700 "$disk/own/root"
    chmod 1777 "$disk/own/tmp"
    mount -t overlay -o "lowerdir=/,upperdir=$disk/changes,workdir=$disk/work" root "$root"
    mount --bind "$root/var/lib/dpkg" "$disk/own/var/lib/dpkg"
    for place in root home tmp var/lib; do mount --rbind "$disk/own/$place" "$root/$place"; done
    mkdir -p "$root$cluster"
    mount --bind "$cluster" "$root$cluster"
    if [ -d "$root/usr/lib/jvm" ]; then mount -t tmpfs -o ro none "$root/usr/lib/jvm"; fi
}

# systemd would change the kernel's settings and use the console. So only the settings of the host's own network can be
# written, and /dev has no hardware.
mount_kernel() {
    mount -t proc -o nosuid,nodev,noexec proc "$root/proc"
    mount --bind -o ro "$root/proc/sys" "$root/proc/sys"
    mount --bind /proc/sys/net "$root/proc/sys/net"
    mount -t sysfs -o nosuid,nodev,noexec sysfs "$root/sys"
    mount -t tmpfs -o mode=755,nosuid,nodev tmpfs "$root/run"
    mount -t tmpfs -o mode=755,nosuid tmpfs "$root/dev"
    cp -a /dev/{null,zero,full,random,urandom,tty,fd,stdin,stdout,stderr} "$root/dev/"
    mkdir "$root"/dev/{pts,net}
    mknod -m 666 "$root/dev/net/tun" c 10 200
    mount -t devpts -o newinstance,ptmxmode=666,mode=620,gid=5 devpts "$root/dev/pts"
    ln -s pts/ptmx "$root/dev/ptmx"
}

# Moves this process to the cgroup $group/system, and shows the host that cgroup as the top of each hierarchy.
mount_cgroups() {
    local top
    mount -t tmpfs -o mode=755 tmpfs "$root/sys/fs/cgroup"
    for top in $(cgroup_roots); do
        cgroup_delegate "$top" "$group" system
        printf '%s\n' "$$" >"$top/$group/system/cgroup.procs"
        mkdir -p "$root$top"
        mount --bind "$top/$group/system" "$root$top"
    done
    if [ ! -e /sys/fs/cgroup/cgroup.controllers ]; then mount -o remount,ro "$root/sys/fs/cgroup"; fi
}

enter_root() {
    cd "$root" || exit
    pivot_root . .
    umount -l .
    cd /
    mount --make-rshared /
}

# None of this machine's services starts: only journald, sshd, and a copy of the daemon's log to where other clusters have it.
choose_services() {
    rm -rf /etc/systemd/system /etc/systemd/*.conf.d /lib/systemd/system/*.target.wants /lib/systemd/system-generators /usr/sbin/policy-rc.d
    mkdir -p /etc/systemd/system/multi-user.target.wants
    printf '[Journal]\nStorage=volatile\nReadKMsg=no\nAudit=\n' >/etc/systemd/journald.conf
    ln -s /dev/null /etc/systemd/system/systemd-journald-audit.socket
    # All hosts share this machine's processors, and each would compute for minutes.
    ln -s /dev/null /etc/systemd/system/musterd-cache.service
    cat >/etc/systemd/system/copy-log.service <<END
[Unit]
Wants=systemd-journald.service
After=systemd-journald.service
[Service]
ExecStart=journalctl --follow --lines=all --all --quiet --output=cat --identifier=musterd
StandardOutput=append:$cluster/$name/log
END
    ln -s /lib/systemd/system/ssh.service /etc/systemd/system/copy-log.service /etc/systemd/system/multi-user.target.wants/
}

# root and the user 'deploy', who may use sudo, log in to each other on all hosts.
allow_logins() {
    local user home
    rm -rf /etc/ssh/ssh_host_* /etc/ssh/ssh{,d}_config.d/*
    cp /usr/share/openssh/sshd_config "$cluster"/hosts/ssh/ssh_host_* /etc/ssh/
    id deploy >/dev/null 2>&1 || useradd --no-log-init --shell /bin/bash deploy
    printf 'deploy ALL=(ALL) NOPASSWD: ALL\n' >/etc/sudoers.d/deploy
    for user in root deploy; do
        home=$(getent passwd "$user" | cut -d: -f6)
        install -d -m 700 -o "$user" "$home" "$home/.ssh"
        install -m 600 -o "$user" "$cluster"/hosts/ssh/{id_ed25519,authorized_keys,known_hosts} "$home/.ssh/"
    done
}

# This machine has Docker for the tests of migrations, and a new server has none. The tests still need its client.
remove_docker() {
    if ! dpkg-query --show --showformat '${db:Status-Status}' docker.io 2>/dev/null | grep -qx installed; then return; fi
    if [ -f /usr/bin/docker ] && [ ! -e /usr/local/bin/docker ]; then cp /usr/bin/docker /usr/local/bin/; fi
    rm -f /etc/init.d/docker
    dpkg --purge --force-depends --force-unsafe-io --no-triggers docker.io
    groupdel --force docker
}

# Runs in the host's root, so it changes none of this machine's files.
first_boot() {
    remove_docker
    choose_services
    allow_logins
    rm -rf /etc/{hostname,hosts,resolv.conf,machine-id,fstab} /etc/apt/sources.list{,.d/*}
    cp "$dir/hosts" "$dir/resolv.conf" /etc/
    printf '%s\n' "$name" >/etc/hostname
    tr -d - </proc/sys/kernel/random/uuid >/etc/machine-id
    mkdir -p /etc/muster
    cp -r "$cluster/certs.d" /etc/muster/
    touch "$disk/installed"
}

become_empty_host() {
    umask 022
    mount_disk
    mount_kernel
    mount_cgroups
    enter_root
    if [ ! -e "$disk/installed" ]; then first_boot; fi
}

# Services expect the network, and cluster.sh plugs it in only once the host exists.
run_systemd() {
    until [ -n "$(ip route show default)" ]; do sleep 0.05; done
    exec unshare --cgroup --ipc setpriv --bounding-set -sys_time,-sys_module,-syslog,-audit_control,-audit_read \
        env --default-signal -i container=muster /lib/systemd/systemd --unit=multi-user.target
}
