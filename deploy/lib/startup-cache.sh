#!/bin/bash
# Makes the cache that lets the muster command start in half of the time: `startup-cache.sh [MUSTER]`, with the path of a bin/muster.
# It has the classes that startup-classes.sh lists, parsed and checked. The same jars at the same path, with the same Java runtime,
# give the same bytes. Run it after each build; without it the command works too.
set -euo pipefail
here=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
# shellcheck source=say.sh
. "$here/say.sh"
muster=$(readlink -f "${1:-$here/../bin/muster}")
root=${muster%/bin/muster}

if [ -d "$root/lib/cli" ]; then
    jars=$root/lib/cli
else
    jars=$root/cli/target
    "$here/startup-classes.sh" >"$jars/classes.list"
fi
rm -rf "$jars/cache"
mkdir "$jars/cache"
# The paths are relative, because the options are split at spaces.
if ! log=$(cd "$jars" && MUSTER_JAVA_OPTS="-Xshare:dump -XX:SharedClassListFile=classes.list -XX:SharedArchiveFile=cache/muster.jsa" "$muster" 2>&1); then
    tail -20 <<<"$log" >&2
    rm -rf "$jars/cache"
    die "the cache for the muster command could not be made"
fi
say "muster starts from $jars/cache/muster.jsa"
