#!/bin/bash
# Builds the Debian packages of a release from the repository's history, for tests that upgrade from it.
#   released.sh [COMMIT]    default: $MUSTER_RELEASE, or else the last release
# Prints the folder with the packages. It stays in $MUSTER_RELEASES, default /var/cache/muster-releases, and is built once.
# The exit code is 3 if this copy of the source lacks the history, as a shallow clone or an archive does.
set -euo pipefail
deploy=$(cd "$(dirname "$(readlink -f "$0")")/.." && pwd)
tree=$(dirname "$deploy")
# shellcheck source=../lib/say.sh
. "$deploy/lib/say.sh"
# shellcheck source=../lib/build.sh
. "$deploy/lib/build.sh"

no_history() {
    say "${0##*/}: cannot build the release $1: $2"
    exit 3
}

# full_name COMMIT
full_name() {
    local shallow
    [ -e "$tree/.git" ] || no_history "$1" "$tree is not a git clone"
    shallow=$(git -C "$tree" rev-parse --is-shallow-repository) || die "git cannot read $tree"
    if git -C "$tree" rev-parse --quiet --verify --end-of-options "$1^{commit}"; then return; fi
    [ "$shallow" = false ] || no_history "$1" "the clone is shallow; 'git fetch --unshallow' gets its history"
    die "the history has no commit $1"
}

# The release's own script builds it, without the steps that add nothing to the Debian packages: Error Prone, the module
# of the tests, the start-up cache of the source tree, and the archives with their checksums.
build() {
    local source=$work/source
    step "package of the release ${commit:0:8}"
    git clone --quiet --shared --no-checkout "$tree" "$source"
    git -C "$source" checkout --quiet --detach "$commit"
    [ -e "$source/deploy/dist/debian" ] || die "${commit:0:8} has no Debian package"
    sed -i -E '/<arg>(-Xplugin:ErrorProne|[$][{]errorprone[.]plugin)/d
        /<annotationProcessorPaths>/,/<\/annotationProcessorPaths>/d
        /<module>integration-tests</d' "$source/pom.xml"
    sed -i '/^ *build_cache$/d' "$source/deploy/lib/build.sh"
    sed -i -E '/^(build_archives?|step "package: archives?"|.*>SHA256SUMS[)])$/d' "$source/deploy/dist/build.sh"
    env -u SOURCE_DATE_EPOCH "$source/deploy/dist/build.sh" >&2 9>&- || die "the release ${commit:0:8} could not be built, see above"
    mkdir "$work/packages"
    mv "$source"/deploy/dist/target/muster*.deb "$work/packages/"
    # The folder appears in one step, so an interrupted run leaves no half of it.
    mv -T "$work/packages" "$cache/$commit"
}

[ $# -le 1 ] || die "usage: released.sh [COMMIT]"
commit=$(full_name "${1:-${MUSTER_RELEASE:-$last_release}}")
cache=$(realpath -m "${MUSTER_RELEASES:-/var/cache/muster-releases}")
if [ ! -d "$cache/$commit" ]; then
    mkdir -p "$cache" && [ -w "$cache" ] || die "cannot write to $cache: run this as root, or set MUSTER_RELEASES"
    exec 9>"$cache/lock"
    flock 9
    work=$cache/work
    trap 'rm -rf "$work"' EXIT
    rm -rf "$work"
    # Another run may have built it while this one waited.
    if [ ! -d "$cache/$commit" ]; then build; fi
fi
printf '%s\n' "$cache/$commit"
