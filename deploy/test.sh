#!/bin/bash
# Installs what the tests need, builds, and runs them. The same source gets the same tests and seeds.
#   test.sh                 the usual run: the tests without a cluster, a short path through each part of Muster on a real
#                           cluster, and the quickstart
#   test.sh --group NAME…   only these groups of tests, or 'all': see CONTRIBUTING.md
#   test.sh --all           the usual run and all groups. Fails if anything that they need is missing
# Options:
#   --continue              keep the results of the same command, which was stopped, and run the remaining jobs
#   --test NAME             only this CLASS, CLASS#METHOD or job
#   --no-cluster            without the tests that start clusters
#   --list                  only print the names of the jobs
# Without root or namespaces, it runs what it can. It ends with what it left out, the failures, and "N passed, N failed, N skipped".
# MUSTER_SEED replaces the seed 1. MUSTER_GROUP adds a group to the run, or all.
# With MUSTER_NEED_ALL=yes, every run fails if something is missing, as --all does.

# shellcheck disable=SC2034,SC2154 # shared with the sourced files
set -euo pipefail
export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:$PATH:/opt/muster-tests/docker-client/bin
deploy=$(cd "$(dirname "$(readlink -f "$0")")" && pwd)
tree=$(dirname "$deploy")
for part in say jdk cgroups build test/{tally,jobs,junit,plan,hosts,package,cached-daemons}; do
    # shellcheck source=/dev/null
    . "$deploy/lib/$part.sh"
done

# choose GROUP
choose() {
    if [ "$1" = all ]; then
        chosen+=("${groups[@]}")
    elif [[ $1 != *' '* && " usual ${groups[*]} " == *" $1 "* ]]; then
        chosen+=("$1")
    else
        die "there is no group '$1'. The groups are: ${groups[*]}"
    fi
}

# repeat_command [TEST]: by default, for the whole job.
repeat_command() {
    if [ "$seed" != 1 ]; then printf 'MUSTER_SEED=%s ' "$seed"; fi
    case $job in
    usual.*) printf 'deploy/test.sh --test %s' "${1-$job}" ;;
    *.*) printf 'deploy/test.sh --group %s --test %s' "${job%%.*}" "${1-$job}" ;;
    *) printf 'deploy/test.sh %s' "$arguments" ;;
    esac
}

# leave_out WHAT REASON: for lack of something that the tests need.
leave_out() { if [ -n "$all${MUSTER_NEED_ALL:-}" ]; then fail "$1: $2"; else skip "$@"; fi; }

without_clusters() { grep -E '^(units|build build|prepare sid) ' <<<"$jobs"; }

