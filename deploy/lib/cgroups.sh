# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# cgroups of a cluster's hosts, on cgroup v1, v2 and a mix of both. Each host has PREFIX-NAME at the top of every
# hierarchy: its own processes in the leaf `host`, its containers in leaves that musterd makes beside it. Sourced after
# say.sh.

# One mount point per hierarchy.
cgroup_roots() {
    awk '$3 == "cgroup" || $3 == "cgroup2" { print $2 }' /proc/self/mounts | sort -u
}

# cgroup_join GROUP: moves the calling shell into GROUP/host everywhere.
cgroup_join() {
    local root
    for root in $(cgroup_roots); do
        # A v1 cpuset takes no process until it is given processors; the runtime sets up its own.
        if [ -e "$root/cpuset.cpus" ] && [ ! -e "$root/cgroup.controllers" ]; then continue; fi
        mkdir -p "$root/$1/host"
        printf '%s\n' "$BASHPID" >"$root/$1/host/cgroup.procs"
    done
}

# cgroup_delegate ROOT GROUP LEAF: makes GROUP/LEAF in one hierarchy, with all that an init needs to manage it.
cgroup_delegate() {
    local file
    mkdir -p "$1/$2/$3"
    if [ -e "$1/cgroup.controllers" ]; then
        sed -E 's/[^ ]+/+&/g' "$1/$2/cgroup.controllers" >"$1/$2/cgroup.subtree_control"
    elif [ -e "$1/cpuset.cpus" ]; then
        for file in {"$2","$2/$3"}/cpuset.{cpus,mems}; do cat "$1/${file##*/}" >"$1/$file"; done
    fi
}

# cgroup_limit GROUP MIB PERCENT: limits its memory, and its share of one processor.
cgroup_limit() {
    local group=/sys/fs/cgroup/$1
    if [ -e /sys/fs/cgroup/cgroup.controllers ]; then
        printf '%dM\n' "$2" >"$group/memory.max"
        printf '%d 100000\n' $(($3 * 1000)) >"$group/cpu.max"
    else
        printf '%dM\n' "$2" >"/sys/fs/cgroup/memory/$1/memory.limit_in_bytes"
        printf '%d\n' $(($3 * 1000)) >"/sys/fs/cgroup/cpu/$1/cpu.cfs_quota_us"
    fi
}

# cgroup_freeze GROUP yes|no
cgroup_freeze() {
    local root done_in=
    for root in $(cgroup_roots); do
        if [ -e "$root/$1/freezer.state" ]; then
            if [ "$2" = yes ]; then printf FROZEN; else printf THAWED; fi >"$root/$1/freezer.state"
            done_in=$root
            if [ "$2" = yes ]; then
                wait_until 10 grep -q FROZEN "$root/$1/freezer.state" || die "$root/$1 does not freeze"
            fi
            break
        elif [ -e "$root/$1/cgroup.freeze" ] && ! mountpoint -q /sys/fs/cgroup/freezer; then
            if [ "$2" = yes ]; then printf 1; else printf 0; fi >"$root/$1/cgroup.freeze"
            done_in=$root
            break
        fi
    done
    if [ -z "$done_in" ] && [ "$2" = yes ]; then die "no cgroup hierarchy here can freeze $1"; fi
}

# cgroup_kill_tree NAME
cgroup_kill_tree() {
    local root
    for root in $(cgroup_roots); do
        # A process may end meanwhile.
        find "$root/${1:?}" -name cgroup.procs -exec xargs -r -a {} kill -9 \; 2>/dev/null || true
    done
}

# cgroup_thaw_tree NAME: also its paused containers, which under cgroup v1 die only once they are thawed.
cgroup_thaw_tree() {
    local state
    cgroup_freeze "$1" no
    while read -r state; do
        # A group may be removed meanwhile.
        { printf THAWED >"$state"; } 2>/dev/null || true
    done < <(find "/sys/fs/cgroup/freezer/$1" -name freezer.state 2>/dev/null)
}

cgroup_try_remove() {
    local root group left=0
    for root in $(cgroup_roots); do
        for group in "$root"/$1; do
            if [ ! -d "$group" ]; then continue; fi
            find "$group" -depth -type d -exec rmdir {} + 2>/dev/null || true
            if [ -d "$group" ]; then left=1; fi
        done
    done
    return "$left"
}

# cgroup_seconds PATTERN: a line for each such group, with the processor time that it has used.
cgroup_seconds() {
    local group
    for group in /sys/fs/cgroup/{,cpuacct/}$1; do
        if [ -e "$group/cpuacct.usage" ]; then
            awk '{ print $1 / 1e9 }' "$group/cpuacct.usage"
        elif [ -e "$group/cpu.stat" ]; then
            awk '$1 == "usage_usec" { print $2 / 1e6 }' "$group/cpu.stat"
        fi
    done
}

# cgroup_remove PATTERN: processes that were just killed may take a moment to leave. The groups' processor time is added
# to the file $MUSTER_CPU_FILE, if that is set.
cgroup_remove() {
    if [ -n "${MUSTER_CPU_FILE:-}" ]; then cgroup_seconds "$1" >>"$MUSTER_CPU_FILE"; fi
    wait_until 15 cgroup_try_remove "$1" || say "some cgroups $1 could not be removed: still in use"
}
