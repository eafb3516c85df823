# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# Pebble, the test authority of Let's Encrypt, on the host `outside`. It has the registry's address and certificate, and
# validates names on port 80 as a real authority does. Needs $dir, $net; sourced after outside.sh.

# acme_up [SECONDS]: starts it unless it runs, and prints the options of `swarm update` that choose it.
acme_up() {
    local out=$dir/outside lifetime=${1:-$((90 * 86400))} address
    address=$(registry_address)
    number acme "$lifetime"
    command -v pebble >/dev/null || die "acme needs pebble: 'deploy/host-setup.sh --tests' installs it"
    if port_answers "$address" 14000; then
        [ -z "${1:-}" ] || die "Pebble runs already, so the lifetime of its certificates cannot change"
    else
        cat >"$out/pebble.json" <<EOF
{"pebble": {"listenAddress": "$address:14000", "managementListenAddress": "$address:15000", "httpPort": 80, "tlsPort": 443,
  "certificate": "$out/tls/registry.crt", "privateKey": "$out/tls/registry.key", "certificateValidityPeriod": $lifetime}}
EOF
        # By default Pebble delays, refuses and skips steps at random.
        host_spawn outside "$out/pebble.pid" "$out/pebble.log" env PEBBLE_VA_NOSLEEP=1 PEBBLE_WFE_NONCEREJECT=0 PEBBLE_AUTHZREUSE=0 \
            pebble -config "$out/pebble.json" -dnsserver "$net.1:53"
        wait_until 60 port_answers "$address" 14000 || die "Pebble does not start: $(tail -3 "$out/pebble.log")"
    fi
    wait_until 20 in_net_of outside curl -sf -m 10 --cacert "$dir/registry-ca.crt" -o "$out/acme-root.crt" "https://$address:15000/roots/0" ||
        die "Pebble does not give its root: $(tail -3 "$out/pebble.log")"
    printf -- '--acme-url https://%s:14000/dir --acme-root %s\n' "$address" "$dir/registry-ca.crt"
}
