#!/bin/bash
# Fetches the programs that Muster runs from another Debian release, to test with them: containerd, runc, crun, HAProxy, keepalived,
# restic, rsync, buildah with netavark, lego, and Docker's daemon. Nothing is installed: they go into a separate folder, with their
# libraries, and the system's programs stay as they are.
#   runtimes.sh RELEASE    trixie, sid, ...; whatever versions the release has now
# Prints the folder with the programs, to put at the start of PATH. It stays in $MUSTER_RUNTIMES, default
# /var/cache/muster-runtimes, and is fetched once: remove it for newer versions.
set -euo pipefail
export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:$PATH LC_ALL=C
deploy=$(cd "$(dirname "$(readlink -f "$0")")" && pwd)
# shellcheck source=lib/say.sh
. "$deploy/lib/say.sh"
# shellcheck source=lib/mirror.sh
. "$deploy/lib/mirror.sh"

packages=(containerd runc crun haproxy keepalived restic rsync buildah netavark lego docker.io)
programs=("${packages[@]/docker.io/dockerd}" containerd-shim-runc-v2 ctr docker-proxy)

# Downloads the packages with all their dependencies, as if nothing were installed.
download() {
    local all
    apt_elsewhere install --simulate --no-install-recommends "${packages[@]}" >"$work/log" 2>&1 ||
        die "$release lacks ${packages[*]}, or what they need: $(tail -3 "$work/log")"
    mapfile -t all < <(awk '$1 == "Inst" { print $2 }' "$work/log")
    (cd "$work/debs" && apt_elsewhere -qq download "${all[@]}" >"$work/log" 2>&1) ||
        die "cannot download the packages of $release: $(tail -3 "$work/log")"
}

# The programs would find this machine's older libraries, so each is patched with the path of its own.
unpack() {
    local root=$target/root deb loader program file libraries
    for deb in "$work"/debs/*.deb; do dpkg-deb --fsys-tarfile "$deb" | tar -x --keep-directory-symlink -C "$root"; done
    loader=$(find "$root" -name 'ld-linux-*.so.*' -print -quit)
    libraries=$(find "$root" -name 'libc.so.6' -printf '%h\n' -quit)
    for program in "${programs[@]}"; do
        file=$(find "$root/usr/bin" "$root/usr/sbin" "$root/usr/lib/podman" "$root/usr/libexec" -name "$program" -print -quit)
        [ -n "$file" ] || die "the packages of $release have no $program"
        if patchelf --print-interpreter "$file" >/dev/null 2>&1; then
            patchelf --set-interpreter "$loader" --force-rpath --set-rpath "$libraries" "$file"
        fi
        ln -s "$file" "$target/bin/$program"
    done
    # buildah does not look for netavark in the PATH.
    rm "$target/bin/buildah"
    printf '#!/bin/sh\nCONTAINERS_HELPER_BINARY_DIR="%s" exec "%s" "$@"\n' "$target/bin" "$root/usr/bin/buildah" >"$target/bin/buildah"
    # keepalived reads its build options from /etc.
    rm "$target/bin/keepalived"
    cat >"$target/bin/keepalived" <<EOF
#!/bin/sh
exec unshare --mount sh -c 'mount --bind "$root/etc/keepalived" /etc/keepalived && exec "\$@"' sh "$root/usr/sbin/keepalived" "\$@"
EOF
    chmod +x "$target"/bin/{buildah,keepalived}
}

works() {
    local program flag
    for program in "${packages[@]}"; do
        case $program in haproxy) flag=-v ;; restic) flag=version ;; *) flag=--version ;; esac
        "$target/bin/${program/docker.io/dockerd}" "$flag" >"$work/log" 2>&1 || die "$program of $release does not run here: $(tail -3 "$work/log")"
        basename "$work/debs/$program"_*.deb .deb
    done >"$target/versions"
}

if [ $# -ne 1 ] || [[ ! $1 =~ ^[a-z]+$ ]]; then die "usage: runtimes.sh RELEASE, such as trixie or sid"; fi
need_root
release=$1
target=$(realpath -m "${MUSTER_RUNTIMES:-/var/cache/muster-runtimes}")/$release
if [ "$(cat "$target/complete" 2>/dev/null)" != "${programs[*]}" ]; then
    for tool in apt-get dpkg-deb patchelf; do
        command -v "$tool" >/dev/null || die "needs $tool: run host-setup.sh --tests"
    done
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    rm -rf "$target"
    mkdir -p "$target"/{root,bin} "$work/debs"
    configure_apt "$work" "$release" "$(dpkg --print-architecture)"
    download
    unpack
    works
    echo "${programs[*]}" >"$target/complete"
fi
say "$release: $(xargs <"$target/versions")"
printf '%s\n' "$target/bin"
