#!/bin/bash
# Sets everything up, then runs all tests: scripts, unit tests, real clusters, the quickstart.
#   test.sh              everything; prints at the end what was skipped and why, and "N passed, N failed, N skipped"
#   test.sh --no-cluster  without the tests that start clusters (counted as skipped)

set -euo pipefail
export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:$PATH
deploy=$(cd "$(dirname "$(readlink -f "$0")")" && pwd)
tree=$(cd "$deploy/.." && pwd)
# shellcheck disable=SC2034 # used by the sourced scripts
results=$deploy/target/test-results
for part in say jdk cgroups build test/{tally,jobs,junit,lint,hosts,package}; do
    # shellcheck source=/dev/null
    . "$deploy/lib/$part.sh"
done

build_and_format() {
    build_tests verify
    pass
}

build_images() { "$tree/integration-tests/images/build.sh"; }

test_manager() { junit manager manager/core '.*Test'; }

test_overlay() { junit overlay-net overlay-net '.*Test'; }

test_other_modules() {
    local module
    for module in proto/api proto/transport stack-spec manager/dashboard deploy/docker-api deploy/cli deploy/node integration-tests; do
        junit "${module##*/}" "$module" '.*Test'
    done
}

# with_runtimes RELEASE TEST: images and containers once more, with the containerd, runc and crun of another Debian release.
with_runtimes() {
    local programs
    if programs=$("$deploy/runtimes.sh" "$1"); then
        PATH=$programs:$PATH junit "$1" worker ".*[.](ContainerdImagesRealTest|$2)"
    else
        skip "containerd, runc and crun of $1" "could not be fetched, see above"
    fi
}

test_worker() {
    junit worker worker '.*Test'
    with_runtimes trixie CrunRealTest
    with_runtimes sid RuncRealTest
}

# The unit tests run the first 200 seeds; this checks that sim.sh works, with other seeds.
test_simulation() {
    if "$deploy/sim.sh" --seeds 10 --from 10001 --no-build; then pass; else fail "sim.sh --seeds 10 --from 10001"; fi
}

# The classes of one job hand their cluster on to each other. The last job has every class that is in no other job.
of_clients='managers[.]UpgradeIT|(monitoring|workers)[.].*IT|clients[.](?!Containers|NodeSettings|Ssh).*IT'
of_managers='clients[.](Containers|NodeSettings)IT|managers[.](?!Upgrade|FullDisk).*IT|(keys|recovery)[.].*IT'
of_guide='guide[.].*IT'
of_dashboard='dashboard[.].*IT'
of_life='life[.].*IT'
cluster_clients() { junit clients integration-tests "$of_clients"; }
cluster_managers() { junit managers integration-tests "$of_managers"; }
cluster_guide() { junit guide integration-tests "$of_guide"; }
cluster_dashboard() { junit browser integration-tests "$of_dashboard"; }
cluster_life() { junit life integration-tests "$of_life"; }
cluster_others() { junit others integration-tests "(?!$of_clients|$of_managers|$of_guide|$of_dashboard|$of_life).*IT"; }

linters="test_scripts test_other_languages test_monitoring test_jdk test_repetition"
units="test_manager test_worker test_overlay test_other_modules test_simulation"
on_clusters="cluster_clients cluster_managers cluster_others cluster_guide cluster_dashboard"

case "${1:-}" in
"") clusters=yes ;;
--no-cluster) clusters='' ;;
*) die "unknown argument '$1'; usage: test.sh [--no-cluster]" ;;
esac
need_root
"$deploy/host-setup.sh" --tests
find_jdk
start_tally
side_by_side build_and_format "$linters ${clusters:+build_images test_hosts}"
if grep -q ^build_ "$results/failed"; then
    skip "all tests of the program" "the build failed"
elif [ -n "$clusters" ]; then
    side_by_side "$on_clusters test_package $units" "$on_clusters test_package $units" "$units"
    # Alone, because a node that misses its heartbeats on a busy machine rightly loses its tasks.
    job cluster_life
    job late_classes_alone
    job test_quickstart
else
    side_by_side "$units" "$units"
    job late_classes_alone
    skip "real clusters, package, quickstart.sh" "--no-cluster was given"
fi
print_tally
