#!/bin/bash
# The steps of vm-test.sh in the virtual machine. This script runs in its own namespaces; its processes end with it.
#   vm-proof.sh BEGAN RELEASE ARCHITECTURE CACHE IMAGES WORK NEW EARLIER [migration]
#       BEGAN         the seconds that vm-test.sh has run
#       NEW, EARLIER  packages; the test is the short one if EARLIER is empty
#       migration     only the migration from Docker Swarm, on a machine that has Docker
# shellcheck disable=SC2034,SC2154 # the sourced scripts share some variables
set -euo pipefail
SECONDS=$1 release=$2 architecture=$3 cache=$4 images=$5 work=$6 new=$7 earlier=$8 part=${9:-}
lib=$(cd "$(dirname "$(readlink -f "$0")")" && pwd)
# shellcheck source=say.sh
. "$lib/say.sh"
# shellcheck source=vm.sh
. "$lib/vm.sh"
# shellcheck source=vm-features.sh
. "$lib/vm-features.sh"
# shellcheck source=vm-migration.sh
. "$lib/vm-migration.sh"

image=busybox:1.36
if [ "$part" = migration ]; then image=nginx:alpine; fi
service=site
site=http://127.0.0.1:8080
server='httpd -f -h /pages'

# The daemon pulls from the registry on this machine.
registry_start() {
    cat >"$work/registry.yml" <<END
version: 0.1
log: {level: warn}
storage: {filesystem: {rootdirectory: $work/registry}}
http: {addr: "127.0.0.1:5000"}
END
    docker-registry serve "$work/registry.yml" </dev/null >"$work/registry.log" 2>&1 &
    wait_until 30 curl -sf -o "$work/answer" http://127.0.0.1:5000/v2/ || die "no registry: $(tail -3 "$work/registry.log")"
    registry_add "$image"
}

registry_add() {
    skopeo --insecure-policy copy --quiet --dest-tls-verify=false "oci:$images/oci:docker.io/library/$1" \
        "docker://127.0.0.1:5000/library/$1" || die "cannot fill the registry"
}

# fails WHAT: fails, and prints the end of every log that may show the cause.
fails() {
    say "FAILED: $*"
    say "--- the daemon"
    vm journalctl --no-pager --quiet --unit musterd --lines 400 --output cat >&2 || true
    say "--- containerd"
    vm 'tail -n 15 /var/lib/muster/containerd.log /var/lib/muster/*/containerd.log 2>/dev/null' >&2 || true
    say "--- the service"
    vm "timeout 300 muster service ps --no-trunc $service" >&2 || true
    say "--- refused by AppArmor, and the kernel's last words"
    vm 'journalctl --no-pager --quiet --dmesg --output cat | tail -n 15' >&2 || true
    keep_machine
    die "Debian $release: $*"
}

# Keeps the machine running for inspection, until the script is interrupted.
keep_machine() {
    [ "${MUSTER_KEEP_CLUSTER:-}" = 1 ] || return 0
    say "the machine stays until Ctrl-C: ssh -S $work/ssh root@machine"
    wait
}

# has WHAT EXPECTED COMMAND: checks that the command gives the expected answer in the machine.
has() {
    local answer
    answer=$(vm "$3" || true)
    [ "$answer" = "$2" ] || fails "$1: '$answer' instead of '$2'"
    step "  $1: $answer"
}

answers() { curl -sf --max-time 20 "$site/$1"; }
site_answers() { answers starts >"$work/answer"; }
starts() { answers starts | wc -l; }

# The process that serves the site, and when it began.
site_process() { vm "pid=\$(pgrep -xf '$server') && ps -o pid=,lstart= -p \$pid"; }

# goes_on WHAT: checks that the same container still answers.
goes_on() {
    local now
    wait_until "$longest" site_answers || fails "$1: the published port does not answer"
    now=$(site_process || true)
    [ "$now" = "$process" ] || fails "$1: another container runs: '$now', and '$process' before"
    [ "$(starts)" = "$begun" ] || fails "$1: the container began again"
    step "  $1: the same container goes on"
    has "$1: the container's socket" 200 \
        "curl -s -o /dev/null -w '%{http_code}' --unix-socket /proc/\$(pgrep -xf '$server')/root/docker.sock http://localhost/_ping"
}

install_package() {
    step "apt install ./${1##*/}"
    vm "cd /mnt && DEBIAN_FRONTEND=noninteractive apt-get install --quiet --yes ./${1##*/}" >"$work/apt" 2>&1 ||
        fails "apt install ./${1##*/}: $(tail -15 "$work/apt")"
}

# shellcheck disable=SC2120 # vm-migration.sh has options
start_swarm() {
    step "muster swarm init"
    vm muster swarm init "$@" >"$work/answer" 2>&1 || fails "muster swarm init: $(tail -5 "$work/answer")"
    vm 'mkdir -p /etc/muster/certs.d/docker.io && cat >/etc/muster/certs.d/docker.io/hosts.toml' <<END
server = "http://$host_address:5000"
END
}

start_service() {
    vm "printf 'swordfish' | muster secret create word - && muster network create --driver overlay --opt encrypted inside &&
        muster service create --quiet --name site --publish 8080:80 --network inside \
        --secret word --limit-memory 64M --limit-cpu 0.5 --limit-pids 50 --mount type=volume,source=pages,target=/pages \
        --mount type=bind,source=/run/muster/docker.sock,target=/docker.sock \
        --health-cmd 'wget -q -O /pages/healthy http://127.0.0.1/starts' --health-interval 10s \
        $image sh -c 'echo started >>/pages/starts; exec $server'" >"$work/answer" 2>&1 ||
        fails "muster service create: $(tail -5 "$work/answer")"
}

