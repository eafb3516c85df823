# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# Linters and type checkers. Needs $deploy, $tree and $all; sourced after tally.sh, build.sh and junit.sh.

# The names of the test classes among the paths on standard input.
test_classes() { sed -n 's#.*/src/test/.*/\(.*\)[.]java$#\1#p' | sort -u; }

# Maven's arguments that keep the formatter, and for test sources Error Prone, to the files that differ from the last
# release. None with --all, or without the history.
only_changed_files() {
    local names
    if [ -n "$all" ] || ! git -C "$tree" cat-file -e "$last_release" 2>/dev/null; then return; fi
    names=$(comm -23 <(git -C "$tree" ls-files | test_classes) \
        <({ git -C "$tree" diff --name-only "$last_release" && git -C "$tree" ls-files --others --exclude-standard; } | test_classes))
    printf '%s\n' "-Dspotless.since=$(git -C "$tree" rev-parse "$last_release")" "-Derrorprone.skippedTests=.*/(${names//$'\n'/|})[.]java"
}

# Builds the programs and the tests. The linters for Java run with the compiler.
build_and_lint() {
    local module scope
    step "mvn verify, without running tests"
    # Otherwise Maven would keep the classes of a build without linters.
    for module in $(modules); do rm -rf "$tree/$module/target/maven-status"; done
    mapfile -t scope < <(only_changed_files)
    build_with verify -DskipTests "${scope[@]}" "${write_classpaths[@]}"
    pass
}

scripts() {
    local file
    for file in "$deploy"/*.sh "$deploy"/lib/{.,test}/*.sh "$deploy"/dist/*.sh "$deploy"/dist/debian/* "$deploy"/bin/* "$tree"/.ci/run "$tree"/integration-tests/images/build.sh \
        "$tree"/integration-tests/src/test/resources/{transcripts,manual}/*.sh \
        "$tree"/integration-tests/images/*/rootfs/*.sh "$tree"/integration-tests/images/*/rootfs/usr/local/bin/*; do
        if [ -f "$file" ] && head -1 "$file" | grep -qE 'sh$|shell=(ba)?sh'; then printf '%s\n' "$file"; fi
    done
}

test_scripts() {
    local file
    step "scripts: shellcheck"
    while read -r file; do
        if shellcheck -x -S warning "$file" >&2; then pass; else fail "shellcheck $file"; fi
    done < <(scripts)
}

# Checks the files that Prometheus loads, and that each alert fires when it must, and only then.
test_monitoring() {
    local monitoring=$deploy/dist/monitoring
    step "Prometheus' rules and configuration"
    if promtool check config "$monitoring/prometheus.yml" >&2; then pass; else fail "promtool check config"; fi
    if promtool check rules "$monitoring/muster.rules.yml" >&2; then pass; else fail "promtool check rules"; fi
    if promtool test rules "$tree/integration-tests/src/test/prometheus/muster.rules_test.yml" >&2; then pass; else fail "promtool test rules"; fi
}

# Tests with Docker's clients for other languages.
test_other_languages() {
    local tests=$tree/integration-tests/src/test
    step "Python and JavaScript: format, types and mistakes"
    if black -q --check -l 120 "$tests/python" "$tree/integration-tests/images" "$deploy/lib/site"; then pass; else fail "black"; fi
    if mypy --strict --ignore-missing-imports --cache-dir /dev/null "$tests"/python/*.py >&2; then pass; else fail "mypy"; fi
    if pylint --max-line-length 120 --disable missing-function-docstring "$tests"/python/*.py >&2; then pass; else fail "pylint"; fi
    if npm run --silent --prefix "$tests/javascript" check >&2; then pass; else fail "npm run check"; fi
}
