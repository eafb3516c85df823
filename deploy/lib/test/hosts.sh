# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# Tests of cluster.sh and quickstart.sh. They compare the whole machine before and after, so no other cluster may run meanwhile.
# Needs $deploy and $tree; sourced after tally.sh and cgroups.sh.

test_jdk() {
    step "the JDK that scripts find"
    local fake answer
    fake=$(mktemp -d)
    mkdir -p "$fake"/{old,new}/bin
    touch "$fake"/{old,new}/bin/javac
    chmod +x "$fake"/{old,new}/bin/javac
    echo 'JAVA_VERSION="17.0.1"' >"$fake/old/release"
    echo 'JAVA_VERSION="26"' >"$fake/new/release"
    # found JAVA_HOME: prints the JAVA_HOME that find_jdk chooses.
    found() { (JAVA_HOME=$1 && find_jdk && printf '%s' "$JAVA_HOME"); }
    if [ "$(found "$fake/new")" = "$fake/new" ]; then pass; else fail "JAVA_HOME is new enough, and not taken"; fi
    case $(found "$fake/old") in
    /usr/lib/jvm/*) pass ;;
    *) fail "JAVA_HOME is too old, and none under /usr/lib/jvm is taken" ;;
    esac
    # A machine without a JDK and without micromamba, whose distribution has no packages.
    mkdir -p "$fake/lists/partial"
    printf '%s "%s";\n' Dir::Etc::SourceList /dev/null Dir::Etc::SourceParts /dev/null Dir::State::status /dev/null \
        Dir::State::lists "$fake/lists" Dir::Cache "$fake" >"$fake/apt.conf"
    # shellcheck disable=SC2016 # expanded in the namespace
    answer=$(JAVA_HOME=$fake/old MAMBA_EXE=$fake/none APT_CONFIG=$fake/apt.conf MUSTER_QUICKSTART_DIR=$fake/cluster \
        unshare --mount bash -c 'mount -t tmpfs none /usr/lib/jvm && exec "$0"' "$deploy/quickstart.sh" 2>&1 || true)
    case $answer in
    *"needs a JDK 25 or newer"*"tar -xzC /usr/lib/jvm"*"(it is '$fake/old')"*) pass ;;
    *) fail "quickstart.sh does not say how to get a JDK: $answer" ;;
    esac
    rm -rf "$fake"
}

# What a cluster could leave on this machine, in a form that can be compared.
leftovers() {
    local root
    for root in $(cgroup_roots); do find "$root" -maxdepth 1 -name 'muster-*'; done
    ls /run/muster-clusters 2>/dev/null || true
    grep -lzE '/host-init\.sh$|MusterdMain$|containerd-shim' /proc/[0-9]*/cmdline 2>/dev/null || true
    ip -o link show | awk -F '[:@ ]+' '{ print $2 }'
    nft list tables 2>/dev/null || true
    awk '{ print $2 }' /proc/mounts
}

# check_daemon_logs DIR: no daemon of the cluster in DIR has logged an uncaught exception or a stack trace.
check_daemon_logs() {
    local traces
    traces=$(grep -m 10 -B 3 -E '^Exception in thread|^\s+at \S+\(.*\)$' "$1"/node-*/log) || true
    if [ -z "$traces" ]; then pass; else fail "a stack trace in the logs of $1" "$traces"; fi
}

test_hosts() {
    local dir before
    step "cluster.sh: hosts come and go"
    dir=$(mktemp -d /tmp/muster-hosts.XXXX)
    before=$(leftovers)
    check "$deploy/cluster.sh" up --dir "$dir" --bare
    check hosts_behave "$dir"
    check neighbours_live "$dir"
    check refuses_long_directory
    check "$deploy/cluster.sh" down --dir "$dir"
    compare_leftovers "$before" "cluster.sh down"
}

