#!/bin/bash
# Tests a cluster's life. Three managers and a worker run a few small services while ordinary events follow each other:
# crashes, updates, rollbacks, drains, restarts of daemons, power cuts. After an event, the containers must reach their
# neighbours, ports, data and secrets, and what Muster says must be true. At the end nothing may be left. A database
# under numbered writes is renamed, moved, restored and promoted meanwhile, and meets old, missing and read-only disks.
# It fails over when its host loses power or is isolated, and only then. It may lose only what a command or a failover has said.
#   life.sh [--seed N] [--events N] [--ledger [--no-labels]] [--small] [--no-build]
#   --seed N     default: random. The same seed gives the same events, but not the same timing
#   --events N   default: 50. An event takes about 15 seconds, and one of the database about 30
#   --ledger     only the database and its events, which are quicker to check
#   --no-labels  instead, four databases with no muster. label: on a named volume, an image's VOLUME, a local and a shared
#                bind mount. They meet careless commands and faults, and may lose no acknowledged write
#   --small      each host has 1 GB and half a core. Nothing restarts a daemon that is killed for its memory
#   --no-build   use the classes of the last build
# Prints "right: seed N", or the ends of the daemons' logs, "WRONG: seed N" with the broken promise and the events, and
# exits with 1. With MUSTER_KEEP_CLUSTER=1 the cluster stays.
set -euo pipefail
deploy=$(cd "$(dirname "$(readlink -f "$0")")" && pwd)
for part in say jdk build; do
    # shellcheck source=/dev/null
    . "$deploy/lib/$part.sh"
done

usage() {
    sed -n '2,/^set/s/^# \{0,1\}//p' "$0" >&2
    exit 2
}

seed=$((RANDOM * 32768 + RANDOM)) events=50 build=yes options=()
while [ $# -gt 0 ]; do
    case $1 in
    --seed) number --seed "${2:-}"; seed=$2; shift ;;
    --events) number --events "${2:-}"; events=$2; shift ;;
    --ledger | --no-labels | --small) options+=("$1") ;;
    --no-build) build=no ;;
    *) usage ;;
    esac
    shift
done
need_root
find_jdk
if [ "$build" = yes ]; then
    "$deploy/host-setup.sh" --tests
    build_tests
fi
cd "$deploy/../integration-tests"
[ -f target/test.classpath ] || die "there is no build to take: run it without --no-build"
step "life: $events events from seed $seed"
exec "$JAVA_HOME/bin/java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx512m -cp "target/test-classes:$(cat target/test.classpath)" \
    dev.muster.life.LifeMain "$seed" "$events" "${options[@]}"
