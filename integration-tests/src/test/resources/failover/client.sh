# shellcheck shell=bash
# Keeps two connections to the database: one by its name, and one through the published port of this host.

inserts() {
    echo 'create table if not exists writes (id uuid);'
    while echo "insert into writes values (gen_random_uuid()) returning rtrim(pg_read_file('/etc/hostname'), chr(10)), id;"; do sleep 0.5; done
}

# write CLIENT ADDRESS
write() {
    while :; do
        inserts | psql -qAt -F ' ' "$2 user=postgres connect_timeout=2 keepalives_idle=5 keepalives_interval=1 tcp_user_timeout=20000" |
            while read -r task id; do echo "$EPOCHREALTIME $task $1 $id" >>/out/db; done
        sleep 0.5
    done
}

write "$NODE/name" host=db &
write "$NODE/port" "host=$(ip route | awk '$1 == "default" { print $3 }') port=$PORT"
