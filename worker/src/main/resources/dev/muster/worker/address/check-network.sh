# shellcheck shell=bash
# check-network.sh FILES MARKER: one round of pings to the gateway and the peers, which sets this candidate's priority.
# Kernels answer pings and queue the answers, so busy processors change nothing. A host counts once it has answered.
# The daemon writes FILES.targets, renews FILES.session while it has one, and reads FILES.network. keepalived reads
# FILES.penalty and FILES.bonus.
export LC_ALL=C
files=$1 marker=$2 fenced=${1%/*}/fenced
declare -A received=() misses=() penalties=([NONE]=0 [LOSS]=-60 [PEERS]=-70 [GATEWAY]=-80)
fault=NONE score=0 rounds_with_other_holder=0 answering_gateway='' bonus=0 offline=0

# Prints the host, and how many of ten pings it has answered.
probe() {
    [[ $(ping -n -q -c 10 -i 0.2 -W 1 "${@:2}" "$1" 2>/dev/null) =~ ([0-9]+)\ (packets\ )?received ]]
    echo "$1 ${BASH_REMATCH[1]:-0}"
}

# A peer refuses a ping of this size if this host may lead to a fenced task. The mark stays after that peer has failed.
ask_if_fenced() {
    if [[ $(ping -n -c 1 -s 73 -W 1 "$1" 2>/dev/null) == *"From $1 "*"Net Prohibited"* ]]; then : >"$fenced"; fi
}

# Whether this host has the address, and its network, its proxy and its hook work.
is_working_holder() {
    local failures=0
    [ ! -e "$files.result" ] || read -r failures _ <"$files.result"
    ((bonus > 0 && failures < 3)) && [ $found = NONE ] &&
        timeout 2 "$BASH" "${files%/*}/check-proxy.sh" "${files%/*}/proxy-port" 2>/dev/null
}

command -v ping >/dev/null || exit 0
{ read -r family link && read -ra peers && read -r down && read -r known_gateways; } <"$files.targets" || exit 0
if [ -e "$files.network" ]; then
    {
        read -r fault score rounds_with_other_holder answering_gateway
        while read -r host count; do misses[$host]=$count; done
    } <"$files.network"
fi
[[ $(ip "$family" -o route show default) =~ via\ (inet6\ )?([0-9a-f.:]+)\ dev\ (${link:-[^ ]+})\  ]]
gateway=${BASH_REMATCH[2]} link=${BASH_REMATCH[3]}
while read -r host count; do received[$host]=$count; done < <(
    [ -z "$gateway" ] || probe "$gateway" -I "$link" &
    for host in "${peers[@]}"; do probe "$host" & done
    [ -e "$files.session" ] || for host in "${peers[@]}"; do ask_if_fenced "$host" & done
)

# What this round shows. One silent or lossy host says nothing about which end is at fault.
answering=0 lossy=0 reached=0 lost=0 silent=0 newly_silent=0 found=NONE
for count in "${received[@]}"; do ((answering += count > 0, lossy += count > 0 && count < 9)); done
for host in "${peers[@]}"; do
    if [ "${received[$host]:-0}" -gt 0 ]; then
        misses[$host]=0
        ((reached++))
    elif [ -n "${misses[$host]}" ]; then
        count=${misses[$host]}
        misses[$host]=$((count + 1))
        ((silent++, newly_silent += count == 1))
        [[ " $down " == *" $host "* ]] || ((lost++))
    fi
done
if ((lossy >= 2 && 2 * lossy > answering)); then found=LOSS; fi
if ((lost >= 2 && lost > reached)); then found=PEERS; fi
if [ -z "$gateway" ]; then
    [ -z "$answering_gateway" ] || found=GATEWAY
elif [ "${received[$gateway]:-0}" -gt 0 ]; then
    answering_gateway=$gateway
elif [[ " $answering_gateway $known_gateways " == *" $gateway "* ]]; then
    found=GATEWAY
fi

# A settled holder wins against a node that has just taken the address too. It also wins against a former holder that
# was frozen, because it misses one more peer than that one did.
[ ! -e "$files.bonus" ] || read -r bonus <"$files.bonus"
if [ -z "$(ip -4 -o address show dev lo to "$marker")" ]; then
    bonus=0
elif [ $found = NONE ] || [ $found = "$fault" ]; then
    bonus=$((bonus == 0 ? 1 : 2 + silent))
fi
echo "$bonus" >"$files.bonus"

# A holder is the last to get a fault and the first to lose it, so an outage that hits all candidates moves nothing.
if [ $found != NONE ]; then
    ((score < 6 && score++))
    if ((score >= (bonus >= 2 ? 4 : 2))); then fault=$found score=6; fi
elif ((score <= 1)) || [[ $bonus -ge 2 && ($fault == GATEWAY || $fault == PEERS) ]]; then
    fault=NONE score=0
else
    ((score--))
fi

# Without a session, this host cannot learn that its tasks are replaced. So it ranks below those that have one, until it has
# one again. A holder is spared while it works: its daemon may only be restarting. A standby comes back three rounds later
# than a holder, and has stopped its old tasks by then.
[ ! -e "$files.offline" ] || read -r offline <"$files.offline"
if rm "$files.session" 2>/dev/null; then
    offline=$((bonus == 0 && offline >= 3 && offline < 6 ? offline + 1 : 0))
    ((offline > 0)) || rm -f "$fenced"
elif ((offline >= 3)) || [ -e "$fenced" ]; then
    offline=3
elif is_working_holder; then
    offline=0
else
    ((offline++))
fi
echo "$offline" >"$files.offline"
if ((offline >= 3)); then
    penalties=([NONE]=-192 [LOSS]=-253 [PEERS]=-253 [GATEWAY]=-253)
    # It has had a session for longer than the candidate that it knows to be down.
    [ -z "$down" ] || penalties[NONE]=-182
fi
# It gives up if it has no peers either, or is fenced. keepalived holds nothing at -254.
if [[ $found == PEERS && ($offline == 3 || $(<"${files%/*}/connected") != true) ]]; then penalties[PEERS]=-254; fi
if [ -e "$fenced" ]; then
    penalties[$fault]=-254
    # Some clients would otherwise go on using this host. Its rules drop the packets for an address that it does not have.
    for address in $(<"${files%/*}/addresses"); do ip address flush dev lo to "$address"; done
fi
echo "${penalties[$fault]}" >"$files.penalty"

# A peer that is cut off takes the address too, and runs the hook.
if [ $found = NONE ] && ((newly_silent > 0)); then : >"$files.repeat"; fi
if [ -e "$files.other-holder" ]; then
    rm "$files.other-holder"
    ((rounds_with_other_holder++))
else
    rounds_with_other_holder=0
fi
{
    echo "$fault $score $rounds_with_other_holder $answering_gateway"
    for host in "${peers[@]}"; do [ -z "${misses[$host]}" ] || echo "$host ${misses[$host]}"; done
} >"$files.network-new" && mv "$files.network-new" "$files.network"
