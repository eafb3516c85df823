# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# The latency of Docker's API. Sourced by bench.sh.

api_step() {
    "$JAVA_HOME/bin/java" -XX:+UseSerialGC -cp "$tree/integration-tests/target/test-classes:$(cat "$classpath")" \
        dev.muster.bench.BenchMain api "$1" "$services" "$tasks" "${clusters[@]}"
}

# Passes figures on, and adds the ratio of each of Muster's to the same one of Docker.
with_ratios() {
    awk -F '\t' '{ print; name = $1 }
        sub(/^api\.muster\./, "", name) { own[name] = $2 }
        sub(/^api\.swarm\./, "", name) && $2 > 0 {
            ratios = ratios sprintf("api.%s.ratio\t%.2f\ttimes\tMuster by Docker\n", name, own[name] / $2) }
        END { printf "%s", ratios }'
}

# took COMMAND…: its wall time in microseconds.
took() {
    local begin
    begin=$(date +%s%N)
    "$@" >/dev/null || die "failed: $*"
    printf '%s\n' "$((($(date +%s%N) - begin) / 1000))"
}

middle() { sort -n "$1" | awk '{ t[NR] = $1 } END { print t[int((NR + 1) / 2)] }'; }

# In turns, so that noise on the machine affects both equally.
race() {
    local socket=${clusters[-1]#*=} own other
    rm -f "$dir/race".*
    for _ in $(seq 15); do
        took "$deploy/bin/muster" -H "unix://$dir/node-1/muster.sock" service ls >>"$dir/race.muster"
        took docker -H "unix://$socket" service ls >>"$dir/race.docker"
    done
    own=$(middle "$dir/race.muster") other=$(middle "$dir/race.docker")
    rm -f "$dir/race".*
    figure api.service-ls.muster "$((own / 1000))" ms "muster service ls, $services services, median of 15"
    figure api.service-ls.docker "$((other / 1000))" ms "docker service ls on ${clusters[-1]%%=*}, in turns with it"
    figure api.service-ls.ratio "$(awk "BEGIN { printf \"%.2f\", $own / $other }")" times "the first by the second"
}

# bench_large_api NODES TASKS
bench_large_api() {
    local main
    step "requests: $1 nodes, $2 tasks"
    for main in docker.cluster.LargeApiMain manager.usage.LargeUsageMain; do
        "$JAVA_HOME/bin/java" --sun-misc-unsafe-memory-access=allow -XX:+UseSerialGC -XX:+UseCompactObjectHeaders -Xms4g \
            -cp "$tree/manager/core/target/test-classes:$tree/deploy/docker-api/target/test-classes:$(cat "$classpath")" \
            "dev.muster.$main" "$1" "$2"
    done
}

bench_api() {
    local clusters=("muster=$dir/node-1/docker.sock")
    command -v docker >/dev/null || die "docker's client is missing: deploy/host-setup.sh --tests installs it"
    if [ ${#against[@]} -gt 0 ]; then clusters+=("swarm=${against[0]}"); fi
    step "$services services with $tasks tasks: $(printf '%s ' "${clusters[@]%%=*}")"
    api_step fill
    step "lists and events"
    api_step measure | with_ratios
    step "the commands"
    race
    api_step clear
}
