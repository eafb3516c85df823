# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# The benchmark routes. Sourced by bench.sh.

routes_name=bench.routes.test
traefik=/opt/muster-tests/traefik/bin/traefik

# routes_await NAMES [ADDRESS]: returns when all nodes, or that one, answer over valid HTTPS. NAMES may have a range in curl's syntax.
routes_await() {
    # shellcheck disable=SC2016 # expanded outside
    on outside timeout 180 sh -c 'roots=$1 names=$2; shift 2
        for node; do
            until curl -sf --fail-early -m 10 --cacert "$roots" --connect-to "::$node:" "https://$names/"; do sleep 0.1; done
        done' await "$dir/outside/roots.crt" "$1" "${2:-${routes_nodes[@]}}" >/dev/null || die "not all nodes serve $1"
}

# routes_add LABEL [,OPTION]: gives the service the name LABEL.routes.test. A new option causes a reload.
routes_add() {
    on 1 docker service update -d --label-add "muster.route.$1=$1.routes.test${2:-}" bench-web >/dev/null
    routes_await "$1.routes.test"
}

routes_orders() { grep -c 'Added order' "$dir/outside/pebble.log"; }

# The serial numbers of the certificates that the nodes serve, each once.
routes_serials() {
    local node
    for node in "${routes_nodes[@]}"; do
        on outside openssl s_client -connect "$node:443" -servername "$routes_name" </dev/null 2>/dev/null | openssl x509 -noout -serial
    done | sort -u
}

routes_renewed() { sleep 1 && ! routes_serials | grep -xF "$1" >/dev/null; }

routes_await_renewal() { wait_until 180 routes_renewed "$(routes_serials)" || die "the certificate was not renewed on all nodes"; }

# routes_memory WHEN
routes_memory() {
    figure "routes.rss.$1.manager" "$(resident 1 | sed -n 's/^MusterdMain //p')" MiB musterd
    figure "routes.rss.$1.worker" "$(resident 2 | sed -n 's/^MusterdMain //p')" MiB musterd
    figure "routes.rss.$1.haproxy" "$(on 2 ps -e -o comm,rss | awk '$1 == "haproxy" { sum += $2 } END { printf "%.0f", sum / 1024 }')" MiB \
        "all its processes on one node"
}

routes_new_names() {
    local i before
    before=$(routes_orders)
    for i in 1 2 3 4 5; do
        sleep 1 # a node reloads at most once a second
        took routes_add "new-$i" ",timeout=4${i}s"
    done | awk '{ print $1 / 1000 }' | percentiles routes.new-name ms "5 names, from 'docker service update' to valid HTTPS on 3 nodes"
    figure routes.orders $(($(routes_orders) - before)) orders "for these 5 names"
}

# routes_client NODE CURL-ARGUMENT...: prints the exit code, status and seconds of each request until the file 'enough' exists.
routes_client() {
    # shellcheck disable=SC2016 # expanded outside
    on outside sh -c 'until [ -e "$0" ]; do curl "$@"; done; true' "$dir/enough" -sS -m 20 --cacert "$dir/outside/roots.crt" \
        --connect-to "::$1:" -o /dev/null -w '%{exitcode} %{http_code} %{time_total}\n' "${@:2}"
}

routes_has_enough() { [ "$(cat "$dir"/outside/answers.* | wc -l)" -ge 100000 ]; }

routes_changes() {
    local i
    change service update -q --force --update-order stop-first bench-web
    change service update -q --force --update-order start-first bench-web
    change node update --availability drain node-3
    wait_until 120 nothing_runs_on node-3 || die "node-3 is not drained"
    change node update --availability active node-3
    step "five reloads, a restart of a worker's daemon, two renewals, and the manager is killed"
    for i in 1 2 3 4 5; do routes_add "reload-$i" ",timeout=5${i}s"; done
    # Each outage follows a renewal, or the short certificate could expire while a node cannot get the next one.
    routes_await_renewal
    host_does stop 2
    host_does start 2
    routes_await_renewal
    host_does kill 1
    host_does start 1
    served 1 || die "node-1 is not back"
}

routes_stop_clients() {
    touch "$dir/enough"
    wait "${clients[@]}"
    rm "$dir/enough"
}

# routes_losses BENCHMARK: counts the requests that fail during BENCHMARK_changes.
routes_losses() {
    local node clients=() url="https://$routes_name/" answers=$dir/outside/answers
    for node in "${routes_nodes[@]}"; do
        routes_client "$node" --rate 250/s --http2 "$url?[1-1000]" >"$answers.$node.h2" &
        clients+=($!)
        routes_client "$node" --rate 250/s --http1.1 "$url?[1-1000]" >"$answers.$node.kept" &
        clients+=($!)
        routes_client "$node" --rate 20/s --http1.1 -H 'Connection: close' "$url?[1-50]" >"$answers.$node.new" &
        clients+=($!)
    done
    "$1_changes"
    wait_until 300 routes_has_enough || die "the clients do not get to 100,000 requests"
    routes_stop_clients
    awk -v name="$1" '$1 != 0 || $2 != 200 { failed++ } $3 > longest { longest = $3 }
        END { printf "%s.failed\t%d\trequests\tof %d\n%s.longest\t%d\tms\t\n", name, failed, NR, name, longest * 1000 }' "$answers".*
}

