#!/bin/bash
# Looks for new faults, with new seeds for the simulations (sim.sh), the managers' random faults (faults.sh) and the life test (life.sh).
#   explore.sh --minutes N   takes about that long, after the build. The last two start real clusters, and need root and 15 minutes
# A seed that fails is added to lib/test/seeds.txt, so that test.sh repeats it: commit it with the fix. The exit code is then 1.

# shellcheck disable=SC2154 # set in the sourced files
set -euo pipefail
export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:$PATH
deploy=$(cd "$(dirname "$(readlink -f "$0")")" && pwd)
results=$deploy/target/explore-results
for part in say jdk build test/{tally,jobs}; do
    # shellcheck source=/dev/null
    . "$deploy/lib/$part.sh"
done

if [ "$*" = --help ]; then show_help; fi
[[ $* =~ ^--minutes\ 0*([2-9]|[1-9][0-9]{1,4})$ ]] || die "usage: explore.sh --minutes N, with N from 2 to 99999"
minutes=${BASH_REMATCH[1]}
seed=$((RANDOM * 32768 + RANDOM))

repeat_command() { printf 'deploy/%s' "${command:-explore.sh --minutes $minutes}"; }

# explore SCRIPT ARGUMENT…
explore() {
    local command=$* output=$results/$job/output found
    if "$deploy/$1" "${@:2}" --no-build 2>&1 | tee "$output"; then
        pass
        return
    fi
    found=$(sed -n 's#^to repeat the failed seed: deploy/##p' "$output")
    if [ -z "$found" ]; then
        fail "$command" "$(tail -40 "$output")"
        return
    fi
    while read -r command; do
        printf '%s\n' "$command" >>"$deploy/lib/test/seeds.txt"
        fail "$command, which is now in deploy/lib/test/seeds.txt"
    done <<<"$found"
}

plan() {
    local simulated=$minutes data failover
    if [ -z "$why_no_cluster" ]; then simulated=$((minutes / 4)); fi
    data=$(((simulated + 2) / 3))
    failover=$((simulated / 4))
    echo "simulation explore sim.sh --minutes $((simulated - data - failover)) --from $seed"
    if [ "$failover" -gt 0 ]; then echo "failover-simulation explore sim.sh --failover --minutes $failover --from $seed"; fi
    echo "data-simulation explore sim.sh --data --minutes $data --from $seed"
    if [ -n "$why_no_cluster" ]; then
        echo "clusters skip_clusters"
        return
    fi
    # Whole rounds of two minutes; four events in a minute, and two minutes for the life's start and end.
    echo "faults explore faults.sh --minutes $((2 * (minutes / 10))) --seed $seed"
    echo "life explore life.sh --events $((2 * minutes - 8)) --seed $seed"
}

skip_clusters() { skip "faults.sh and life.sh" "$why_no_cluster"; }

why_no_cluster=$(why_no_namespaces)
if [ "$minutes" -lt 15 ]; then why_no_cluster="they need --minutes 15 or more"; fi
lock_checkout
rm -rf "$results"
start_run
if [ -z "$why_no_cluster" ]; then "$deploy/host-setup.sh" --tests; fi
find_jdk
build_tests
step "seeds from $seed"
run_jobs 1 < <(plan)
of_all_jobs output | sed -n '/(digest \|^right: /p' | list tried
print_tally
