#!/bin/bash
# Sets everything up, then runs all tests: scripts, unit tests, real clusters, the quickstart.
#   test.sh               prints at the end the time of each job, what was skipped and why, and "N passed, N failed, N skipped"
#   test.sh --all         also all groups, the newest versions of the programs that Muster runs, more checks of the package, the tests with the tag "long",
#                         and those of networks, volumes and shared images again over a VPN
#   test.sh --no-cluster  without the tests that start clusters (counted as skipped)
# Each run draws a seed for the tests that use chance, and one of the groups of tests that take turns. It prints both.
# MUSTER_SEED=N repeats a run. MUSTER_GROUP chooses the group: clients, containers, copies, dashboard, faults, guide, install,
# managers, routes, stacks, storage, upgrade, or all.

set -euo pipefail
export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:$PATH
deploy=$(cd "$(dirname "$(readlink -f "$0")")" && pwd)
tree=$(cd "$deploy/.." && pwd)
# shellcheck disable=SC2034 # used by the sourced scripts
results=$deploy/target/test-results
for part in say jdk cgroups build test/{tally,jobs,junit,unsteady,lint,hosts,package,cached-daemons}; do
    # shellcheck source=/dev/null
    . "$deploy/lib/$part.sh"
done

all='' with_clusters=yes
for argument in "$@"; do
    case $argument in
    --all) all=yes ;;
    --no-cluster) with_clusters='' ;;
    *) die "unknown argument '$argument'; usage: test.sh [--all] [--no-cluster]" ;;
    esac
done

