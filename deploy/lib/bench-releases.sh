# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# The benchmark releases, with the clients of bench-routes.sh. Sourced by bench.sh. A task's host name is its version.

releases_field() { on 1 docker service inspect -f "{{.$1}}" bench-web; }

releases_completed() { sleep 1 && [[ $(releases_field UpdateStatus.State) == *completed ]]; }

# releases_try VERSION SETTINGS: returns when the canaries wait for their promotion.
releases_try() { change service update -q --hostname "$1" --canary "$2" bench-web; }

# releases_served VERSION: whether all nodes answer with it, and with no other.
releases_served() {
    local node
    for node in "${routes_nodes[@]}"; do
        [ "$(on outside curl -s -m 20 --cacert "$dir/outside/roots.crt" --connect-to "::$node:" "https://$routes_name/?[1-20]" | sort -u)" = "$1" ] ||
            return 1
    done
}

# releases_end promote|rollback VERSION
releases_end() {
    change service "$1" -q bench-web
    wait_until 60 releases_served "$2" || die "not all clients get $2"
}

releases_changes() {
    local round=0
    until routes_has_enough; do
        round=$((round + 1))
        releases_try "a$round" traffic=20%
        releases_end promote "a$round"
        releases_try "b$round" traffic=20%
        releases_end rollback "a$round"
        releases_try "c$round" tasks=all,traffic=0%,keep=15m
        releases_end promote "c$round"
        releases_end rollback "a$round"
        change service update -d --hostname "d$round" --canary tasks=all,traffic=50%,promote=5s bench-web
        wait_until 120 releases_completed && releases_served "d$round" || die "d$round is not promoted automatically"
    done
    figure releases.changes $((round * 5)) changes "$((round * 3)) promotions and $((round * 2)) rollbacks"
}

# releases_client RATE: starts a client, and adds it to $clients. It appends the tasks' time and the status to the file 'load'.
releases_client() {
    routes_client "${routes_nodes[1]}" --rate "$1/s" -w '%header{x-time} %{http_code}\n' "https://$routes_name/?[1-100]" >>"$dir/outside/load" &
    clients+=($!)
}

# Prints the milliseconds from a broken canary's third error, which decides its trial, to its last one.
releases_broken_canary() {
    local clients=()
    releases_try broken traffic=20%
    : >"$dir/outside/load"
    releases_client 100
    wait_until 120 releases_completed || die "the broken canary stays"
    sleep 3
    routes_stop_clients
    awk '$2 == 500 { last = $1; if (++errors == 3) first = $1 } END { print (last - first) * 1000; exit errors < 3 || $1 - last < 1 }' \
        "$dir/outside/load" || die "the broken canary got fewer than 3 requests, or still gets some"
}

releases_runs() { sleep 1 && [ "$(on 1 docker service ls --format '{{.Replicas}}' -f name=bench-web | cut -d/ -f1)" -ge "$1" ]; }

releases_steps() { on 1 docker events --since 1h --until 0s -f event=autoscale; }

# releases_load CLIENTS: each sends 20 requests a second, until the cluster stops. Unlike curl, h2load keeps its pace on a busy machine.
releases_load() {
    on outside h2load -D 700 -c "$1" -m 50 --rps 20 --connect-to "${routes_nodes[1]}:443" "https://$routes_name/" >/dev/null 2>&1 &
}

# One client is a load for 1.85 tasks, and four for 7.4.
releases_fourfold() {
    local micros steps
    change service update -d --canary '' --replicas 2 bench-web
    change service update -d --autoscale min=1,max=12,requests=10.8 bench-web
    releases_load 1
    sleep 40
    [ -z "$(releases_steps)" ] || die "the service was scaled under its first load"
    releases_load 3
    micros=$(took wait_until 300 releases_runs 7)
    steps=$(releases_steps | wc -l)
    figure releases.fourfold $((micros / 1000000)) s \
        "from 20 to 80 requests/s, until the tasks are within 10% of their aim: 2 to $(releases_field Spec.Mode.Replicated.Replicas) in $steps steps"
    sleep 330
    figure releases.steady $(($(releases_steps | wc -l) - steps)) steps "in the next 330 s of that load"
    releases_steps >&2
}

bench_releases() {
    routes_nodes=("$(address 1)" "$(address 2)" "$(address 3)")
    on 1 docker config create bench-site - >/dev/null <<'END'
server { listen 80; add_header X-Time $msec always; if ($hostname = broken) { return 500; } return 200 "$hostname\n"; }
END
    change service create -q --name bench-web --replicas 3 --log-driver none --label "muster.route=$routes_name,tls=internal" \
        --config source=bench-site,target=/etc/nginx/conf.d/default.conf nginx:alpine
    on 1 muster route root >"$dir/outside/roots.crt"
    routes_await "$routes_name"
    routes_losses releases
    for _ in $(seq "$rounds"); do releases_broken_canary; done |
        percentiles releases.broken-canary ms "from its third answer with 500 to its last; $rounds rounds"
    releases_fourfold
}
