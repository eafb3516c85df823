# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# Says which jobs the usual run and each group have, in lines of STAGE NAME COMMAND… A test's job is named GROUP.PART.
# Needs $tree; sourced after build.sh.

# The longer ones come first, so that the lanes end together.
groups=(failover storage data recipes partial dashboard guide managers containers routes stacks install migration clients faults copies upgrade networks raft newest vpn life overload package)

# The stages in their order, each with its number of lanes:
#   build, prepare   make what the tests need
#   units            tests without a cluster
#   clusters
#   alone            a node that misses its heartbeats on a busy machine rightly loses its tasks, which these would take for a fault
#   machine          these compare the whole machine before and after, and one builds again
# shellcheck disable=SC2034 # used by the caller
stages=(build:2 prepare:2 units:3 clusters:3 alone:1 machine:1)

unit_classes='(?!.*IT([$].*)?$).*'

plan_usual() {
    local module tags
    tags=$(printf '&!group.%s' "${groups[@]}")
    for module in worker manager/core overlay-net $(modules); do
        echo "units usual.${module//\//-} junit $module ${tags#&} $unit_classes"
    done
    echo "clusters usual.smoke junit integration-tests ${tags#&} .*IT"
    echo "clusters usual.jdk test_jdk"
    echo "machine usual.quickstart test_quickstart"
}

# plan_tagged GROUP: a job for each module that has tests with the group's tag. Tests on clusters have one for each package,
# whose classes hand their cluster on to each other.
plan_tagged() {
    local module file package stage=clusters
    if [[ $1 == @(life|overload|recipes) ]]; then stage=alone; fi
    for module in $(modules); do
        while read -r file; do
            if [[ $file == *IT.java ]]; then
                package=$(basename "${file%/*}")
                echo "prepare daemon-cache build_daemon_cache"
                echo "$stage $1.$package on_cluster group.$1 ${package}[.].*IT"
            else
                echo "units $1.${module//\//-} junit $module group.$1 $unit_classes"
            fi
        done < <(grep -rlF "@Tag(\"group.$1\")" "$tree/$module/src/test/java" | sort)
    done
}

plan_newest() {
    local programs='.*[.]ContainerdImagesRealTest|worker[.](route|address|backup|storage|build)[.].*' classes
    echo "prepare sid with_programs sid true"
    echo "prepare daemon-cache build_daemon_cache"
    echo "units newest.trixie with_programs trixie junit worker kernel $programs|.*[.]CrunRealTest"
    echo "units newest.sid with_programs sid junit worker kernel $programs|.*[.]RuncRealTest"
    echo "units newest.lego with_programs sid junit manager/core kernel manager[.]route[.]certificates[.].*"
    for classes in 'migration[.].*' 'storage[.](Copies|Storage)' 'routes[.].*' 'clients[.](Containers|DockerImages)' 'differential[.]EngineDifferential'; do
        echo "clusters newest.${classes%%[*} with_programs sid on_cluster cluster ${classes}IT"
    done
}

plan_vpn() {
    local classes
    echo "prepare daemon-cache build_daemon_cache"
    for classes in 'storage[.](Copies|Storage)' 'images[.]SharedImages' 'workers[.]Networks'; do
        echo "clusters vpn.${classes%%[*} over_vpn on_cluster cluster ${classes}IT"
    done
}

# plan_seeds GROUP STAGE SCRIPT: the seeds with which explore.sh has found a fault.
plan_seeds() {
    grep -n "^$3 " "$tree/deploy/lib/test/seeds.txt" | sed "s/:/ repeat_seed /; s/^/$2 $1.seed-/" || true
}

repeat_seed() { check "$tree/deploy/$1" "${@:2}" --no-build; }

# plan_group GROUP
plan_group() {
    plan_tagged "$1"
    case $1 in
    usual)
        plan_usual
        plan_seeds usual units sim.sh
        ;;
    faults) plan_seeds faults clusters faults.sh ;;
    life) plan_seeds life alone life.sh ;;
    newest | vpn) "plan_$1" ;;
    recipes) echo "prepare recipe-images build_recipe_images" ;;
    guide)
        echo "machine guide.hosts test_hosts"
        echo "machine guide.quickstart test_quickstart again"
        ;;
    install)
        echo "prepare package build_package"
        echo "clusters install.packages test_packages"
        ;;
    upgrade)
        echo "prepare release build_release"
        echo "prepare package build_package"
        echo "clusters upgrade.cache test_daemon_cache"
        ;;
    package)
        echo "prepare package build_package"
        echo "machine package.quickstart with_package test_quickstart"
        echo "alone package.life with_package junit integration-tests cluster life[.](Life|SmallHosts)IT"
        echo "alone package.second-build test_second_build"
        ;;
    esac
}

build_images() { "$tree/integration-tests/images/build.sh"; }

build_recipe_images() { "$tree/integration-tests/recipe-images/build.sh"; }

# plan GROUP…: each job once.
plan() {
    local group
    {
        echo "build build build_tests"
        echo "build images build_images"
        for group in "$@"; do plan_group "$group"; done
    } | awk '!seen[$0]++'
}