groups=(clients containers copies dashboard faults guide install managers routes stacks storage upgrade)
seed=${MUSTER_SEED:-$RANDOM}
number MUSTER_SEED "$seed"
group=${MUSTER_GROUP:-${groups[10#$seed % ${#groups[@]}]}}
[[ " ${groups[*]} all " == *" $group "* ]] || die "MUSTER_GROUP must be one of: ${groups[*]} all. It is '$group'"
if [ -n "$all" ]; then group=all; fi

# in_group NAME: whether this run takes that group.
in_group() { [[ $group == all || $group == "$1" ]]; }

# The tests of this run, as tag expressions.
chosen='!long'
if [ -n "$all" ]; then chosen='(any()|none())'; fi
for other in "${groups[@]}"; do in_group "$other" || chosen+="&!group.$other"; done
without_cluster="!cluster&$chosen"
on_cluster="cluster&$chosen"

build_images() { "$tree/integration-tests/images/build.sh"; }

of_simulation='manager[.]simulation[.].*'
# Only these get the optimizing compiler. They seal hundreds of MB, at 16 MB/s without it.
sealing_much='manager[.](consensus[.]raft[.](SlowFollower|FullDisk)|assembly[.]FullDiskManagers)Test'
test_manager() {
    junit manager manager/core "$without_cluster" "(?!$of_simulation|$sealing_much).*"
    junit_if_any manager-sealing manager/core "$without_cluster" "$sealing_much"
}
test_worker() { junit worker worker "$without_cluster" '.*'; }
test_overlay() { junit overlay-net overlay-net "$without_cluster" '.*'; }
test_integration() { junit integration-tests integration-tests "$without_cluster" '(?!architecture[.]).*'; }
test_architecture() { junit architecture integration-tests "$without_cluster" 'architecture[.].*'; }

test_other_modules() {
    local module
    for module in $(modules | grep -vxE 'manager/core|worker|overlay-net|integration-tests'); do
        junit "${module//\//-}" "$module" "$without_cluster" '.*'
    done
}

test_simulation() { junit simulation manager/core "$without_cluster" "$of_simulation"; }

# Checks that sim.sh works, with other seeds than those of the tests.
test_sim_script() {
    if "$deploy/sim.sh" --seeds 2 --from 10001 --no-build; then pass; else fail "sim.sh --seeds 2 --from 10001"; fi
}

# with_programs RELEASE COMMAND…: with the programs of another Debian release in place of this machine's.
with_programs() {
    local programs
    if programs=$("$deploy/runtimes.sh" "$1"); then
        MUSTER_PROGRAMS=$programs PATH=$programs:$PATH "${@:2}"
    else
        fail "the programs of $1 could not be fetched, see above"
    fi
}

of_programs='.*[.]ContainerdImagesRealTest|worker[.](route|address|backup|storage|build)[.].*'
test_trixie() { with_programs trixie junit trixie worker kernel "$of_programs|.*[.]CrunRealTest"; }
test_sid() {
    with_programs sid junit sid worker kernel "$of_programs|.*[.]RuncRealTest"
    with_programs sid junit sid-lego manager/core kernel 'manager[.]route[.]certificates[.].*'
}

# clusters NAME PATTERN: there may be none in this run's group.
clusters() { with_cached_daemons junit_if_any "$1" integration-tests "$on_cluster" "$2"; }

# The classes of one job hand their cluster on to each other. The last job has every class that is in no other job.
of_clients='managers[.]UpgradeIT|(images|monitoring|workers)[.].*|clients[.](?!Containers|NodeSettings|BridgeCrash).*'
of_managers='clients[.](Containers|NodeSettings|BridgeCrash)IT|managers[.](?!Upgrade|FullDisk).*|(keys|routes|releases|recovery)[.].*'
of_packages='(guide|dashboard|trust|faults|life|tutorial)[.].*'
of_newest='clients[.](Containers|DockerImages)IT|(routes|migration)[.].*|storage[.](Copies|Storage)IT'
of_vpn='workers[.]NetworksIT|images[.]SharedImagesIT|storage[.](Copies|Storage)IT'
cluster_clients() { clusters clients "$of_clients"; }
cluster_managers() { clusters managers "$of_managers"; }
cluster_guide() { clusters guide 'guide[.].*'; }
cluster_dashboard() { clusters browser 'dashboard[.](?!Console).*'; }
cluster_console() { clusters console 'dashboard[.]Console.*'; }
cluster_trust() { clusters trust 'trust[.].*'; }
cluster_faults() { clusters faults 'faults[.].*'; }
cluster_tutorial() { clusters tutorial 'tutorial[.](?!Upgrade).*'; }
cluster_upgrade() { clusters upgrade 'tutorial[.]Upgrade.*'; }
cluster_life() { with_cached_daemons junit life integration-tests "$on_cluster" 'life[.].*'; }
cluster_newest() { with_programs sid clusters newest "$of_newest"; }
cluster_vpn() { MUSTER_VPN=1280 clusters vpn "$of_vpn"; }
cluster_others() {
    local module
    clusters others "(?!($of_clients|$of_managers|$of_packages)$).*"
    for module in $(modules | grep -vx integration-tests); do
        if grep -rqF '@Tag("cluster")' "$tree/$module/src/test"; then junit "clusters-${module//\//-}" "$module" "$on_cluster" '.*'; fi
    done
}

# In each list the longest job comes first, so that the lanes end together.
linters="test_scripts test_other_languages test_monitoring test_jdk test_unsteady"
units="test_manager test_worker test_other_modules test_integration ${all:+test_sid test_trixie}"
# In this group the quickstart builds again, so no test can run beside it.
if in_group guide; then units+=" test_architecture"; fi
beside_life="test_overlay test_simulation test_sim_script"
on_clusters="cluster_dashboard cluster_console cluster_others cluster_managers ${all:+cluster_newest cluster_vpn} cluster_guide cluster_clients cluster_tutorial"
on_clusters+=" cluster_upgrade test_daemon_cache test_packages cluster_faults cluster_trust"

need_root
say "seed $seed, group $group"
"$deploy/host-setup.sh" "--${all:+all-}tests"
find_jdk
start_tally
side_by_side build_and_lint "$linters ${with_clusters:+build_images test_hosts build_release}"
if grep -q ^build_ "$results/failed"; then
    skip "all tests of the program" "the build failed"
elif [ -n "$with_clusters" ]; then
    # Unit tests have short time limits, so they do not share the processors with many daemons.
    side_by_side "$units" "$units" "$units" "build_daemon_cache build_package $units"
    # A node that misses its heartbeats on a busy machine rightly loses its tasks, which this test would take for a fault.
    side_by_side cluster_life "$beside_life"
    side_by_side "$on_clusters" "$on_clusters" "$on_clusters"
    job repeat_unsteady_classes
    # The quickstart compares the whole machine before and after, so it runs only beside tests that leave no trace there.
    side_by_side test_quickstart test_architecture
else
    units+=" $beside_life test_architecture"
    side_by_side "$units" "$units" "$units"
    job repeat_unsteady_classes
    skip "real clusters, package, quickstart.sh" "--no-cluster was given"
fi
if [ "$group" != all ]; then skip "the tests of the other groups" "this run took the group $group"; fi
if [ -z "$all" ]; then skip "the newest versions of the programs that Muster runs, more checks of the package, and tests with the tag long" "--all was not given"; fi
slowest_classes >"$results/slowest"
say "to repeat this run: MUSTER_SEED=$seed MUSTER_GROUP=$group deploy/test.sh${*:+ $*}"
print_tally
