#!/bin/bash
# Tests managers under real faults. Clients write and read through five managers while the managers are killed, stopped,
# powered off, frozen, suspended and cut off from each other, in one direction or both. After each round of two minutes
# everything is repaired. Then every acknowledged write must exist exactly once and be the same on all managers, and
# every history of writes and reads must have one order that explains it (linearizability).
#   faults.sh --minutes N [--seed S] [--dir DIR] [--no-build]
#   --minutes N   how long to run
#   --seed S      the seed of the first round (default: random); each further round takes the next seed. The same seed
#                 gives the same faults and calls, but not the same timing
#   --dir DIR     use the cluster of five managers there ('cluster.sh up --managers 5 --workers 0 --no-images') instead of starting
#                 one (and stopping it)
#   --no-build    use the classes of the last build
# Sets the managers to take a snapshot every 200 log entries, so that faults coincide with snapshots; the setting stays.
# Prints one result for each round; progress goes to standard error:
#   right: seed S            the round passed
#   WRONG: seed S            after the violation and its history
#   PROVES NOTHING: seed S   after what the round lacked, such as a fault or a snapshot
# In the last two cases it exits with 1 and keeps the daemons' logs.
set -euo pipefail
deploy=$(cd "$(dirname "$(readlink -f "$0")")" && pwd)
tree=$(dirname "$deploy")
# shellcheck source=lib/say.sh
. "$deploy/lib/say.sh"
# shellcheck source=lib/jdk.sh
. "$deploy/lib/jdk.sh"
# shellcheck source=lib/build.sh
. "$deploy/lib/build.sh"
managers=5

usage() {
    sed -n '2,/^set/s/^# \{0,1\}//p' "$0" >&2
    exit 2
}

keep_logs() {
    local kept node
    kept=$(mktemp -d /tmp/muster-faults-logs.XXXX)
    for node in $(seq "$managers"); do cp "$dir/node-$node/log" "$kept/node-$node.log" || true; done
    say "the daemons' logs are in $kept"
}

minutes='' seed=$((RANDOM * 32768 + RANDOM)) dir='' build=yes
while [ $# -gt 0 ]; do
    case $1 in
    --minutes) number --minutes "${2:-}"; minutes=$2; shift ;;
    --seed) number --seed "${2:-}"; seed=$2; shift ;;
    --dir) dir=${2:?--dir needs a directory}; shift ;;
    --no-build) build=no ;;
    *) usage ;;
    esac
    shift
done
[ -n "$minutes" ] || usage
need_root
find_jdk
classpath=$tree/integration-tests/target/test.classpath
if [ "$build" = yes ]; then
    build_tests
fi
[ -f "$classpath" ] || die "there is no build to take: run it without --no-build"
if [ -z "$dir" ]; then
    dir=$(mktemp -d /tmp/muf.XXXX)
    trap '"$deploy/cluster.sh" down --dir "$dir"' EXIT
    "$deploy/cluster.sh" up --dir "$dir" --managers "$managers" --workers 0 --no-images
fi
step "faults: $minutes minutes from seed $seed"
cd "$tree/integration-tests"
if ! "$JAVA_HOME/bin/java" -XX:+UseSerialGC -Xmx512m -cp "target/test-classes:$(cat "$classpath")" \
    dev.muster.faults.FaultsMain "$dir" "$managers" "$minutes" "$seed"; then
    keep_logs
    exit 1
fi
