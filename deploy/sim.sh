#!/bin/bash
# Simulates clusters under faults: managers and workers that crash, are cut off or suspended, clocks that jump, networks that
# delay, duplicate and reorder, and users who keep working meanwhile. Then checks that the guarantees held and that the
# healed cluster converges.
#   sim.sh [--data | --failover] (--seeds N | --minutes M) [--from S] [--no-build]
#   --data       simulate a volume instead: moves, backups, restores and standby copies under faults
#   --failover   simulate a service with muster.failover instead: its guard, its witnesses and its failovers
#   --seeds N    the number of clusters, each made from one seed
#   --minutes M  run one seed after the other until the time is over
#   --from S     the first seed (default: 1); to repeat a failed seed S, use --seeds 1 --from S
#   --no-build   use the classes of the last build
# Prints each failed seed with the rule that was broken and what happened last; exits with 1 if there is one.
# The same seed gives the same run, as long as the program is the same.
set -euo pipefail
deploy=$(cd "$(dirname "$(readlink -f "$0")")" && pwd)
tree=$(dirname "$deploy")
# shellcheck source=lib/say.sh
. "$deploy/lib/say.sh"
# shellcheck source=lib/jdk.sh
. "$deploy/lib/jdk.sh"

usage() {
    sed -n '2,/^set/s/^# \{0,1\}//p' "$0" >&2
    exit 2
}

unit='' count='' from=1 build=yes main=simulation.faults.SimulationMain many=300 failover=false
while [ $# -gt 0 ]; do
    case $1 in
    --data) main=storage.DataSimulationMain many=50 ;;
    --failover) failover=true ;;
    --seeds | --minutes)
        number "$1" "${2:-}"
        [ -z "$unit" ] || [ "--$unit" = "$1" ] || die "use either --seeds or --minutes"
        unit=${1#--} count=$2
        shift
        ;;
    --from) number --from "${2:-}"; from=$2; shift ;;
    --no-build) build=no ;;
    *) usage ;;
    esac
    shift
done
[ -n "$unit" ] || usage
[ "$count" -gt 0 ] || die "--$unit must be at least 1"
find_jdk
manager=$tree/manager/core/target
if [ "$build" = yes ]; then
    step "build"
    (cd "$tree" && mvn -B -q -ntp test-compile dependency:build-classpath -DskipTests -DskipLinters \
        -Dmdep.outputFile=target/test.classpath -pl manager/core -am >&2)
fi
[ -f "$manager/test.classpath" ] || die "there is no build to take: run it without --no-build"
step "$count $unit from seed $from"
# The optimizing compiler pays off only after about three minutes.
if [ "$unit" = minutes ]; then many=3; fi
if [ "$count" -ge "$many" ]; then level=4; else level=1; fi
exec "$JAVA_HOME/bin/java" --sun-misc-unsafe-memory-access=allow -XX:+UseSerialGC -Xmn256m -XX:TieredStopAtLevel="$level" \
    -Dmuster.failover="$failover" -cp "$manager/test-classes:$manager/classes:$(cat "$manager/test.classpath")" \
    "dev.muster.manager.$main" "$from" "--$unit" "$count"
