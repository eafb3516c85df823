#!/bin/bash
# Fuzzes the parsers of external input (HTTP, DNS, the API's JSON, stack files, labels, templates, archives, Dockerfiles, small grammars)
# with mutations of valid inputs. Looks for crashes, endless loops, responses with status 500, and excessive use of memory or time.
#   fuzz.sh [PARSER…] [--inputs N] [--seed S] [--minutes M] [--no-build]
#   PARSER       fuzz only these parsers; an unknown name lists all parsers
#   --inputs N   the number of inputs for each parser, each made from one seed (default: a million)
#   --seed S     the first seed (default: 1); to repeat a failed seed S, use PARSER --inputs 1 --seed S
#   --minutes M  instead, let Jazzer choose inputs by the code that they reach, for so long for each parser (default parsers: the large
#                ones). Its inputs, logs and findings stay in deploy/target/fuzz, and the next run continues from there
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

inputs=1000000 seed=1 minutes='' build=yes parsers=()
while [ $# -gt 0 ]; do
    case $1 in
    --inputs) number --inputs "${2:-}"; inputs=$2; shift ;;
    --seed) number --seed "${2:-}"; seed=$2; shift ;;
    --minutes) number --minutes "${2:-}"; minutes=$2; shift ;;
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

fetch_jazzer() {
    local version artifact
    version=$(sed -n 's|^ *<jazzer.version>\(.*\)</.*|\1|p' "$tree/pom.xml")
    jazzer=$deploy/target/fuzz/jazzer-$version
    for artifact in jazzer jazzer-api; do
        [ -e "$jazzer/$artifact-$version.jar" ] || (cd "$tree" && mvn -B -q -ntp -N dependency:copy \
            -Dartifact="com.code-intelligence:$artifact:$version" -DoutputDirectory="$jazzer" >&2)
    done
}

# guided PARSER
guided() {
    local place=$deploy/target/fuzz/$1 status=0
    mkdir -p "$place/inputs"
    rm -f "$place"/{crash,timeout,oom}-*
    (cd "$place" && "$JAVA_HOME/bin/java" --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED -XX:+UseSerialGC \
        -XX:+EnableDynamicAgentLoading -XX:-OmitStackTraceInFastThrow -Xmx1g -Dparser="$1" \
        -cp "$jazzer/*:$tests/test-classes:$(cat "$tests/test.classpath")" com.code_intelligence.jazzer.Jazzer \
        --target_class=dev.muster.fuzz.GuidedTarget --target_args=inputs --keep_going=20 \
        '--instrumentation_includes=dev.muster.**' '--custom_hook_includes=dev.muster.**' \
        -max_total_time=$((minutes * 60)) -timeout=30 -max_len=8192 inputs >log 2>&1) || status=$?
    if [ "$status" = 0 ] && ! compgen -G "$place/crash-*" >/dev/null; then
        printf '%-14s sound: %s\n' "$1" "$(grep '^Done' "$place/log")"
    else
        printf '%-14s FAULTS, see %s\n' "$1" "$place/log"
        grep -A3 '^== Java Exception' "$place/log" || tail -5 "$place/log"
        return 1
    fi
}

if [ -n "$minutes" ]; then
    [ ${#parsers[@]} -gt 0 ] || parsers=(stack label tar image-archive dockerfile format dns http)
    fetch_jazzer
    result=0
    for parser in "${parsers[@]}"; do guided "$parser" || result=1; done
    exit "$result"
fi
step "$inputs inputs from seed $seed"
# One thread reads inputs; a small heap reveals a parser that leaks memory.
"$JAVA_HOME/bin/java" --sun-misc-unsafe-memory-access=allow -XX:+UseSerialGC -Xmx1g \
    -cp "$tests/test-classes:$(cat "$tests/test.classpath")" \
    dev.muster.fuzz.FuzzMain "$inputs" "$seed" "${parsers[@]}"
