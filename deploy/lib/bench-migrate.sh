# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# The benchmark migrate. Sourced by bench.sh. Both hosts are in a Docker Swarm too.

migrate_files=100000
migrate_requests=10000

migrate_docker() { "$deploy/cluster.sh" docker --dir "$dir" 1 "$@"; }

# The application is a web server on a host-mode port. It appends the number of each request to a file in its volume, and then
# acknowledges it. It starts and stops in a few milliseconds, so all of a pause is the migration's.
migrate_deploy() {
    mkdir -p "$dir/outside/migrate"
    cat >"$dir/outside/migrate/write" <<'END'
#!/bin/sh
echo "$QUERY_STRING" >>/data/writes && printf 'Content-Type: text/plain\r\n\r\n%s' "$QUERY_STRING"
END
    cat >"$dir/outside/migrate/stack.yml" <<'END'
version: "3.8"
services:
  app:
    image: busybox:1.36
    user: "0"
    command: [httpd, -f, -h, /pages]
    stop_signal: SIGKILL
    ports: [{target: 80, published: 8080, mode: host}]
    configs: [{source: write, target: /pages/cgi-bin/write, mode: 0555}]
    volumes: ["data:/data"]
    deploy: {endpoint_mode: dnsrr, placement: {constraints: [node.hostname==node-2]}}
configs: {write: {file: ./write}}
volumes: {data: {}}
END
    migrate_docker stack deploy -c "$dir/outside/migrate/stack.yml" bench >&2
}

# migrate_client: writes twenty times a second until the file 'enough' exists, and notes the number and the time of each
# acknowledged write. It gives up on a connection after 0.2 s, or else it would measure when TCP repeats its first packet.
migrate_client() {
    # shellcheck disable=SC2016 # expanded outside
    on outside bash -c 'until [ -e "$1/enough" ]; do
        number=${EPOCHREALTIME/[.,]/}
        if [ "$(curl -sf --connect-timeout 0.2 -m 1 "http://$2:8080/cgi-bin/write?$number")" = "$number" ]; then
            echo "$number ${EPOCHREALTIME/[.,]/}" >>"$1/acknowledged"
        fi
        sleep 0.05
    done' client "$dir/outside/migrate" "$migrate_address"
}

migrate_acknowledged() { wc -l <"$dir/outside/migrate/acknowledged"; }

migrate_has_more_than() { [ "$(migrate_acknowledged)" -gt "$1" ]; }

migrate_await_writes() { wait_until 120 migrate_has_more_than $(($(migrate_acknowledged) + 3)) || die "the application takes no writes"; }

# migrate_timed run|back: prints the longest time without an acknowledged write, in ms.
migrate_timed() {
    local first
    migrate_await_writes
    first=$(migrate_acknowledged)
    on 1 muster migrate "$1" --yes >&2
    migrate_await_writes
    tail -n "+$first" "$dir/outside/migrate/acknowledged" |
        awk 'NR > 1 && $2 - last > pause { pause = $2 - last } { last = $2 } END { printf "%.0f\n", pause / 1000 }'
}

# migrate_rounds CASE CONTEXT: there and back.
migrate_rounds() {
    local way
    for _ in $(seq "$rounds"); do
        for way in run back; do migrate_timed "$way" >>"$dir/outside/migrate/$1.$way"; done
    done
    for way in run back; do percentiles "migrate.pause.$1.$way" ms "$2; goal: 3000" <"$dir/outside/migrate/$1.$way"; done
}

migrate_tasks() { on 1 docker service ps -q bench_app | sort; }

migrate_with_pause() {
    local client tasks acknowledged=$dir/outside/migrate/acknowledged
    migrate_deploy
    : >"$acknowledged"
    migrate_client &
    client=$!
    migrate_rounds small "a volume with one file"
    step "a volume of $size MB in $migrate_files files"
    (cd "$dir/hosts/node-2/docker/data/volumes/bench_data/_data" &&
        head -c "${size}000000" /dev/urandom | split -a 5 -b $((size * 1000000 / migrate_files)) && sync -f .)
    migrate_rounds large "$size MB in $migrate_files files"
    migrate_timed run >/dev/null

    tasks=$(migrate_tasks)
    on 1 muster stack deploy --detach=false -c "$dir/outside/migrate/stack.yml" bench >&2
    migrate_await_writes
    figure migrate.restarted "$(comm -13 <(echo "$tasks") <(migrate_tasks) | wc -l)" tasks "by a deploy of the same stack file; goal: 0"
    touch "$dir/outside/migrate/enough"
    wait "$client"
    figure migrate.lost-writes "$(cut -d ' ' -f 1 "$acknowledged" | grep -cvxFf "$dir/node-2/volumes/bench_data/_data/writes")" writes \
        "of $(migrate_acknowledged) acknowledged ones, in $((rounds * 4 + 1)) moves; goal: 0"
    on 1 muster migrate finish --yes >&2
}

migrate_mesh_answers() { sleep 0.5 && on outside curl -sf -m 2 -o /dev/null "http://$migrate_address:8090/"; }

migrate_has_enough() { sleep 1 && [ "$(wc -l <"$dir/outside/migrate/requests")" -ge "$migrate_requests" ]; }

migrate_without_pause() {
    local client way requests=$dir/outside/migrate/requests
    if [ ! -e /proc/net/ip_vs ]; then
        figure migrate.lost-requests - requests "not measured: Docker's mesh needs IPVS, which this kernel lacks. Use 'vm-test.sh --migration'"
        return
    fi
    migrate_docker service create -q --name web --replicas 2 --publish 8090:80 nginx:alpine >&2
    wait_until 60 migrate_mesh_answers || die "Docker's mesh does not answer"
    # shellcheck disable=SC2016 # expanded outside
    on outside sh -c 'until [ -e "$0" ]; do curl "$@"; done; true' "$requests.enough" -s -m 20 --rate 100/s -H 'Connection: close' \
        -o /dev/null -w '%{exitcode} %{http_code}\n' "http://$migrate_address:8090/?[1-100]" >"$requests" &
    client=$!
    for way in run back run; do on 1 muster migrate "$way" --yes >&2; done
    wait_until 600 migrate_has_enough || die "fewer than $migrate_requests requests were made"
    touch "$requests.enough"
    wait "$client"
    figure migrate.lost-requests "$(grep -cvx '0 200' "$requests")" requests "of $(wc -l <"$requests"), in 3 moves without a pause; goal: 0"
}

bench_migrate() {
    migrate_address=$("$deploy/cluster.sh" env --dir "$dir" | sed -n 's/^MUSTER_NODE_2_ADDRESS=//p')
    migrate_with_pause
    migrate_without_pause
}