# Starts the other proxies on node 2, in front of the same tasks, and adds their ports to $proxies.
routes_other_proxies() {
    local out=$dir/outside tasks task
    mapfile -t tasks < <(docker_api /tasks | jq -r '.[] | select(.DesiredState == "running") | .NetworksAttachments[0].Addresses[0] | split("/")[0]')
    cat "$out"/tls/registry.{crt,key} >"$out/tls/by-hand.pem"
    cat >"$out/by-hand.cfg" <<EOF
global
    maxconn 1000
defaults
    mode http
    option forwardfor
    timeout connect 5s
    timeout client 60s
    timeout server 60s
frontend https
    bind :8443 ssl crt $out/tls/by-hand.pem alpn h2,http/1.1
    use_backend web if { req.hdr(host) -i $routes_name }
backend web
    balance roundrobin
$(for task in "${tasks[@]}"; do printf '    server %s %s:80\n' "$task" "$task"; done)
EOF
    routes_start_proxy by-hand 8443 haproxy -f "$out/by-hand.cfg"
    if [ ! -x "$traefik" ]; then
        say "without Traefik: 'deploy/host-setup.sh --all-tests' installs it"
        return
    fi
    cat >"$out/traefik.yml" <<EOF
tls: {stores: {default: {defaultCertificate: {certFile: $out/tls/registry.crt, keyFile: $out/tls/registry.key}}}}
http:
  routers: {web: {rule: 'Host("$routes_name")', service: web, tls: {}}}
  services: {web: {loadBalancer: {servers: [$(printf '{url: "http://%s"}, ' "${tasks[@]}")]}}}
EOF
    routes_start_proxy traefik 9443 "$traefik" --global.checkNewVersion=false --entryPoints.https.address=:9443 \
        --providers.file.filename="$out/traefik.yml"
}

# routes_start_proxy NAME PORT COMMAND...: in the cgroup of the node, as its own proxy is, so all get the same share of the processors.
routes_start_proxy() {
    (
        cgroup_join "$("$deploy/cluster.sh" env --dir "$dir" | sed -n 's/^MUSTER_NODE_2_CGROUP=//p')"
        # shellcheck disable=SC2016 # expanded on the host
        on 2 sh -c 'setsid "$@" >>"$0.log" 2>&1 & echo $! >>"$0.pid"' "$dir/outside/proxies" "${@:3}"
    )
    wait_until 30 on outside curl -skf -m 5 -o /dev/null --connect-to "::${routes_nodes[1]}:$2" "https://$routes_name/" ||
        die "$1 does not answer: $(tail -3 "$dir/outside/proxies.log")"
    proxies+=("$1:$2")
}

# routes_rate PORT: requests per second.
routes_rate() {
    on outside timeout 60 h2load -n "$requests" "${load[@]}" --connect-to "${routes_nodes[1]}:$1" "https://$routes_name/" |
        awk -v n="$requests" '/^finished in/ { rate = $4 } /^status codes:/ && $3 == n { all = 1 } END { printf "%d\n", rate; exit !all }' ||
        die "requests to port $1 have failed"
}

routes_throughput() {
    local proxies=(muster:443) proxy rates=$dir/outside/rates turns=$((rounds * 3)) protocol=HTTP/2 load=(-c 16 -m 4) requests=10000
    # With HAProxy before 3.0, Muster offers no HTTP/2. All proxies then get the same load without it.
    if [[ $(on 2 haproxy -v) == *'version 2.'* ]]; then protocol=HTTP/1.1 load=(--h1 -c 64); fi
    routes_other_proxies
    for _ in $(seq "$turns"); do
        for proxy in "${proxies[@]}"; do routes_rate "${proxy#*:}" >>"$rates.${proxy%:*}"; done
        proxies=("${proxies[@]:1}" "${proxies[0]}")
    done
    on 2 xargs kill <"$dir/outside/proxies.pid"
    for proxy in "${proxies[@]%:*}"; do
        figure "routes.rate.$proxy" "$(middle "$rates.$proxy")" requests/s "$protocol with TLS, median of $turns rounds"
        figure "routes.ratio.$proxy" "$(paste "$rates.$proxy" "$rates.by-hand" | awk '{ printf "%.2f\n", $1 / $2 }' | middle -)" ratio \
            "to HAProxy configured by hand, median of the rounds' ratios"
    done
    routes_sample_cost
}

