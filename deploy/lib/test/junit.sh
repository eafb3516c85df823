# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# Runs and counts the Java tests. They run without Maven, so that several runs can share one build.
# Needs $tree, $results, $seed, $group and $sealing_much; sourced after tally.sh.

# The modules that have tests.
modules() { (cd "$tree" && find . -name target -prune -o -name '.?*' -prune -o -path '*/src/test/java' -print -prune | sed 's#^[.]/##; s#/src/test/java$##' | sort); }

# launch NAME MODULE TAGS PATTERN [OPTION…]: runs the tests that match JUnit's tag expression, of the classes whose names match
# after "dev.muster.". Writes $results/NAME/outcomes.
launch() {
    local folder=$results/$1 status=0 compiler=(-XX:TieredStopAtLevel=1) limit=40m
    if [ "$group" = all ]; then limit=90m; fi
    if [[ $4 == "$sealing_much" || $4 =~ ^$sealing_much$ ]]; then
        # bin/musterd says why.
        compiler=('-XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.'{GHASH,CounterMode}'::*,0.01')
    fi
    mkdir -p "$folder"
    # A script's background jobs ignore SIGINT, and so would the commands that tests interrupt.
    # The class path is absolute, because tests hand it to programs that start in other directories.
    (cd "$tree/$2" && exec env --default-signal=INT,QUIT timeout --foreground --kill-after 30 "$limit" "$JAVA_HOME/bin/java" -ea \
        -XX:+UseSerialGC "${compiler[@]}" -XX:ReservedCodeCacheSize=240m \
        --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Djdk.http.auth.tunneling.disabledSchemes= \
        -Dmuster.seed="$seed" -cp "$PWD/target/test-classes:$PWD/target/classes:$(cat target/test.classpath)" \
        org.junit.platform.console.ConsoleLauncher execute \
        --scan-classpath target/test-classes --include-tag "$3" --include-classname "dev[.]muster[.]($4)" "${@:5}" \
        --details testfeed --disable-banner --disable-ansi-colors --reports-dir "$folder") >"$folder/output" 2>&1 || status=$?
    outcomes "$folder/TEST-junit-jupiter.xml" >"$folder/outcomes" || status=1
    if [ "$status" -eq 0 ]; then return; fi
    sed -n '/^Failures (/,$p' "$folder/output" | cut -c1-400 >&2
    if ! grep -q ^failed "$folder/outcomes"; then
        tail -40 "$folder/output" >&2
        fail "the tests of $1 ended with status $status"
    fi
}

# outcomes REPORT…: a line for each test in JUnit's reports, with tabs between its outcome, class, name, seconds and
# reason. The outcome is "passed", "skipped" or "failed".
outcomes() {
    awk -v OFS='\t' '
        function attribute(key) {
            return match($0, " " key "=\"[^\"]*\"") ? substr($0, RSTART + length(key) + 3, RLENGTH - length(key) - 4) : ""
        }
        /^ *<testcase / { outcome = "passed"; reason = ""; name = attribute("name"); time = attribute("time")
                          class = attribute("classname"); sub(/^dev[.]muster[.]/, "", class); sub(/[$].*/, "", class) }
        /^ *<(failure|error)[ >\/]/ { outcome = "failed"; reason = substr(attribute("message"), 1, 600) }
        /^ *<skipped/ { outcome = "skipped"; reason = attribute("message")
                        if (reason == "") { reason = $0; gsub(/^.*CDATA\[|\]\]>.*$/, "", reason) } }
        /^ *<\/testcase>|^ *<testcase .*\/>$/ { print outcome, class, name, time, reason }' "$@"
}

# Counts the outcomes on standard input.
count() {
    local outcome class name reason passed=0
    while IFS=$'\t' read -r outcome class name _ reason; do
        case $outcome in
        passed) passed=$((passed + 1)) ;;
        skipped) skip "$class.$name" "$reason" ;;
        *) fail "$class.$name: $reason" ;;
        esac
    done
    pass "$passed"
    say "$passed tests passed"
}

# junit_if_any NAME MODULE TAGS PATTERN [OPTION…]
junit_if_any() {
    step "tests: $1"
    launch "$@"
    count_or_defer "$@"
}

# junit NAME MODULE TAGS PATTERN: fails if no test matches.
junit() { junit_if_any "$@" --fail-if-no-tests; }

# The sum of each class's tests, without the start of its cluster.
slowest_classes() {
    find "$results" -name outcomes -exec cat {} + |
        awk -F '\t' '{ seconds[$2] += $4 } END { for (class in seconds) printf "%4d %s\n", seconds[class], class }' |
        sort -rn | sed -n 1,10p
}
