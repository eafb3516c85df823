#!/bin/bash
# Runs the linters and type checkers, and checks the format. As root, it installs them first.
#   lint.sh         checks the format of Java, and runs Error Prone on tests, only for the files that differ from the last release
#   lint.sh --all   for all files, as it also does without the git history
# The linters for Java run with the compiler. test.sh then uses that build.

set -euo pipefail
export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:$PATH:/opt/muster-tests/actionlint/bin
deploy=$(cd "$(dirname "$(readlink -f "$0")")" && pwd)
tree=$(dirname "$deploy")
results=$deploy/target/lint-results
for part in say jdk build test/{tally,jobs}; do
    # shellcheck source=/dev/null
    . "$deploy/lib/$part.sh"
done

case $* in
'' | --all) all=$* ;;
--help) show_help ;;
*) die "unknown argument '$*'; usage: lint.sh [--all]" ;;
esac

repeat_command() { printf 'deploy/lint.sh%s' "${all:+ $all}"; }

# The names of the test classes among the paths on standard input.
test_classes() { sed -n 's#.*/src/test/.*/\(.*\)[.]java$#\1#p' | sort -u; }

# Maven's arguments that keep the formatter, and for test sources Error Prone, to the files that differ from the last release.
# shellcheck disable=SC2154 # set in lib/build.sh
only_changed_files() {
    local names
    if [ -n "$all" ] || ! git -C "$tree" cat-file -e "$last_release" 2>/dev/null; then return; fi
    names=$(comm -23 <(git -C "$tree" ls-files | test_classes) \
        <({ git -C "$tree" diff --name-only "$last_release" && git -C "$tree" ls-files --others --exclude-standard; } | test_classes))
    printf '%s\n' "-Dspotless.since=$(git -C "$tree" rev-parse "$last_release")" "-Derrorprone.skippedTests=.*/(${names//$'\n'/|})[.]java"
}

lint_java() {
    local module scope
    # Otherwise Maven would keep the classes of a build without linters, and those of deleted files.
    for module in $(modules); do rm -rf "$tree/$module"/target/{maven-status,classes,test-classes}; done
    mapfile -t scope < <(only_changed_files)
    build_with_tests verify "${scope[@]}"
    pass
}

# Every file of the source that is a shell script by its name or its first line.
lint_scripts() {
    local file
    cd "$tree"
    while read -r file; do check shellcheck -x -S warning "$file"; done < <({ source_files && printf '.ci/run\0'; } |
        xargs -0 awk '{ if (FILENAME ~ /[.](ba)?sh$/ || /^#!.*[ \/](ba)?sh$/) print FILENAME; nextfile }')
}

lint_workflows() {
    if command -v actionlint >/dev/null; then
        check env -C "$tree" actionlint .github/workflows/{test,release}.yml
    else
        skip "the workflows in .github" "they need actionlint, which micromamba installs"
    fi
}

# Checks the files that Prometheus loads, and that each alert fires when it must, and only then.
lint_monitoring() {
    check promtool check config "$deploy/dist/monitoring/prometheus.yml"
    check promtool check rules "$deploy/dist/monitoring/muster.rules.yml"
    check promtool test rules "$tree/integration-tests/src/test/prometheus/muster.rules_test.yml"
}

lint_python() {
    local tests=$tree/integration-tests/src/test/python
    check black --check -l 120 "$tests" "$tree/integration-tests/images" "$deploy/lib/site" "$deploy/examples"
    check mypy --strict --ignore-missing-imports --cache-dir /dev/null "$tests"/*.py
    check pylint --max-line-length 120 --disable missing-function-docstring "$tests"/*.py
}

lint_javascript() { check npm run --silent --prefix "$tree/integration-tests/src/test/javascript" check; }

lock_checkout
rm -rf "$results"
start_run
if [ "$(id -u)" -eq 0 ]; then "$deploy/host-setup.sh" --lint; fi
find_jdk
run_jobs 2 < <(for name in java scripts python javascript monitoring workflows; do echo "$name lint_$name"; done)
print_tally
