#!/bin/bash
# Tests Muster's Debian package on a real system: a virtual machine with Debian's own kernel, systemd, cgroup v2, AppArmor and
# containerd. Installs it there, makes a swarm, runs a service, upgrades, restarts, reboots, tries each feature while the unit restarts, removes.
# For amd64, a second machine with Debian's Docker then tests the migration from Docker Swarm, under requests to its published ports.
#   vm-test.sh [RELEASE] [--arch amd64|arm64] [--package FILE] [--from FILE] [--jars] [--migration]
#       RELEASE    bookworm or trixie; default: trixie
#       --arch     default: this machine's. arm64 is always emulated, and has a shorter test, without upgrade, restart and reboot
#       --package  the package to test; default: built from this tree
#       --from     the package of an earlier version to upgrade from; default: the same package with a lower version
#       --jars     put the jars of this tree's last build into the package of --package, which is quicker than building one
#       --migration  only the second machine
# Uses KVM only on a physical host. Takes about 45 minutes without it, and far more if the host is busy.
# The machine's disk stays in $MUSTER_VMS, default /var/cache/muster-vms, for the next time.
# With MUSTER_KEEP_CLUSTER=1 the machine keeps running until Ctrl-C, for inspection, also when something has failed.

# shellcheck disable=SC2034 # the sourced scripts use some of these variables
set -euo pipefail
export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:$PATH LC_ALL=C
deploy=$(cd "$(dirname "$(readlink -f "$0")")" && pwd)
for part in say architecture mirror; do
    # shellcheck source=/dev/null
    . "$deploy/lib/$part.sh"
done

usage() {
    sed -n '2,/^$/s/^# \{0,1\}//p' "$0" >&2
    exit 2
}

release=trixie architecture=$(own_architecture) package='' earlier='' jars='' only_migration=''
while [ $# -gt 0 ]; do
    case $1 in
    bookworm | trixie) release=$1 ;;
    --jars) jars=yes ;;
    --migration) only_migration=yes ;;
    --arch)
        architecture=${2:-}
        check_architecture "$architecture"
        shift
        ;;
    --package | --from)
        [ -f "${2:-}" ] || die "$1 needs the file of a package: '${2:-}' is none"
        if [ "$1" = --from ]; then earlier=$(realpath "$2"); else package=$(realpath "$2"); fi
        shift
        ;;
    *) usage ;;
    esac
    shift
done
if [ -n "$jars" ] && { [ -z "$package" ] || [ "$architecture" != "$(own_architecture)" ]; }; then
    die "--jars needs --package, with a package for this machine's architecture"
fi
if [ -n "$only_migration" ] && [ -n "$earlier" ]; then die "--from has no use with --migration: its test has no upgrade"; fi
if [ "$architecture" = arm64 ]; then
    [ -z "$only_migration" ] || die "--migration is for amd64 only"
    [ -z "$earlier" ] || die "--from has no use with arm64: its test has no upgrade"
    proved="installed and removed"
else
    proved="installed, upgraded, restarted, rebooted, used and removed"
fi
need_root
"$deploy/host-setup.sh" --vm

# shellcheck source=lib/vm-image.sh
. "$deploy/lib/vm-image.sh"
machines=${MUSTER_VMS:-/var/cache/muster-vms}/$release-$architecture
work=$(mktemp -d /var/tmp/muster-vm.XXXX)
trap 'rm -rf "$work"' EXIT

build_package() {
    step "package: build"
    "$deploy/dist/build.sh" --arch "$architecture" >"$work/log" 2>&1 || die "cannot build the package: $(tail -5 "$work/log")"
    package=$(realpath "$deploy"/dist/target/muster_*_"$architecture".deb)
}

# A package that dpkg takes for an earlier release.
make_earlier() {
    local version
    version=$(dpkg-deb --field "$package" Version)
    dpkg-deb --raw-extract "$package" "$work/earlier"
    sed -i "s/^Version: .*/Version: $version~earlier/" "$work/earlier/DEBIAN/control"
    earlier=$work/muster_earlier.deb
    dpkg-deb -Zgzip -z1 --root-owner-group --build "$work/earlier" "$earlier" >"$work/log"
    rm -rf "$work/earlier"
}

# The libraries stay those of the package.
replace_jars() {
    local root=$work/replaced/usr/lib/muster jar built
    step "package: the jars of this tree"
    dpkg-deb --raw-extract "$package" "$work/replaced"
    for jar in "$root"/lib/{cli,node}/muster-*.jar; do
        built=$(find "$deploy"/{cli,node}/target -maxdepth 2 -name "${jar##*/}" -print -quit)
        [ -n "$built" ] || die "this tree has not built ${jar##*/}: --jars needs a build, and a package of the same version"
        cp "$built" "$jar"
    done
    package=$work/muster_replaced.deb
    dpkg-deb -Znone --root-owner-group --build "$work/replaced" "$package" >"$work/log"
    rm -rf "$work/replaced"
}

# prove EARLIER [migration]: in a separate network, so that the machine can reach nothing outside. All processes started there end with it.
prove() {
    local cache=$machines${2:+-docker} packages=(${1:+"$1"} "$package") images=${MUSTER_IMAGES:-/var/cache/muster-images}
    choose_contents ${2:+docker}
    make_image
    if [ "$architecture" != "$(own_architecture)" ]; then images=$cache/images; fi
    "$deploy/../integration-tests/images/build.sh" "$images" "$architecture"
    unshare --net --pid --mount-proc --fork --kill-child \
        bash "$deploy/lib/vm-proof.sh" "$SECONDS" "$release" "$architecture" "$cache" "$images" "$(mktemp -d "$work/XXX")" "$package" "$@"
}

if [ -z "$package" ]; then build_package; fi
[ "$(dpkg-deb --field "$package" Architecture)" = "$architecture" ] || die "$package is not for $architecture"
if [ -n "$jars" ]; then replace_jars; fi
if [ -z "$only_migration" ]; then
    if [ -z "$earlier" ] && [ "$architecture" = amd64 ]; then make_earlier; fi
    prove "$earlier"
    step "Muster $(dpkg-deb --field "$package" Version) works on Debian $release for $architecture: $proved"
    rm -rf "$work"/{debs,files}
fi
if [ "$architecture" = amd64 ]; then
    prove '' migration
    step "the migration from the Docker Swarm of Debian $release works"
fi
