#!/bin/bash
# Runs the scenarios that compare Muster with Docker on a real Docker Swarm, and records the results in their files
# (integration-tests/src/test/resources/differential). `git diff` then shows what a newer Docker does differently.
#   record-swarm.sh SOCKET IMAGE HOSTNAME,HOSTNAME,HOSTNAME [SCENARIO...]
#   SOCKET    the socket of the only manager of a Docker Swarm with these three nodes and no services
#   IMAGE     an image with busybox that each node can pull
#   SCENARIO  a scenario's name without .txt, api/NAME for a conversation with the API, or engine for the containers and
#             Dockerfiles, which need only one node, and buildx (default: all)
set -euo pipefail
deploy=$(cd "$(dirname "$(readlink -f "$0")")" && pwd)
tree=$(dirname "$deploy")
# shellcheck source=lib/say.sh
. "$deploy/lib/say.sh"
# shellcheck source=lib/jdk.sh
. "$deploy/lib/jdk.sh"
# shellcheck source=lib/build.sh
. "$deploy/lib/build.sh"

if [ $# -lt 3 ]; then
    sed -n '2,/^set/s/^# \{0,1\}//p' "$0" >&2
    exit 2
fi
find_jdk
classpath=$tree/integration-tests/target/test.classpath
build_tests
"$JAVA_HOME/bin/java" -cp "$tree/integration-tests/target/test-classes:$(cat "$classpath")" \
    dev.muster.differential.RecordMain "$tree/integration-tests/src/test/resources/differential" "$@"
