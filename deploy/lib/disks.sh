# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# A host's own disk for its volumes: a file system in a sparse file, mounted on that host only. Needs $dir; sourced after hosts.sh.

disk_image() { printf '%s/hosts/node-%d/volumes.img\n' "$dir" "$1"; }

disk_mount() {
    mkdir -p "$dir/node-$1/volumes"
    host_run "node-$1" mount -o loop "$(disk_image "$1")" "$dir/node-$1/volumes"
}

# The hosts share a kernel, but only a new boot id tells the daemon that unsynced writes may be lost.
disk_boot() {
    if [ ! -e "$(disk_image "$1")" ]; then return; fi
    host_run "node-$1" sh -c 'cd /proc/sys/kernel/random && cat uuid >/run/boot_id && mount --bind /run/boot_id boot_id'
    disk_mount "$1"
}

# disk_add I TYPE [SIZE]
disk_add() {
    local image
    image=$(disk_image "$1")
    need_host "node-$1"
    case $2 in ext4 | xfs | btrfs) ;; *) die "the file system is ext4, xfs or btrfs, not '$2'" ;; esac
    if [ -e "$image" ] || compgen -G "$dir/node-$1/volumes/*" >/dev/null; then die "node-$1 has a disk or volumes already"; fi
    truncate -s "${3:-8G}" "$image.new"
    "mkfs.$2" -q "$image.new" >/dev/null
    mv "$image.new" "$image"
    disk_mount "$1"
}

# disk_keep I: copies what has reached the disk. A host that dies unmounts it, and would write the rest too.
disk_keep() {
    local image before=''
    image=$(disk_image "$1")
    if [ ! -e "$image" ]; then return; fi
    cgroup_freeze "$(host_cgroup "node-$1")" yes
    # The kernel may write while it is copied.
    until [ "$before" = "$(stat -c %y "$image")" ]; do
        before=$(stat -c %y "$image")
        cp --sparse=always "$image" "$image.kept"
    done
    # Kill the processes while they are frozen. Otherwise they could still acknowledge writes that the copy does not have.
    cgroup_kill_tree "$(host_cgroup "node-$1")"
}

disk_rewind() {
    if [ ! -e "$(disk_image "$1").kept" ]; then return; fi
    mv "$(disk_image "$1")"{.kept,}
    # Under cgroup v2 the host dies while it is frozen, so host_poweroff may have skipped the thaw.
    cgroup_thaw_tree "$(host_cgroup "node-$1")"
}