# Keeps the job that --test names, or those that may have its class, and what they need.
keep_only_test() {
    local class=${only_test%#*} wanted file files group
    if [[ $jobs == *" $only_test "* && $only_test == *.* ]]; then
        wanted=" $only_test " only_test=''
    else
        files=$(source_files | tr '\0' '\n' | grep "/src/test/java/.*/${class//.//}[.]java$") || die "there is no test class or job '$class'; --list prints the jobs"
        group=$(sed -n 's/^@Tag("group[.]\(.*\)")/\1/p' "$tree/${files%%$'\n'*}")
        [[ -z $group || ${chosen[*]} != usual ]] || die "$class is not in the usual run: add --group $group"
        why_empty="$only_test was skipped, or belongs to another group"
        if grep -q '@Tag("kernel")' "$tree/${files%%$'\n'*}" && [ -n "$why_no_kernel" ]; then
            why_empty="$class has tests with the tag kernel, and $why_no_kernel"
        elif [[ $only_test == *#* ]] && ! grep -q " ${only_test#*#}(" "$tree/${files%%$'\n'*}"; then
            why_empty="$class has no method ${only_test#*#}"
        fi
        wanted=$(for file in ${files//.\//}; do
            if [[ $file == *IT.java ]]; then echo 'IT$'; else echo "^units .* junit ${file%/src/test/*} "; fi
        done)
    fi
    jobs=$(grep -E -e '^(build|prepare) ' -e "$wanted" <<<"$jobs")
    if ! grep -qE '^(clusters|alone|machine) ' <<<"$jobs"; then jobs=$(without_clusters); fi
}

set_up() {
    if [ -n "$why_no_kernel" ]; then omit "any tests with the tag kernel" "$why_no_kernel"; fi
    if [ -n "$left_out" ]; then omit "the tests of $left_out" "$why_no_cluster"; fi
    if [ "$(id -u)" -ne 0 ]; then
        command -v mvn >/dev/null || die "needs Maven, and cannot install it without root"
    elif [ "${chosen[*]}" = usual ]; then
        "$deploy/host-setup.sh" --usual-tests
    elif [[ " ${chosen[*]} " == *" clients "* ]]; then
        MUSTER_NEED_ALL=$all${MUSTER_NEED_ALL:-} "$deploy/host-setup.sh" --all-tests
    else
        "$deploy/host-setup.sh" --tests
    fi
}

# run_stage NAME LANES
run_stage() {
    local lines name command
    lines=$(sed -n "s/^$1 //p" <<<"$jobs" | while read -r name command; do [ -d "$results/$name" ] || echo "$name $command"; done)
    if [ -z "$lines" ]; then return; fi
    step "next: $(cut -d ' ' -f 1 <<<"$lines" | xargs)"
    run_jobs "$2" <<<"$lines"
    while read -r name _; do
        if [[ $name != *.* && -s $results/$name/failed ]]; then
            job=$name omit "all tests" "they need the job $name"
            print_tally
        fi
    done <<<"$lines"
}

arguments=$* all='' continued='' only_test='' only_list='' why_no_cluster='' why_empty='' left_out='' chosen=()
while [ $# -gt 0 ]; do
    case $1 in
    --all) all=yes chosen=(usual "${groups[@]}") ;;
    --group)
        [[ ${2:--} != -* ]] || die "--group needs a name. The groups are: ${groups[*]}"
        while [[ ${2:--} != -* ]]; do choose "$2"; shift; done
        ;;
    --test)
        [[ ${2:-} =~ ^[[:alpha:]][[:alnum:]_.-]*(#[[:alnum:]_]+)?$ ]] || die "--test needs a CLASS, a CLASS#METHOD or a job, not '${2:-}'"
        [ -z "$only_test" ] || die "--test can be given only once"
        only_test=$2
        shift
        ;;
    --continue) continued=yes ;;
    --no-cluster) why_no_cluster="--no-cluster was given" ;;
    --list) only_list=yes ;;
    --help) show_help ;;
    *) die "unknown argument '$1'; see test.sh --help" ;;
    esac
    shift
done
if [ "${#chosen[@]}" -eq 0 ]; then chosen=(usual); fi
if [ -n "${MUSTER_GROUP:-}" ]; then choose "$MUSTER_GROUP"; fi
seed=${MUSTER_SEED:-1}
number MUSTER_SEED "$seed"
seed=$((10#$seed))

# A run keeps its results while shorter ones look into its failures.
results=$deploy/target/test-results${all:+-all}${only_test:+-one}
why_no_kernel=$(why_no_namespaces)
jobs=$(plan "${chosen[@]}")
if [ -n "$only_test" ]; then keep_only_test; fi
if [ -n "$only_list" ]; then
    if [ -n "$why_no_cluster" ]; then without_clusters; else echo "$jobs"; fi | cut -d ' ' -f 2
    exit
fi
[[ -z $all || -z $why_no_kernel ]] || die "--all cannot leave out the tests with the tags kernel and cluster, and $why_no_kernel"
why_no_cluster=${why_no_kernel:-$why_no_cluster}
if [ -n "$why_no_cluster" ]; then
    left_out=$(awk '$1 != "units" && $2 ~ /[.]/ { print $2 }' <<<"$jobs" | xargs)
    jobs=$(without_clusters)
    grep -q '^units ' <<<"$jobs" || die "none of these tests can run: $why_no_cluster"
fi
jobs="setup setup set_up"$'\n'$jobs

lock_checkout
run="$(source_digest) $seed $only_test $why_no_kernel $jobs"
if [ -z "$continued" ]; then
    rm -rf "$results"
elif [ "$(cat "$results/run" 2>/dev/null)" = "$run" ]; then
    # What the tests need may be gone since.
    find "$results" -mindepth 1 -maxdepth 1 ! -name '*.*' -exec rm -rf {} +
    say "keeping the results of: $(of_all_jobs times | awk '{ print $3 }' | xargs)"
else
    die "there is no run to continue with this source and these options: run it without --continue"
fi
start_run
say "the logs are in $results. If you stop this run, add --continue to resume it"
printf '%s\n' "$run" >"$results/run"
run_stage setup 1
find_jdk
for stage in "${stages[@]}"; do run_stage "${stage%:*}" "${stage#*:}"; done
print_tally
[ -n "$(of_all_jobs passed)" ] || die "no test has run${why_empty:+: $why_empty}"
