# shellcheck shell=bash
# guard.sh DIR FREEZER LEASE: freezes a task while its lease has run out. FREEZER is the freezer.state or cgroup.freeze
# of the task's parent cgroup. The guard runs in the namespace of the leases and outlives the daemon. It starts no
# process and writes to no disk, so it also works on an overloaded host. Needs bash 4.4.
#
# A probe is a datagram to a closed port. A witness's kernel refuses it while the witness has the address, and that is
# the answer. Each probe has its own socket, so an answer counts from the time before the socket's first datagram.
#
# DIR/order, from the daemon: NUMBER ENFORCED NEEDED STANDBY MANAGER...   The guard ends when it is deleted.
# DIR/state, for the daemon:  NOW NUMBER UNTIL SILENT...                  Times are 1/100 s of CLOCK_BOOTTIME.
# An upgraded daemon adopts a running guard, so these lines must stay readable in both directions.
dir=$1 freezer=$2
readonly LEASE=$3 PROBE_TIMEOUT=$(($3 / 3)) SILENCE=$(($3 * 2 / 3))
declare -A sockets=() sent=() answered=()
until=0
[[ $freezer == */cgroup.freeze ]] && words=(0 1) || words=(THAWED FROZEN)

read_clock() {
    read -r now _ </proc/uptime || exit 1
    now=$((10#${now/./}))
}

# Takes the answer of a witness if it has come, and asks again.
probe() {
    local socket=${sockets[$1]:-} has_answer=0
    if [ -n "$socket" ]; then
        read -r -t 0 -u "$socket" && has_answer=1 answered[$1]=${sent[$1]}
        if ((has_answer || now - sent[$1] > PROBE_TIMEOUT)); then forget_socket "$1"; fi
    fi
    if [ -z "${sockets[$1]:-}" ]; then
        { exec {socket}<>"/dev/udp/$1/9"; } 2>/dev/null || return
        sockets[$1]=$socket sent[$1]=$now
    fi
    printf x 2>/dev/null 1>&"${sockets[$1]}"
}

forget_socket() {
    local socket=${sockets[$1]}
    exec {socket}>&-
    unset "sockets[$1]"
}

# The lease lasts from the standby witness's last answer, or from the last time since which enough managers have answered.
renew() {
    local witness other count
    for witness in "$standby" "${managers[@]}"; do
        [ -n "${answered[$witness]:-}" ] || continue
        count=0
        for other in "${managers[@]}"; do ((count += ${answered[$other]:--1} >= ${answered[$witness]})); done
        if [ "$witness" = "$standby" ] || ((count >= needed)); then
            ((until = ${answered[$witness]} + LEASE > until ? ${answered[$witness]} + LEASE : until))
        fi
    done
}

# In each round: a freeze may be incomplete under cgroup v1, and the daemon freezes the task while a guard is starting.
enforce() {
    read_clock
    printf %s "${words[enforced && now >= until]}" >"$freezer" || exit 1
}

main() {
    local order silent witness never asked=''
    # Where the kernel shares the processors between sessions, nice(1) alone has no effect.
    { echo -1000 >/proc/self/oom_score_adj; echo -20 >/proc/self/autogroup; } 2>/dev/null
    # A guard that is started again goes on with the lease of the last one.
    { read -r _ _ until _ <"$dir/state"; } 2>/dev/null
    [[ $until =~ ^[0-9]+$ ]] || until=0
    exec {never}<>/dev/udp/127.0.0.1/9 || exit 1
    while [ -e "$dir/order" ]; do
        if read -ra order <"$dir/order"; then
            number=${order[0]} enforced=${order[1]} needed=${order[2]} standby=${order[3]} managers=("${order[@]:4}")
        fi
        read_clock
        declare -A witnesses=()
        for witness in $standby "${managers[@]}"; do witnesses[$witness]=1; done
        for witness in "${!sockets[@]}"; do [ -n "${witnesses[$witness]:-}" ] || forget_socket "$witness"; done
        silent=''
        for witness in "${!witnesses[@]}"; do
            probe "$witness"
            ((now - ${answered[$witness]:--SILENCE} < SILENCE)) || silent+=" $witness"
        done
        [ -z "$standby" ] || renew
        enforce
        # Only when the list's witnesses have had a round to answer. One write in place, so a full /run does no harm.
        [ "$number" != "$asked" ] || printf '%s\n' "$now $number $until$silent" 1<>"$dir/state"
        asked=$number
        read -r -t 0.5 -u "$never"
    done
}

main