# Partition, power off and on, pause, names, and a pull with credentials, without any musterd.
hosts_behave() {
    local dir=$1
    on() { timeout 30 "$deploy/cluster.sh" exec --dir "$dir" "$@"; }
    control() { timeout 60 "$deploy/cluster.sh" "$1" --dir "$dir" "${@:2}"; }
    local net
    net=$(control env | sed -n 's/^MUSTER_OUTSIDE_ADDRESS=\(.*\)\.1$/\1/p')
    reaches() { on "$1" ping -c 1 -W 2 "$net.$((10 + $2))" >/dev/null; }
    [ "$(on 2 hostname)" = node-2 ] || { say "the hostname is wrong"; return 1; }
    [ "$(on 1 curl -s --max-time 5 http://web.outside.test/)" = "$net.11" ] || { say "the web server sees another address"; return 1; }
    local api=docker://myregistry.com/api:v2.0 trust=$dir/outside/tls/trust
    on 1 skopeo inspect --cert-dir "$trust" --authfile "$dir/client/config.json" "$api" >/dev/null ||
        { say "the registry does not serve its user"; return 1; }
    if on 1 skopeo inspect --cert-dir "$trust" --no-creds "$api" >/dev/null 2>&1; then say "the registry serves everyone"; return 1; fi
    reaches 1 2 || { say "node 1 does not reach node 2"; return 1; }
    control partition 1 2
    if reaches 1 2; then say "a partition that lets packets through"; return 1; fi
    reaches 1 3 || { say "partition 1 2 also cut node 3"; return 1; }
    control heal
    # Checks whether a UDP datagram from node 1 arrives at node 2, using a neighbour entry that node 1 already has.
    # It goes to a port without a listener; node 2 counts such datagrams.
    unheard() { on 2 awk '/^Udp:/ && n++ { print $3 }' /proc/net/snmp; }
    arrives() {
        local before
        before=$(unheard)
        on 1 bash -c "echo word >/dev/udp/$net.12/9999"
        sleep 0.5
        [ "$(unheard)" -gt "$before" ]
    }
    control deafen 1 2
    arrives || { say "a deaf host does not get through itself"; return 1; }
    if reaches 1 2; then say "a deaf host hears"; return 1; fi
    control heal
    control mute 1 2
    if arrives; then say "a mute host gets through"; return 1; fi
    control heal
    control pause 2
    if reaches 1 2; then say "a paused host answers"; return 1; fi
    control resume 2
    reaches 1 2 || { say "node 1 does not reach node 2 after heal and resume"; return 1; }
    control poweroff 3
    if on 3 true 2>/dev/null; then say "a host that is off runs commands"; return 1; fi
    if reaches 1 3; then say "a host that is off answers"; return 1; fi
    "$deploy/cluster.sh" up --dir "$dir" --bare
    reaches 1 3 || { say "node 3 is not back"; return 1; }
}

# A second cluster beside the one in $1: neither sees the other, and stopping one does not stop the other.
neighbours_live() {
    local second address outcome=0
    second=$(mktemp -d /tmp/muster-hosts.XXXX)
    "$deploy/cluster.sh" up --dir "$second" --workers 0 --bare --no-images || return 1
    address=$("$deploy/cluster.sh" env --dir "$second" | sed -n 's/^MUSTER_NODE_1_ADDRESS=//p')
    if ! timeout 30 "$deploy/cluster.sh" exec --dir "$second" 1 ping -c 1 -W 2 "${address%.*}.1" >/dev/null; then
        say "the second cluster's host does not reach its outside"
        outcome=1
    fi
    if timeout 30 "$deploy/cluster.sh" exec --dir "$1" 1 ping -c 1 -W 2 "$address" >/dev/null; then
        say "a host reaches another cluster's"
        outcome=1
    fi
    "$deploy/cluster.sh" down --dir "$second" || outcome=1
    timeout 30 "$deploy/cluster.sh" exec --dir "$1" 2 curl -sf --max-time 5 -o /dev/null http://web.outside.test/ ||
        { say "the first cluster went with the second"; outcome=1; }
    return "$outcome"
}

refuses_long_directory() {
    local long answer
    long=/tmp/$(printf 'x%.0s' {1..100})
    if answer=$("$deploy/cluster.sh" up --dir "$long" --bare 2>&1); then
        "$deploy/cluster.sh" down --dir "$long"
        return 1
    fi
    [[ $answer == *"DIR is too long"* ]] && [ ! -e "$long" ]
}

compare_leftovers() {
    local now
    now=$(leftovers)
    if [ "$1" = "$now" ]; then
        pass
    else
        fail "$2 left something behind" "$(diff <(printf '%s\n' "$1") <(printf '%s\n' "$now"))"
    fi
}

# test_quickstart [again]: also a second time, with a newer build.
test_quickstart() {
    local before
    before=$(leftovers)
    local -x MUSTER_QUICKSTART_DIR=/tmp/muster-quickstart-$$
    trap '"$deploy/quickstart.sh" --down; exit 143' TERM
    check "$deploy/quickstart.sh"
    if [ "${1:-}" = again ]; then
        touch "$tree/pom.xml"
        # Each build writes the dashboard's generated sources anew. They are the same here, so the manager is not compiled again.
        MAVEN_OPTS="${MAVEN_OPTS:-} -DlastModGranularityMs=86400000" check "$deploy/quickstart.sh"
    fi
    check_daemon_logs "$MUSTER_QUICKSTART_DIR"
    check "$deploy/quickstart.sh" --down
    compare_leftovers "$before" "quickstart.sh --down"
    check test ! -e "$MUSTER_QUICKSTART_DIR"
}
