# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# Runs and counts the Java tests. `mvn verify` runs those without a tag. The others run without Maven, so that several runs
# can share one build. Needs $tree, $results and $sealing_much; sourced after tally.sh and build.sh.

# If more classes than this fail, the load of the other jobs is not the cause.
max_classes_again=3

# All tests that draw faults at random use this seed, also when they run again.
seed=${MUSTER_SEED:-$RANDOM}

# The modules that have tests.
modules() { (cd "$tree" && find . -name target -prune -o -name '.?*' -prune -o -path '*/src/test/java' -print -prune | sed 's#^[.]/##; s#/src/test/java$##' | sort); }

# Builds, checks the format, and runs the tests without a tag. A failed test does not stop the build: it is counted.
build_and_verify() {
    local module name
    for module in $(modules); do rm -rf "$tree/$module/target/surefire-reports"; done
    step "mvn verify"
    build_with verify -Dmaven.test.failure.ignore -Dmuster.seed="$seed" "${write_classpaths[@]}"
    pass
    for module in $(modules); do
        name=verify-${module//\//-}
        step "tests of mvn verify: $module"
        mkdir "$results/$name"
        outcomes "$tree/$module"/target/surefire-reports/TEST-*.xml >"$results/$name/outcomes" || fail "mvn verify ran no test of $module"
        count_or_defer "$name" "$module" '!(kernel|slow|cluster)'
    done
}

# launch NAME MODULE TAGS PATTERN [OPTION…]: runs the tests that match JUnit's tag expression, of the classes whose names match
# after "dev.muster.". Writes $results/NAME/outcomes.
launch() {
    local folder=$results/$1 status=0 compiler=(-XX:TieredStopAtLevel=1)
    if [[ $4 == "$sealing_much" || $4 =~ ^$sealing_much$ ]]; then
        # bin/musterd says why.
        compiler=('-XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.'{GHASH,CounterMode}'::*,0.01')
    fi
    mkdir -p "$folder"
    # A script's background jobs ignore SIGINT, and so would the commands that tests interrupt.
    # The class path is absolute, because tests hand it to programs that start in other directories.
    (cd "$tree/$2" && exec env --default-signal=INT,QUIT timeout --foreground --kill-after 30 40m "$JAVA_HOME/bin/java" -ea \
        -XX:+UseSerialGC "${compiler[@]}" -XX:ReservedCodeCacheSize=240m \
        --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Djdk.http.auth.tunneling.disabledSchemes= \
        -Dmuster.seed="$seed" -cp "$PWD/target/test-classes:$PWD/target/classes:$(cat target/test.classpath)" \
        org.junit.platform.console.ConsoleLauncher execute \
        --scan-classpath target/test-classes --include-tag "$3" --include-classname "dev[.]muster[.]($4)" "${@:5}" \
        --details testfeed --disable-banner --disable-ansi-colors --reports-dir "$folder") >"$folder/output" 2>&1 || status=$?
    outcomes "$folder/TEST-junit-jupiter.xml" >"$folder/outcomes" || status=1
    if [ "$status" -eq 0 ]; then return; fi
    sed -n '/^Failures (/,$p' "$folder/output" | cut -c1-400 >&2
    if ! grep -qE '^(failed|late)' "$folder/outcomes"; then
        tail -40 "$folder/output" >&2
        fail "the tests of $1 ended with status $status"
    fi
}

# outcomes REPORT…: a line for each test in the reports of JUnit or Surefire, with tabs between its outcome, class, name, seconds
# and reason. The outcome is "passed", "skipped", "failed", or "late": a TimeoutException, such as Awaitility's, or a failure
# whose message begins with "time limit:".
outcomes() {
    awk -v OFS='\t' '
        function attribute(key) {
            return match($0, " " key "=\"[^\"]*\"") ? substr($0, RSTART + length(key) + 3, RLENGTH - length(key) - 4) : ""
        }
        /^ *<testcase / { outcome = "passed"; reason = ""; name = attribute("name"); time = attribute("time")
                          class = attribute("classname"); sub(/^dev[.]muster[.]/, "", class); sub(/[$].*/, "", class) }
        /^ *<(failure|error)[ >\/]/ { outcome = "failed"; reason = substr(attribute("message"), 1, 600)
                                      if (reason ~ /^[[]?time limit:/ || attribute("type") ~ /TimeoutException$/) outcome = "late" }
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

# late_classes OUTCOMES: the classes that ran into a time limit and gave no wrong result, each between tabs.
late_classes() {
    awk -F '\t' '$1 == "late" { late[$2] } $1 == "failed" { wrong[$2] }
        END { for (class in late) if (!(class in wrong)) print FS class FS }' "$1"
}

# count_or_defer NAME MODULE TAGS: a late class is left for late_classes_alone to count.
count_or_defer() {
    local outcomes=$results/$1/outcomes late=$results/$1/late-classes class
    late_classes "$outcomes" >"$late"
    count < <(grep -vFf "$late" "$outcomes")
    while read -r class; do printf '%s %s %s %s %s\n' "$1" "$2" "$3" "$class" "$PATH" >>"$results/again"; done <"$late"
}

# junit_if_any NAME MODULE TAGS PATTERN [OPTION…]
junit_if_any() {
    step "tests: $1, seed $seed"
    launch "$@"
    count_or_defer "$@"
}

# junit NAME MODULE TAGS PATTERN: fails if no test matches.
junit() { junit_if_any "$@" --fail-if-no-tests; }

# Elections and heartbeats have time limits, which a machine that is busy with other jobs can miss. So a late class runs
# once more with the machine to itself. That run counts, and the class is listed at the end. A wrong result never runs again.
late_classes_alone() {
    local name module tags class path first
    while read -r -u 3 name module tags class path; do
        first=$(grep -F $'\t'"$class"$'\t' "$results/$name/outcomes")
        if [ "$(wc -l <"$results/again")" -gt "$max_classes_again" ]; then
            count <<<"$first"
            continue
        fi
        step "alone: $class"
        grep ^late <<<"$first" | cut -f 2,3,5 >>"$results/repeated"
        PATH=$path launch "$name-$class" "$module" "$tags" "$class" --fail-if-no-tests
        count <"$results/$name-$class/outcomes"
    done 3<"$results/again"
}

# The sum of each class's tests, without the start of its cluster.
slowest_classes() {
    find "$results" -name outcomes -exec cat {} + |
        awk -F '\t' '{ seconds[$2] += $4 } END { for (class in seconds) printf "%4d %s\n", seconds[class], class }' |
        sort -rn | sed -n 1,10p
}

# Checks which failures may run again.
test_repetition() {
    local report=$results/sample.xml class type message
    step "only time limits are repeated"
    while read -r class type message; do
        printf '<testcase name="t" classname="dev.muster.%s" time="1">\n<failure message="%s" type="%s">\n</testcase>\n' \
            "$class" "$message" "$type"
    done >"$report" <<'END'
Slow AssertionError time limit: a leader
Hung java.util.concurrent.TimeoutException t() timed out
Waiting org.awaitility.core.ConditionTimeoutException Condition was not fulfilled
Wrong AssertionError a write is lost, within the time limit: 7
Both AssertionError time limit: a leader
Both AssertionError a stack trace in the log
END
    if [ "$(late_classes <(outcomes "$report") | sort | xargs)" = "Hung Slow Waiting" ]; then pass; else fail "the choice of classes to repeat"; fi
}
