#!/bin/bash
# Fetches the modules of Debian 13's JDK 25, from which build.sh makes the Java runtime for another architecture. Nothing
# is installed.
#   fetch-jdk.sh ARCHITECTURE    amd64 or arm64
# Prints the folder to pass to `build.sh --jdk`. It stays in $MUSTER_JDKS, default ~/.cache/muster-jdks, and is fetched
# once (300 MB): remove it for a newer version.
set -euo pipefail
deploy=$(cd "$(dirname "$(readlink -f "$0")")/.." && pwd)
for part in say architecture mirror; do
    # shellcheck source=/dev/null
    . "$deploy/lib/$part.sh"
done

fetch() {
    step "package: fetching Debian 13's JDK for $1"
    configure_apt "$work" trixie "$1"
    (cd "$work" && apt_elsewhere -qq download openjdk-25-jdk-headless >log 2>&1) ||
        die "cannot download openjdk-25-jdk-headless for $1: $(tail -3 "$work/log")"
    dpkg-deb --fsys-tarfile "$work"/*.deb | tar -x -C "$work" --strip-components=5 --wildcards './usr/lib/jvm/*/jmods'
    # The folder appears in one step, so an interrupted run leaves no half of it.
    mv "$work/jmods" "$jdk/"
}

[ $# -eq 1 ] || die "usage: fetch-jdk.sh amd64|arm64"
check_architecture "$1"
jdk=$(realpath -m "${MUSTER_JDKS:-$(echo ~)/.cache/muster-jdks}")/$1
mkdir -p "$jdk"
exec 9>"$jdk/lock"
flock 9
if [ ! -d "$jdk/jmods" ]; then
    command -v apt-get >/dev/null || die "needs apt-get; without it, give build.sh a JDK for $1 with --jdk DIR"
    work=$(mktemp -d -p "$jdk")
    trap 'rm -rf "$work"' EXIT
    fetch "$1"
fi
printf '%s\n' "$jdk"
