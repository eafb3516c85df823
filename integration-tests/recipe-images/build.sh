#!/bin/bash
# Builds the images that the recipes in deploy/examples need in addition to the demo images. Nothing is pulled from a
# registry: the base image is made from Debian 12's packages, and the Dockerfiles here stand in for official images.
#   build.sh [OUTDIR]    default: the folder 'recipes' in $MUSTER_IMAGES, else in /var/cache/muster-images
# Makes OUTDIR/oci and OUTDIR/names, as ../images/build.sh does. Builds again only when an input has changed.
set -euo pipefail
export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:$PATH LC_ALL=C
here=$(cd "$(dirname "$(readlink -f "$0")")" && pwd)
examples=$here/../../deploy/examples
for part in say mirror; do
    # shellcheck source=/dev/null
    . "$here/../../deploy/lib/$part.sh"
done
out=$(realpath -m "${1:-${MUSTER_IMAGES:-/var/cache/muster-images}/recipes}")
work=$out/work

# With a storage of its own, so that the machine's images stay as they are.
builder() { buildah --root "$work/storage" --runroot "$work/run" "$@"; }

# Each host of a test unpacks the images, so dpkg leaves out documentation and PostgreSQL's just-in-time compiler.
base_image() {
    local container
    printf 'path-exclude=%s\n' /usr/share/{doc,man,locale}/'*' '*/libLLVM*' '*/libz3*' '*/llvmjit*' '*/bitcode/*' >"$work/dpkg.cfg"
    printf 'path-include=/usr/share/man/man[0-9]\n' >>"$work/dpkg.cfg"
    echo 'Dir::Cache { pkgcache ""; srcpkgcache ""; }; APT::Keep-Downloaded-Packages "false";' >"$work/apt.conf"
    # shellcheck disable=SC2016,SC2154 # the shell of mmdebstrap expands $1, and mirror.sh names the keys
    mmdebstrap --mode=root --variant=minbase --keyring="$debian_keys" --dpkgopt="$work/dpkg.cfg" \
        --customize-hook="upload $work/apt.conf /etc/apt/apt.conf" \
        --customize-hook='echo exit 101 | install /dev/stdin "$1/usr/sbin/policy-rc.d"' \
        bookworm "$work/debian.tar" "deb $(mirror) bookworm main"
    container=$(builder from scratch)
    builder add "$container" "$work/debian.tar" /
    builder config --env PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin "$container"
    builder commit --rm "$container" docker.io/library/debian:12-slim
}

# image NAME DOCKERFILE
image() {
    builder build --pull-never --isolation chroot --file "$2" --tag "$1" "${2%/*}"
    builder push --digestfile "$work/digest" "$1" "oci:$work/oci:$1"
    printf '%s oci %s\n' "$1" "$(cat "$work/digest")" >>"$work/names"
}

build() {
    base_image
    image quay.io/coreos/etcd:v3.5.21 "$here/etcd.Dockerfile"
    image docker.io/library/haproxy:3.2-alpine "$here/haproxy.Dockerfile"
    image docker.io/library/patroni:15 "$examples/patroni/Dockerfile"
    image docker.io/library/notes:1 "$examples/web/Dockerfile"
}

mkdir -p "$out"
exec 9>"$out/.lock"
flock 9
inputs=$(cat "$here"/* "$examples"/*/Dockerfile "$examples/web/app.py" | sha256sum)
if [ "$(cat "$out/inputs" 2>/dev/null || true)" != "$inputs" ]; then
    need_root
    hash mmdebstrap buildah || die "needs mmdebstrap and buildah: 'deploy/host-setup.sh --tests' installs them"
    rm -rf --one-file-system "$work" "$out"/{inputs,oci,names}
    mkdir "$work"
    step "images of the recipes: building, with the log in $out/build.log"
    trap 'die "cannot build the images of the recipes: $(tail -5 "$out/build.log")"' EXIT
    (build) >"$out/build.log" 2>&1
    trap - EXIT
    mv "$work"/{oci,names} "$out/"
    rm -rf --one-file-system "$work"
    printf '%s\n' "$inputs" >"$out/inputs"
    step "images of the recipes: built, $(du -sh "$out/oci" | cut -f1) in $out/oci"
fi