# The service of start_service, from a stack file.
deploy_stack() {
    service=demo_site
    vm "printf swordfish >word && muster stack deploy --detach --compose-file - demo" >"$work/answer" 2>&1 <<END ||
services:
  site:
    image: $image
    command: [sh, -c, "echo started >>/pages/starts; exec $server"]
    ports: ["8080:80"]
    networks: [inside]
    secrets: [word]
    volumes: [pages:/pages]
    healthcheck: {test: "wget -q -O /pages/healthy http://127.0.0.1/starts", interval: 30s}
    deploy: {resources: {limits: {memory: 64M, cpus: "0.5", pids: 50}}}
networks: {inside: {driver_opts: {encrypted: ""}}}
secrets: {word: {file: word}}
volumes: {pages: {}}
END
        fails "muster stack deploy: $(tail -5 "$work/answer")"
}

check_service() {
    local cgroup pid="\$(pgrep -xf '$server')"
    cgroup="/sys/fs/cgroup\$(sed -n s/^0:://p /proc/$pid/cgroup)"
    wait_until "$longest" site_answers || fails "the published port does not answer"
    step "  published port: answers"
    has "memory limit" 67108864 "cat $cgroup/memory.max"
    has "processor limit" "50000 100000" "cat $cgroup/cpu.max"
    has "limit of processes" 50 "cat $cgroup/pids.max"
    has "AppArmor" "muster-default (enforce)" "cat /proc/$pid/attr/current"
    has "secret" swordfish "cat /proc/$pid/root/run/secrets/word"
    has "state" Running "muster service ps --filter desired-state=running --format '{{.CurrentState}}' $service | cut -d' ' -f1"
    has "encryption" WireGuard "muster node inspect --format '{{.Description.Encryption}}' self"
    wait_until "$longest" answers healthy >"$work/answer" || fails "the health check has not run"
    step "  health check: runs in the container"
}

short_test() {
    local cache_file=/usr/lib/muster/lib/cli/cache/muster.jsa
    install_package "$new"
    has "start-up cache" used "MUSTER_JAVA_OPTS=-Xshare:on muster --version >/dev/null && [ -s $cache_file ] && echo used"
    start_swarm
    step "a stack with limits, a secret, a health check, a volume, an encrypted network and a published port"
    deploy_stack
    check_service
    has "seccomp" 2 "awk '/^Seccomp:/ { print \$2 }' /proc/\$(pgrep -xf '$server')/status"
    has "volume" started "cat \$(muster volume inspect --format '{{.Mountpoint}}' demo_pages)/starts"
    has "exec" "aarch64 swordfish" "muster exec $service.1 sh -c 'echo \$(uname -m) \$(cat /run/secrets/word)'"
    has "service by name" started "muster exec $service.1 wget -q -O - http://site/starts"
    has "stack traces in the daemon's log" 0 "journalctl --quiet --unit musterd --output cat | grep -cE '^\s+at '"
}

long_test() {
    install_package "$earlier"
    start_swarm
    step "a service with limits, a secret, a health check, a volume, an encrypted network and a published port"
    start_service
    check_service
    process=$(site_process) begun=$(starts)

    install_package "$new"
    goes_on "after the upgrade"

    step "systemctl restart musterd"
    vm systemctl restart musterd || fails "systemctl restart musterd"
    goes_on "after the restart of the daemon"

    step "reboot"
    vm_reboot 900 || fails "the machine does not come back: $(tail -5 "$work/console")"
    check_service
    [ "$(starts)" = $((begun + 1)) ] || fails "after the reboot the volume has lost what was in it"
    step "  volume: kept"

    try_features
}

trap 'exit 130' INT TERM # the first process of a namespace ignores signals that it does not handle
ip link set lo up
step "machine: boots (without KVM it is very slow: each command of muster takes most of a minute)"
registry_start
mkdir "$work/packages"
cp ${earlier:+"$earlier"} "$new" "$work/packages/"
vm_start "$work/packages"
step "machine: $(vm '. /etc/os-release; echo "$PRETTY_NAME, kernel $(uname -r), pages of $(getconf PAGESIZE) bytes"')"
if [ "$part" = migration ]; then
    migration_test
    keep_machine
    exit
fi
if [ -n "$earlier" ]; then long_test; else short_test; fi

step "apt remove muster"
vm 'DEBIAN_FRONTEND=noninteractive apt-get remove --quiet --yes muster' >"$work/apt" 2>&1 || fails "apt remove: $(tail -15 "$work/apt")"
has "processes left" 0 "pgrep -fc 'MusterdMain|containerd-shim|$server'"
has "program" gone '[ -e /usr/lib/muster ] || echo gone'
has "state" kept '[ -e /var/lib/muster ] && echo kept'
step "apt purge muster"
vm 'mkdir -p /var/lib/muster/volumes/kept/_data && echo rows >/var/lib/muster/volumes/kept/_data/file'
vm 'DEBIAN_FRONTEND=noninteractive apt-get purge --quiet --yes muster' >"$work/apt" 2>&1 || fails "apt purge: $(tail -15 "$work/apt")"
has "a volume" rows 'cat /var/lib/muster/volumes/kept/_data/file'
has "state" 0 'find /var/lib/muster /etc/muster -mindepth 1 -maxdepth 1 ! -name volumes ! -name manager 2>/dev/null | wc -l'
has "mounts" 0 'grep -c /run/muster /proc/mounts'
keep_machine