# routes_copy_proxy NAME PORT SCRIPT: starts a copy of node 2's proxy, whose configuration this sed script changes.
routes_copy_proxy() {
    local copy=$dir/outside/$1
    # shellcheck disable=SC2016 # expanded on the host
    on 2 sh -ec 'from=$(ps -C haproxy -o args= | sed -n "s/.* -D -C \([^ ]*\) .*/\1/p" | head -1)
        mkdir -p "$0/jail"
        find "$from" -maxdepth 1 -type f -exec cp -t "$0" {} +
        grep -q ring@latencies "$0/haproxy.cfg"' "$copy" || die "could not copy the configuration of the proxy"
    # The daemon gives keys and tasks to its proxy at run time, so they are not in the files.
    printf '%s %s\n' "$dir/outside/tls/by-hand.pem" "$routes_name" >"$copy/certificates.list"
    grep '^ *server ' "$dir/outside/by-hand.cfg" >"$copy/servers"
    sed -i -E -e "$3" -e "/^ *bind .*:80 /d; /^ *bind /s/:443 /:$2 /" -e "/^backend [0-9a-f]{24}/r $copy/servers" "$copy/haproxy.cfg"
    routes_start_proxy "$1" "$2" haproxy -C "$copy" -f haproxy.cfg
}

# The processor time that each of the started proxies has used, in ticks, on one line.
routes_proxy_ticks() {
    # shellcheck disable=SC2016 # expanded on the host
    on 2 sh -c 'for pid in $(cat "$0"); do cat "/proc/$pid/stat"; done' "$dir/outside/proxies.pid" |
        awk '{ printf "%d ", $14 + $15 } END { print "" }'
}

# What the sample of latencies costs: two copies of the proxy, with and without it. Rates vary by more than that cost, so
# both serve the same requests at the same time, and their processor time is compared.
routes_sample_cost() {
    local ticks=$dir/outside/ticks proxies=() requests=50000
    rm -f "$dir/outside/proxies.pid"
    routes_copy_proxy sampled 6443 ''
    routes_copy_proxy unsampled 7443 '/ring@latencies|log-format|set-log-level|txn[.]rate/d'
    routes_proxy_ticks >"$ticks"
    for _ in $(seq "$rounds"); do
        routes_rate 6443 >/dev/null &
        routes_rate 7443 >/dev/null
        wait $!
        routes_proxy_ticks >>"$ticks"
    done
    on 2 xargs kill <"$dir/outside/proxies.pid"
    figure routes.ratio.sample "$(awk 'NR > 1 { printf "%.3f\n", ($2 - b) / ($1 - a) } { a = $1; b = $2 }' "$ticks" | middle -)" ratio \
        "requests per processor time, to the same proxy without the sample of latencies, median of $rounds rounds"
}

routes_create_thousand() {
    local i labels
    for i in $(seq 20); do
        mapfile -t labels < <(seq 50 | sed "s/.*/--label=muster.route.r&=s$i-r&.routes.test,tls=internal/")
        on 1 docker service create -d --name "bench-$i" --log-driver none "${labels[@]}" nginx:alpine
    done
    on 1 muster route root >>"$dir/outside/roots.crt"
    routes_await 's[1-20]-r{9,50}.routes.test'
}

routes_thousand() {
    local micros
    micros=$(took routes_create_thousand)
    routes_await 's[1-20]-r[1-50].routes.test' "${routes_nodes[1]}"
    figure routes.thousand $((micros / 1000)) ms "20 new services with 50 names each, tls=internal, until 3 nodes serve the last names of each"
    routes_memory thousand
    micros=$(took routes_add one-more)
    figure routes.thousand.new-name $((micros / 1000)) ms "one more name, to valid HTTPS on 3 nodes"
    micros=$(took routes_add with-reload ,timeout=30s)
    figure routes.thousand.reload $((micros / 1000)) ms "the same with a new option"
}

bench_routes() {
    local authority
    routes_nodes=("$(address 1)" "$(address 2)" "$(address 3)")
    routes_memory none
    # Certificates of two minutes, so that real renewals happen under load.
    authority=$("$deploy/cluster.sh" acme --dir "$dir" 120)
    cp "$dir/outside/acme-root.crt" "$dir/outside/roots.crt"
    # shellcheck disable=SC2086 # several options
    change swarm update --acme-email bench@routes.test $authority
    change service create -q --name bench-web --replicas 3 --log-driver none --label "muster.route=$routes_name" nginx:alpine
    routes_await "$routes_name"
    routes_memory one
    step "new names"
    routes_new_names
    routes_losses routes
    step "requests per second"
    on 1 docker service update -d --label-rm=muster.route.{new,reload}-{1..5} bench-web >/dev/null
    routes_throughput
    step "1,000 routes"
    routes_thousand
}
