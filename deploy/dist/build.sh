#!/bin/bash
# Builds the packages from a clone of the repository. `deploy/host-setup.sh --package` installs what this needs.
#   build.sh [--arch amd64|arm64] [--jdk DIR]
#       --arch  the architecture of the hosts; default: this machine's
#       --jdk   a JDK for that architecture, with a folder jmods, to make the Java runtime from; default: the JDK that
#               builds, or for another architecture Debian 13's, which fetch-jdk.sh downloads
# Results, in deploy/dist/target, where those for the other architecture stay if they have the same version:
#   muster_VERSION_ARCH.deb            for Debian and Ubuntu, with a Java runtime of only the modules that Muster uses
#   muster-docker_VERSION_all.deb      an addition that provides Docker's command name and socket
#   muster-VERSION-linux-ARCH.tar.gz   for other distributions, with the same runtime
#   muster-cli-VERSION.tar.gz          only the command, for any system with Java 25
#   SHA256SUMS                         the checksums of these files
# Each has an SBOM (sbom.cdx.json) and THIRD-PARTY-NOTICES.txt. The same commit, file permissions and JDKs give the same bytes.

set -euo pipefail
dist=$(cd "$(dirname "$(readlink -f "$0")")" && pwd)
deploy=$(dirname "$dist")
for part in say architecture jdk build; do
    # shellcheck source=/dev/null
    . "$deploy/lib/$part.sh"
done
# shellcheck source=runtime.sh
. "$dist/runtime.sh"
# shellcheck source=debian/build.sh
. "$dist/debian/build.sh"

usage() {
    sed -n '2,/^$/s/^# \{0,1\}//p' "$0" >&2
    exit 2
}

java() { "$JAVA_HOME/bin/java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 "$@"; }

# tool CLASS ARGUMENT…: runs a class of the module packaging.
tool() { java -cp "$deploy/packaging/target/classes:$root/lib/cli/*:$root/lib/node/*" "dev.muster.packaging.$1" "${@:2}"; }

# lib/cli has the command's jars, and lib/node the additional jars of the daemon. lib/native has copies of their native
# libraries: Netty would unpack these into /tmp, which a hardened host mounts with noexec.
copy_jars() {
    local jar library native=x86_64 other=aarch_64
    if [ "$architecture" = arm64 ]; then native=aarch_64 other=x86_64; fi
    install -D -m 644 -t "$root/lib/cli" "$deploy"/cli/target/muster-cli-*.jar "$deploy"/cli/target/lib/*.jar
    mkdir "$root/lib/node" "$root/lib/native"
    for jar in "$deploy"/node/target/muster-node-*.jar "$deploy"/node/target/lib/*.jar; do
        if [ -e "$root/lib/cli/${jar##*/}" ] || [[ $jar == *-linux-$other.jar ]]; then continue; fi
        cp "$jar" "$root/lib/node/"
        for library in $(unzip -Z1 "$jar" | grep "_${native}[.]so$"); do unzip -qj "$jar" "$library" -d "$root/lib/native"; done
    done
    chmod 644 "$root"/lib/native/*
}

# add_contents FOLDER: its SBOM and its third-party notices. Fails if a jar is not the one that Maven has resolved.
add_contents() { tool contents.ContentsMain "$1" "${1##*/}" "$(debian_version)" "$deploy/packaging/target/bom.json"; }

build_tree() {
    local training=dev/muster/packaging/training
    mkdir -p "$root/bin"
    step "package: Java runtime"
    build_runtime "$root/runtime"
    step "package: jars"
    copy_jars
    cp "$deploy/bin/muster" "$deploy/bin/musterd" "$root/bin/"
    # The start-up caches are made on the host: their bytes depend on the path and on a training run.
    cp "$deploy"/lib/{say,daemon-cache,startup-cache}.sh "$root/lib/"
    install -D -m 644 -t "$root/lib/training/$training" "$deploy/packaging/target/classes/$training"/*.class
    cp -r "$dist"/{systemd,monitoring,install.sh,needrestart.conf} "$deploy/../README.md" "$deploy/../CHANGELOG.md" "$deploy/../LICENSE" "$root/"
    # The docs go where the README's links point.
    mkdir -p "$root/deploy"
    cp -r "$deploy/docs" "$root/deploy/"
    mkdir "$root/man" "$root/completion"
    tool manual.ManualMain "$root/man"
    add_contents "$root"
    for shell in bash zsh; do java -cp "$root/lib/cli/*" dev.muster.cli.MusterMain completion "$shell" >"$root/completion/muster.$shell"; done
    (cd "$root" && find bin lib runtime -type f | LC_ALL=C sort >files)
    chmod -R u=rwX,go=rX "$root"
}

# archive FOLDER NAME: makes NAME.tar.gz of a folder in $work.
archive() {
    local file=$out/$2.tar.gz
    tar -C "$work" --owner=0 --group=0 --numeric-owner --sort=name --mtime="@$SOURCE_DATE_EPOCH" -cf - "$1" | gzip -n >"$file"
    say "$file ($(du -h "$file" | cut -f1))"
}

build_archives() {
    local cli=$work/muster-cli
    archive muster "muster-$version-linux-$architecture"
    install -D -m 755 -t "$cli/bin" "$root/bin/muster"
    install -D -m 644 -t "$cli/lib/cli" "$root"/lib/cli/*.jar
    install -m 644 "$deploy/lib/java.sh" "$cli/lib/"
    install -m 644 "$root/LICENSE" "$cli/"
    add_contents "$cli"
    archive muster-cli "muster-cli-$version"
}

# Whoever installs from the folder must find one version there.
remove_other_versions() {
    compgen -G "$out/muster_$(debian_version)_*.deb" >/dev/null || rm -f "$out"/muster*.{deb,tar.gz}
}

for command in mvn strip readelf unzip dpkg-deb; do
    command -v "$command" >/dev/null || die "$command is not installed; deploy/host-setup.sh --package installs it"
done
architecture=$(own_architecture) jdk='' strip=strip
while [ $# -gt 0 ]; do
    [ -n "${2:-}" ] || usage
    case $1 in
    --arch) architecture=$2 ;;
    --jdk) jdk=$(realpath -m "$2") ;;
    *) usage ;;
    esac
    shift 2
done
check_architecture "$architecture"
find_jdk
if [ "$architecture" != "$(own_architecture)" ]; then
    strip=$(triplet "$architecture")-strip
    command -v "$strip" >/dev/null || die "$strip is not installed; on Debian: apt-get install binutils-$(triplet "$architecture" | tr _ -)"
    if [ -z "$jdk" ]; then jdk=$("$dist/fetch-jdk.sh" "$architecture"); fi
fi
[ -z "$jdk" ] || [ -f "$jdk/jmods/java.base.jmod" ] ||
    die "there is no $jdk/jmods/java.base.jmod; some makers of JDKs offer these modules as a separate download"

version=$(muster_version)
out=$dist/target
work=$out/$architecture
root=$work/muster
SOURCE_DATE_EPOCH=$(commit_time)
export SOURCE_DATE_EPOCH
# The results must not depend on the caller's locale, time zone or umask.
export LC_ALL=C.UTF-8 TZ=UTC
umask 022
build_muster
rm -rf "$work"
build_tree
remove_other_versions
step "package: archives"
build_archives
step "package: Debian packages"
build_deb
(cd "$out" && sha256sum muster*.{deb,tar.gz} >SHA256SUMS)
rm -rf "$work"
