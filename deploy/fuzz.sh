#!/bin/bash
# Fuzzes the parsers of external input (HTTP, the API's JSON, stack files, templates, small grammars) with mutations of
# valid inputs. Looks for crashes, endless loops, responses with status 500, and excessive use of memory or time.
#   fuzz.sh [PARSER…] [--inputs N] [--seed S] [--no-build]
#   PARSER       fuzz only these parsers; an unknown name lists all parsers
#   --inputs N   the number of inputs for each parser, each made from one seed (default: a million)
#   --seed S     the first seed (default: 1); to repeat a failed seed S, use PARSER --inputs 1 --seed S
#   --no-build   use the classes of the last build
# Prints each fault once, with its seed and a short input that shows it, and one line for each parser; exits with 1 if there is a
# fault. The same seed gives the same input, as long as the examples are the same.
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

inputs=1000000 seed=1 build=yes parsers=()
while [ $# -gt 0 ]; do
    case $1 in
    --inputs) number --inputs "${2:-}"; inputs=$2; shift ;;
    --seed) number --seed "${2:-}"; seed=$2; shift ;;
    --no-build) build=no ;;
    -*) usage ;;
    *) parsers+=("$1") ;;
    esac
    shift
done
find_jdk
tests=$tree/integration-tests/target
if [ "$build" = yes ]; then
    step "build"
    (cd "$tree" && mvn -B -q -ntp test-compile dependency:build-classpath -DskipTests -Dspotless.check.skip \
        -Dmdep.outputFile=target/test.classpath -pl integration-tests -am >&2)
fi
[ -f "$tests/test.classpath" ] || die "there is no build to take: run it without --no-build"
step "$inputs inputs from seed $seed"
# One thread reads inputs; a small heap reveals a parser that leaks memory.
"$JAVA_HOME/bin/java" --sun-misc-unsafe-memory-access=allow -XX:+UseSerialGC -Xmx1g \
    -cp "$tests/test-classes:$(cat "$tests/test.classpath")" \
    dev.muster.fuzz.FuzzMain "$inputs" "$seed" "${parsers[@]}"
