# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# The benchmark volumes. Sourced by bench.sh. Both nodes have their volumes on xfs.

# The task notes the time a hundred times a second. While /data/busy exists, it also keeps rewriting a file of 50 MB.
# shellcheck disable=SC2016 # expanded in the container
volumes_task='trap exit TERM
while :; do if [ -e /data/busy ]; then dd if=/dev/urandom of=/data/hot bs=1M count=50 conv=notrunc 2>/dev/null; fi; sleep 2; done &
while :; do read -r now _ </proc/uptime; echo "$now" >>/out/ticks; usleep 10000; done'

# volumes_timed CASE NODE COMMAND…: notes the ms that the command takes, and the longest pause of the task meanwhile.
volumes_timed() {
    local case=$1 begin
    shift
    sync
    : >"$dir/out/ticks"
    wait_until 60 test -s "$dir/out/ticks" || die "the task does not run"
    begin=$(date +%s%N)
    on "$@" >&2
    echo $((($(date +%s%N) - begin) / 1000000)) >>"$dir/out/$case"
    wait_until 60 volumes_ticks_after "$(cut -d ' ' -f 1 /proc/uptime)" || die "the task does not run after $case"
    awk 'NR > 1 && $1 - last > pause { pause = $1 - last } { last = $1 } END { printf "%.0f\n", pause * 1000 }' \
        "$dir/out/ticks" >>"$dir/out/$case.pause"
}

volumes_ticks_after() { tail -1 "$dir/out/ticks" | awk -v time="$1" '$1 > time { later = 1 } END { exit !later }'; }

volumes_median() { sort -n "$dir/out/$1" | awk '{ t[NR] = $1 } END { print t[int((NR + 1) / 2)] }'; }

volumes_prepare() {
    local i
    for i in 1 2; do "$deploy/cluster.sh" disk --dir "$dir" "$i" xfs 12G; done
    mkdir "$dir/out"
    on 1 muster node update --availability pause node-2 >&2
    on 1 muster service create -q --name data --user 0 --mount source=data,target=/data \
        --mount "type=bind,source=/run/cluster/out,target=/out" busybox sh -c "$volumes_task" >&2
    on 1 muster node update --availability active node-2 >&2
    step "a volume of $size MB in files of 400 kB"
    on 1 sh -c "cd $dir/node-1/volumes/data/_data && head -c ${size}000000 /dev/urandom | split -a 4 -b 400000"
    volumes_start_sshd
}

# Lets node 2 log in to node 1 as 'source', with keys that are made for this run. The ciphers are OpenSSH's default ones.
volumes_start_sshd() {
    local ssh=$dir/out/ssh address key
    address=$("$deploy/cluster.sh" env --dir "$dir" | sed -n 's/^MUSTER_NODE_1_ADDRESS=//p')
    mkdir -m 700 "$ssh"
    for key in host user; do ssh-keygen -q -t ed25519 -N '' -f "$ssh/$key"; done
    printf '%s %s\n' "$address" "$(cat "$ssh/host.pub")" >"$ssh/known_hosts"
    printf '%s\n' "Host source" "HostName $address" "IdentityFile $ssh/user" "IdentitiesOnly yes" "BatchMode yes" \
        "UserKnownHostsFile $ssh/known_hosts" >"$ssh/config"
    printf '%s\n' "ListenAddress $address" "HostKey $ssh/host" "AuthorizedKeysFile $ssh/user.pub" "StrictModes no" \
        "AuthenticationMethods publickey" "PidFile $ssh/pid" >"$ssh/sshd_config"
    on 1 mkdir -p /run/sshd
    on 1 /usr/sbin/sshd -f "$ssh/sshd_config" </dev/null
}

# volumes_move CASE: there and back. What is set aside is deleted at once, to spare the disks.
volumes_move() {
    local to
    for to in 2 1; do
        volumes_timed "$1" 1 muster volume move data "node-$to"
        wait_until 60 on $((3 - to)) test ! -e "$dir/node-$((3 - to))/volumes/data" || die "the old copy stays"
        on $((3 - to)) sh -c "rm -rf $dir/node-$((3 - to))/volumes/.storage/aside/*"
    done
}

volumes_round() {
    local data=$dir/node-1/volumes/data/_data copy=$dir/node-2/volumes/.plain
    local restic=(env RESTIC_PASSWORD=bench restic -q --cache-dir "$dir/out/cache" -r "$dir/out/plain")
    volumes_timed rsync 2 sh -c "rsync -aHAXS --numeric-ids --inplace -e 'ssh -F $dir/out/ssh/config' source:$data/ $copy && sync -f $copy"
    on 2 rm -r "$copy"
    volumes_move move
    on 1 "${restic[@]}" init
    volumes_timed restic 1 "${restic[@]}" backup "$data"
    mkdir "$dir/out/target-$1"
    on 1 muster backup target "$dir/out/target-$1" >/dev/null
    # Or the state would be sent during the backup.
    on 1 muster swarm backup --to-target >&2
    volumes_timed backup 1 muster volume backup data
    on 1 muster backup target --rm >/dev/null
    rm -rf "$dir/out/plain" "$dir/out/target-$1"
    volumes_timed restart 1 muster service update -q --force data
    on 1 touch "$data/busy"
    volumes_move busy
    on 1 rm "$data/busy"
}

bench_volumes() {
    local round
    [ -x /usr/sbin/sshd ] || die "sshd is not installed; on Debian: apt-get install openssh-server"
    volumes_prepare
    for round in $(seq "$rounds"); do
        step "round $round"
        volumes_round "$round"
    done
    figure volumes.restart.pause "$(volumes_median restart.pause)" ms "stop and start of the task on the same node"
    figure volumes.move.pause "$(volumes_median busy.pause)" ms "$size MB, of which 50 MB are rewritten all the time"
    figure volumes.backup.freeze "$(volumes_median backup.pause)" ms "$((size * 5 / 2)) files, with reflinks"
    figure volumes.move "$(volumes_median move)" ms "the whole command; rsync over ssh and sync take $(volumes_median rsync) ms"
    figure volumes.move.speed "$(quotient "$(volumes_median rsync)" "$(volumes_median move)")" times "of rsync over ssh"
    figure volumes.backup "$(volumes_median backup)" ms "the whole command; plain restic takes $(volumes_median restic) ms"
    figure volumes.backup.speed "$(quotient "$(volumes_median restic)" "$(volumes_median backup)")" times "of plain restic"
    on 1 muster service stop data >&2
    on 1 kill "$(cat "$dir/out/ssh/pid")"
    rm -rf "$dir/out"
}
