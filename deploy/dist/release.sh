#!/bin/bash
# Builds the files of a release in deploy/dist/target: what build.sh makes, for amd64 and arm64, from a commit without changes.
set -euo pipefail
dist=$(dirname "$(readlink -f "$0")")
# shellcheck source=../lib/say.sh
. "$dist/../lib/say.sh"

[ $# -eq 0 ] || die "release.sh takes no arguments"
changes=$(git -C "$dist" status --porcelain) || die "a release is built from a clone of the repository"
[ -z "$changes" ] || die "the packages name their commit, so commit or remove these changes first:"$'\n'"$changes"
rm -rf "$dist/target"
for architecture in amd64 arm64; do "$dist/build.sh" --arch "$architecture"; done
cat "$dist/target/SHA256SUMS"
