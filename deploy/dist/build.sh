#!/bin/bash
# Builds the packages from a clone of the repository. Needs a JDK 25, and Debian's packages maven and binutils. Results:
#   deploy/dist/target/muster_VERSION_amd64.deb   for Debian: apt install ./muster_*.deb
#   deploy/dist/target/muster-docker_VERSION_amd64.deb   an addition that provides Docker's command name and socket
#   deploy/dist/target/muster-VERSION.tar.gz      for others: tar -C /opt -xzf muster-VERSION.tar.gz && /opt/muster/install.sh
# The muster package and the archive have their own Java runtime, with only the modules that Muster uses. The same
# commit and the same JDK give the same bytes.
set -euo pipefail
dist=$(cd "$(dirname "$(readlink -f "$0")")" && pwd)
deploy=$(dirname "$dist")
for part in say jdk build; do
    # shellcheck source=/dev/null
    . "$deploy/lib/$part.sh"
done
# shellcheck source=runtime.sh
. "$dist/runtime.sh"
# shellcheck source=debian/build.sh
. "$dist/debian/build.sh"

version=$(muster_version)
out=$dist/target
root=$out/muster

# The build runs the package's own Java runtime.
java() { "$root/runtime/bin/java" -XX:+UseSerialGC "$@"; }

# lib/cli has the command's jars; lib/node has the additional jars of the daemon, lib/native their native libraries.
copy_jars() {
    local jar common=()
    mkdir -p "$root/lib/cli" "$root/lib/node"
    pack() { java -cp "$deploy/cli/target/classes:$deploy/cli/target/lib/*" dev.muster.cli.training.PackMain "$@"; }
    pack "$root/lib/cli" _x86_64 "$deploy"/cli/target/muster-cli-*.jar "$deploy"/cli/target/lib/*.jar
    for jar in "$deploy"/node/target/muster-node-*.jar "$deploy"/node/target/lib/*.jar; do
        [ -e "$root/lib/cli/${jar##*/}" ] || common+=("$jar")
    done
    pack "$root/lib/node" _x86_64 "${common[@]}"
    strip --strip-unneeded "$root"/lib/native/*.so
}

# Gives every file the time of the commit. Caches are made afterwards, because they depend on the jars' times.
set_times() { find "$root" -exec touch -h -d "@$SOURCE_DATE_EPOCH" {} +; }

build_tree() {
    rm -rf "$root"
    mkdir -p "$root/bin"
    step "package: Java runtime"
    build_runtime "$root/runtime"
    step "package: jars"
    copy_jars
    cp "$deploy/bin/muster" "$deploy/bin/musterd" "$root/bin/"
    cp "$deploy/lib/say.sh" "$root/lib/"
    cp -r "$dist/systemd" "$dist/monitoring" "$dist/install.sh" "$deploy/../README.md" "$deploy/../CHANGELOG.md" "$deploy/../LICENSE" "$root/"
    # The docs go where the README's links point.
    mkdir -p "$root/deploy"
    cp -r "$deploy/docs" "$root/deploy/"
    mkdir "$root/man" "$root/completion"
    java -cp "$root/lib/cli/*:$root/lib/node/*" dev.muster.cli.manual.ManualMain "$root/man" dev.muster.node.host.DaemonOptions
    for shell in bash zsh; do "$root/bin/muster" completion "$shell" >"$root/completion/muster.$shell"; done
    chmod -R u=rwX,go=rX "$root"
    set_times
    step "package: start-up caches"
    "$deploy/lib/startup-cache.sh" "$root/bin/muster" 2>/dev/null
    (cd "$root" && find bin lib runtime -type f | LC_ALL=C sort >files)
    set_times
}

build_archive() {
    local archive=$out/muster-$version.tar.gz
    tar -C "$out" --owner=0 --group=0 --numeric-owner --sort=name -cf - muster | gzip -n >"$archive"
    say "$archive ($(du -h "$archive" | cut -f1))"
}

for command in mvn strip dpkg-deb; do
    command -v "$command" >/dev/null || die "$command is not installed; on Debian: apt-get install maven binutils dpkg"
done
find_jdk
SOURCE_DATE_EPOCH=$(commit_time)
export SOURCE_DATE_EPOCH
# The content of the JVM's caches depends on the locale and the time zone.
export LC_ALL=C.UTF-8 TZ=UTC
umask 022
build_muster
build_tree
step "package: archive"
build_archive
step "package: Debian package"
build_deb
