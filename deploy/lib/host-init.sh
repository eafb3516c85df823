#!/bin/bash
# The init of one host of a test cluster: `host-init.sh DIR NAME` as process 1 of new net, mount, uts and pid
# namespaces. Gives the host its own /proc, /sys, /run and names, writes DIR/init.pid when it is up, then reaps orphaned
# processes. Killing it kills the host: the kernel ends every process of its pid namespace, and the other namespaces
# with them. With `DIR NAME CGROUP` the host is an empty one (see empty-init.sh), and systemd takes over as process 1.
set -euo pipefail
dir=$1 name=$2 group=${3:-}

# /proc is still the caller's, so this is the process id as seen from the machine.
read -r pid _ </proc/self/stat

# Whatever appears in this host's mount tree stays in it.
mount --make-rprivate /
mount -t proc -o nosuid,nodev,noexec proc /proc

fresh_run() {
    mount -t tmpfs -o mode=755,nosuid,nodev tmpfs /run
    # libfaketime names its files there by process ids, which all hosts have in common.
    mount -t tmpfs -o nosuid,nodev tmpfs /dev/shm
    mkdir -m 1777 /run/lock
    mkdir /run/netns
    # As a vendor's unit writes its CDI files at each boot.
    if [ -d "$dir/cdi" ]; then cp -r "$dir/cdi" /run/cdi; fi
}

# sysfs shows the network namespace in which it was mounted. A new sysfs hides the mounts below the old one, so they are
# moved over.
fresh_sys() {
    local old=/run/old-sys point
    mkdir "$old"
    mount --move /sys "$old"
    mount -t sysfs -o nosuid,nodev,noexec sysfs /sys
    for point in fs/cgroup fs/bpf kernel/security kernel/debug kernel/tracing; do
        if mountpoint -q "$old/$point"; then mount --move "$old/$point" "/sys/$point"; fi
    done
    umount -l "$old"
    rmdir "$old"
    # If a machine divides its controllers between cgroup v1 and v2, its hosts see only v1, which has the controllers
    # for containers: crun refuses a mixture.
    if mountpoint -q /sys/fs/cgroup/memory && mountpoint -q /sys/fs/cgroup/unified; then umount /sys/fs/cgroup/unified; fi
}

# /etc/resolv.conf is a link into /run on some machines, and this /run is empty.
own_file() {
    local source=$1 target
    target=$(readlink -m "$2")
    if [ ! -e "$target" ]; then
        mkdir -p "$(dirname "$target")"
        touch "$target"
    fi
    mount --bind "$source" "$target"
}

# Gives the host the package that is unpacked in $1, and hides every Java except the package's.
install_package() {
    mount -t overlay -o "ro,lowerdir=$1/usr:/usr" package /usr
    if [ -d /usr/lib/jvm ]; then mount -t tmpfs -o ro none /usr/lib/jvm; fi
}

# buildah's images, and where it finds the cluster's registry.
own_builder_files() {
    mkdir -p "$dir/builder" /var/lib/containers /etc/containers
    mount --bind "$dir/builder" /var/lib/containers
    mount --bind "$dir/containers" /etc/containers
}

share_root() {
    fresh_run
    # For tasks that report to a test. Muster takes no bind mount of a path in /run for a service's data.
    ln -s "${dir%/hosts/*}" /run/cluster
    fresh_sys
    if [ -n "${MUSTER_PACKAGE:-}" ]; then install_package "$MUSTER_PACKAGE"; fi
    own_file "$dir/resolv.conf" /etc/resolv.conf
    own_file "$dir/hosts" /etc/hosts
    own_builder_files
    if [ -e /etc/hostname ]; then
        printf '%s\n' "$name" >/run/hostname
        mount --bind /run/hostname /etc/hostname
    fi
    printf 1 >/proc/sys/net/ipv4/ip_forward
}

if [ -n "$group" ]; then
    for part in cgroups empty-init; do
        # shellcheck source=/dev/null
        . "${0%/*}/$part.sh"
    done
    become_empty_host
else
    share_root
fi
hostname "$name"
ip link set lo up

printf '%s\n' "$pid" >"$dir/init.pid.new"
mv "$dir/init.pid.new" "$dir/init.pid"

if [ -n "$group" ]; then run_systemd; fi

# bash reaps every child that ends, its own or adopted, while it waits.
while :; do
    sleep infinity &
    wait || true
done
