# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# Runs and counts the Java tests. They run without Maven, so that several runs can share one build.
# Needs $tree, $results, $seed and $only_test; sourced after tally.sh.

# junit MODULE TAGS PATTERN: runs the tests that match JUnit's tag expression, of the classes whose names match after "dev.muster.".
junit() {
    local folder=$results/$job status=0 compiler=(-XX:TieredStopAtLevel=1) classes=$3 filters=()
    # Only these get the optimizing compiler. They seal hundreds of MB, at 16 MB/s without it: see bin/musterd.
    if [[ $job == @(faults|storage).manager-core ]]; then
        compiler=('-XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.'{GHASH,CounterMode}'::*,0.01')
    fi
    if [ -n "$only_test" ]; then classes="(?=(.*[.])?${only_test%#*}([$].*)?$)($3)"; fi
    if [[ $only_test == *#* ]]; then filters=(--include-methodname ".*#${only_test#*#}"); fi
    if [ -z "$only_test$why_no_kernel" ]; then filters=(--fail-if-no-tests); fi
    cd "$tree/$1" || return
    # A script's background jobs ignore SIGINT, and so would the commands that tests interrupt.
    # The class path is absolute, because tests hand it to programs that start in other directories.
    env --default-signal=INT,QUIT timeout --foreground --kill-after 60 90m "$JAVA_HOME/bin/java" -ea \
        -XX:+UseSerialGC "${compiler[@]}" -XX:ReservedCodeCacheSize=240m \
        --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
        -Dmuster.seed="$seed" -cp "$PWD/target/test-classes:$PWD/target/classes:$(cat target/test.classpath)" \
        org.junit.platform.console.ConsoleLauncher execute --scan-classpath target/test-classes \
        --include-tag "$2${why_no_kernel:+&!kernel}" --include-classname "dev[.]muster[.]($classes)" "${filters[@]}" \
        --details testfeed --disable-banner --disable-ansi-colors --reports-dir "$folder" || status=$?
    if [ -e "$folder/TEST-junit-jupiter.xml" ] || [ "$status" -eq 0 ]; then
        "$JAVA_HOME/bin/java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "$tree/integration-tests/target/test-classes" \
            dev.muster.runner.ReportMain "$folder" "$(repeat_command '')"
    fi
    if [ ! -s "$folder/failed" ]; then return "$status"; fi
}

# on_cluster TAGS PATTERN
on_cluster() { with_cached_daemons junit integration-tests "$@"; }

# with_programs RELEASE COMMAND…: with the programs of another Debian release in place of this machine's.
with_programs() {
    local programs
    programs=$("$deploy/runtimes.sh" "$1")
    MUSTER_PROGRAMS=$programs PATH=$programs:$PATH "${@:2}"
}

# over_vpn COMMAND…
over_vpn() { MUSTER_VPN=1280 "$@"; }
