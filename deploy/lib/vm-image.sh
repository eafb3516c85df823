# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# The disk of a virtual machine: a fresh Debian as its own tools make it, that boots quickly and takes commands by ssh. Needs
# $release, $architecture, $cache, $work and $packages, the files that will be installed there; sourced after say.sh and mirror.sh.

# The kernel for virtual machines is Debian's own too, without drivers for hardware.
in_every_image=linux-image-cloud-$architecture,systemd-sysv,udev,kmod,iproute2,procps,apparmor,openssh-server,ca-certificates
# Large dependencies: under emulation, their installation alone would take minutes. The arm64 machine has Muster's
# recommended packages, but not what these recommend.
# `choose_contents docker` is for the migration from Docker Swarm, which has a machine of its own.
choose_contents() {
    in_the_image=$in_every_image recommends=0
    if [ "${1:-}" = docker ]; then
        in_the_image+=,curl,crun,nftables,docker.io
        if [ "$release" != bookworm ]; then in_the_image+=,docker-cli; fi
    elif [ "$architecture" = arm64 ]; then
        in_the_image+=,containerd,crun,pigz,tini,wireguard-tools
    else
        in_the_image+=,python3,criu,curl,buildah,netavark,restic,git recommends=1
    fi
}

# The packages' declared dependencies. They are put into the image, because the machine cannot download anything.
dependencies() {
    local package
    for package in "${packages[@]}"; do dpkg-deb --field "$package" Pre-Depends Depends Recommends; done | sort -u
}

image_key() { { dependencies && cat "$deploy/lib/vm-image.sh"; } | sha256sum | cut -d' ' -f1; }

# Makes $cache/{disk,kernel,initrd,key}, unless they are there.
make_image() {
    local key
    mkdir -p "$cache"
    exec 9>"$cache/lock"
    flock 9
    key=$(image_key)
    if [ "$(cat "$cache/made" 2>/dev/null || true)" = "$key" ]; then
        step "image: there is one of $release for $architecture"
        exec 9>&-
        return
    fi
    rm -f "$cache/made"
    step "image: Debian $release for $architecture, from this machine's mirror (5 minutes or more; kept for the next time)"
    debian_root "$work/root"
    step "image: disk"
    cp "$work"/root/boot/vmlinuz-* "$cache/kernel"
    cp "$work"/root/boot/initrd.img-* "$cache/initrd"
    rm -f "$cache/disk"
    mke2fs -q -t ext4 -d "$work/root" "$cache/disk" 6G >"$work/log" 2>&1 || die "cannot make the disk: $(tail -3 "$work/log")"
    rm -rf "$work/root"
    printf '%s\n' "$key" >"$cache/made"
    exec 9>&-
}

debian_root() {
    local root=$1
    arch-test "$architecture" >"$work/log" ||
        die "this machine does not run programs for $architecture: 'systemctl restart systemd-binfmt' registers qemu-user-static for them"
    mkdir -p "$work/files" "$work/debs"
    cp "${packages[@]}" "$work/debs/"
    vm_files "$work/files"
    # shellcheck disable=SC2016 # expanded by the shell that mmdebstrap starts
    timeout 3600 mmdebstrap --mode=root --variant=minbase --architectures="$architecture" --include="$in_the_image" --skip=cleanup/apt \
        --setup-hook='cp -r '"$work"'/files/. "$1"/' \
        --customize-hook='cp -r '"$work"'/files/. "$1"/' \
        --customize-hook='echo "APT::Install-Recommends '"$recommends"';" >"$1/etc/apt/apt.conf.d/99recommends"' \
        --customize-hook='chroot "$1" systemctl enable --quiet systemd-networkd ssh' \
        --customize-hook='chroot "$1" apt-get clean && mkdir "$1/debs" && cp '"$work"'/debs/* "$1/debs/"' \
        --customize-hook='for deb in "$1"/debs/*; do
            chroot "$1" apt-get install --yes --download-only "/debs/${deb##*/}" || exit 1; done; rm -r "$1/debs"' \
        "$release" "$root" "deb [signed-by=$debian_keys] $(mirror) $release main" \
        >"$work/log" 2>&1 || die "cannot make a Debian $release: $(tail -5 "$work/log")"
}

# What the machine has besides Debian's packages.
vm_files() {
    local root=$1
    mkdir -p "$root"/etc/{initramfs-tools/conf.d,systemd/network} "$root"/usr/share/initramfs-tools/modules.d "$root"/root/.ssh
    printf 'muster-vm\n' >"$root/etc/hostname"
    printf '127.0.0.1 localhost\n127.0.1.1 muster-vm\n' >"$root/etc/hosts"
    printf 'MODULES=list\nCOMPRESS=gzip\n' >"$root/etc/initramfs-tools/conf.d/vm"
    printf '%s\n' virtio_pci virtio_blk ext4 >"$root/usr/share/initramfs-tools/modules.d/vm"
    printf '[Match]\nName=en*\n[Network]\nDHCP=yes\n' >"$root/etc/systemd/network/wired.network"
    printf 'nameserver 10.0.2.3\n' >"$root/etc/resolv.conf"
    rm -f "$cache/key" "$cache/key.pub"
    ssh-keygen -q -t ed25519 -N '' -C muster-vm -f "$cache/key"
    install -m 600 "$cache/key.pub" "$root/root/.ssh/authorized_keys"
    chmod 700 "$root/root" "$root/root/.ssh"
}
