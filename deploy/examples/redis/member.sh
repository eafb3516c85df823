#!/bin/sh
# One member: a Redis server and its Sentinel. They share a container, so that the Sentinel outlasts the handover.
set -eu
me=$(hostname)
password=$(cat /run/secrets/redis_password)
export REDISCLI_AUTH="$password"

sentinel() { timeout 5 redis-cli -p 26379 "$@"; }

# The master's host name, according to the Sentinel on a host.
master_at() { sentinel -h "$1" info sentinel | sed -n 's/.*,address=\([^:]*\):.*/\1/p' | grep .; }

# A power cut can leave zeros at the end of the log, with which Redis does not start. The repair drops all that
# follows the first damage, so a copy stays.
repair_log() {
    manifest=appendonlydir/appendonly.aof.manifest
    if [ ! -e $manifest ] || redis-check-aof $manifest >/dev/null; then return; fi
    mkdir -p damaged
    cp appendonlydir/*.incr.aof damaged/
    echo y | redis-check-aof --fix $manifest || true # Redis decides whether it can load the rest
}

start() {
    repair_log

    # Sentinel stores what it learns in its configuration file. Keep that, and write the settings again.
    grep -sE '^sentinel (monitor|myid|known-|[a-z]+-epoch)' sentinel.conf >sentinel.new ||
        echo 'sentinel monitor main redis-1 6379 2' >sentinel.new
    cat >>sentinel.new <<END
requirepass "$password"
sentinel auth-pass main "$password"
sentinel resolve-hostnames yes
sentinel announce-hostnames yes
sentinel announce-ip $me
sentinel down-after-milliseconds main 5000
sentinel failover-timeout main 15000
END
    sync sentinel.new
    mv sentinel.new sentinel.conf
    # If Sentinel ends, so does the task.
    (redis-server sentinel.conf --sentinel || true; kill $$) &

    # A healthy member knows of the failovers that this one has missed.
    until master=$(master_at redis || master_at 127.0.0.1); do sleep 1; done
    exec redis-server - <<END
requirepass "$password"
masterauth "$password"
replica-announce-ip $me
appendonly yes
repl-diskless-sync-delay 0
# A master that is cut off from the others stops accepting writes.
min-replicas-to-write 1
$([ "$master" = "$me" ] || echo "replicaof $master 6379")
END
}

check() {
    redis-cli info replication | grep -E '^(slave.*state=online|master_link_status:up)'
    sentinel sentinel ckquorum main | grep ^OK
}

hand_over() {
    redis-cli role | grep -qx master || return 0
    # Refuse writes, and wait until the replicas have all earlier ones. Pings and messages must end too: a replica that
    # got more of them than the new master would copy all data again. CLIENT PAUSE would block the Sentinels.
    redis-cli <<END
config set min-replicas-to-write 99 repl-ping-replica-period 60
publish hand-over now
acl setuser default -publish
wait 2 5000
END
    # Only once: a second failover would depose the new master, and lose its writes.
    sentinel sentinel failover main | grep OK
    while [ "$(master_at 127.0.0.1)" = "$me" ]; do sleep 0.2; done
}

case $1 in
start) start ;;
check) check ;;
hand-over) hand_over ;;
esac
