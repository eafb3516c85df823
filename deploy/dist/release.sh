#!/bin/bash
# Builds the files of a release in deploy/dist/target: what build.sh makes, for amd64 and arm64, from a new clone of the commit.
#   release.sh [--jdk DIR]
#       --jdk   for the other architecture than this machine's; see build.sh

set -euo pipefail
dist=$(dirname "$(readlink -f "$0")")
for part in say architecture; do
    # shellcheck source=/dev/null
    . "$dist/../lib/$part.sh"
done

[[ $# -eq 0 || ($# -eq 2 && $1 == --jdk) ]] || die "usage: release.sh [--jdk DIR]"
tree=$(git -C "$dist" rev-parse --show-toplevel) || die "a release is built from a clone of the repository"
changes=$(git -C "$tree" status --porcelain)
[ -z "$changes" ] || die "these changes would not be in the release, so commit or remove them first:"$'\n'"$changes"

# Maven copies the permissions of source files into the jars.
umask 022
clone=$(mktemp -d)
trap 'rm -rf "$clone"' EXIT
git -C "$clone" init --quiet
git -C "$clone" pull --quiet --depth 1 "file://$tree" HEAD
"$clone/deploy/dist/build.sh"
"$clone/deploy/dist/build.sh" --arch "$(other_architecture "$(own_architecture)")" "$@"
rm -rf "$dist/target"
mv "$clone/deploy/dist/target" "$dist/"
say "the release is in $dist/target:"
cat "$dist/target/SHA256SUMS"
