#!/bin/bash
# Installs what is missing to build Muster and to run its demo images and test clusters: a JDK, and the distribution's packages.
#   host-setup.sh               what quickstart.sh needs
#   host-setup.sh --package     only what dist/build.sh needs
#   host-setup.sh --lint        only what lint.sh needs
#   host-setup.sh --usual-tests also what the usual run of test.sh needs
#   host-setup.sh --tests       also the linters, and what the groups of tests need, except Traefik and OpenTofu
#   host-setup.sh --all-tests   also these two. With MUSTER_NEED_ALL=yes, it fails if it cannot install conda-forge's programs
#   host-setup.sh --vm          also what vm-test.sh needs
# Starts and enables no service: the units that come with the packages (containerd, nginx, ...) are not needed.
set -euo pipefail
export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:$PATH
deploy=$(cd "$(dirname "$(readlink -f "$0")")" && pwd)
# shellcheck source=lib/say.sh
. "$deploy/lib/say.sh"
# shellcheck source=lib/jdk.sh
. "$deploy/lib/jdk.sh"

# Each entry is PACKAGE:PROOF, where PROOF is a command or folder that shows that the package is installed.
wanted=(
    containerd:containerd containerd:ctr runc:runc crun:crun nftables:nft iproute2:ip iproute2:bridge kmod:modprobe
    tini:tini util-linux:nsenter procps:ps openssl:openssl curl:curl jq:jq maven:mvn git:git
    docker-registry:docker-registry apache2-utils:htpasswd skopeo:skopeo nginx:nginx dnsmasq-base:dnsmasq
    wireguard-tools:wg wireguard-go:wireguard-go debian-archive-keyring:/usr/share/doc/debian-archive-keyring
)
wanted_by_package=(maven:mvn git:git curl:curl unzip:unzip binutils:strip binutils-aarch64-linux-gnu:aarch64-linux-gnu-strip
    binutils-x86-64-linux-gnu:x86_64-linux-gnu-strip debian-archive-keyring:/usr/share/doc/debian-archive-keyring)
wanted_by_linters=(maven:mvn git:git shellcheck:shellcheck black:black mypy:mypy pylint:pylint nodejs:node npm:npm prometheus:promtool
    python3-docker:/usr/lib/python3/dist-packages/docker)
wanted_by_usual_tests=(busybox-static:busybox apparmor:apparmor_parser iputils-ping:ping openssh-server:sshd python3:python3 nodejs:node npm:npm
    chromium:chromium ethtool:ethtool libusrsctp-examples:/usr/share/doc/libusrsctp-examples
    restic:restic rsync:rsync rclone:rclone fuse3:fusermount3 xfsprogs:mkfs.xfs btrfs-progs:mkfs.btrfs e2fsprogs:mke2fs zstd:zstd
    xz-utils:xz bzip2:bzip2 haproxy:haproxy keepalived:keepalived pebble:pebble lego:lego buildah:buildah)
wanted_by_groups=(docker.io:dockerd patchelf:patchelf zsh:zsh unzip:unzip binutils:strip lintian:lintian sudo:sudo prometheus-node-exporter:prometheus-node-exporter
    rsyslog:rsyslogd rsyslog-openssl:/usr/share/doc/rsyslog-openssl systemd:journalctl iptables:iptables dnsperf:dnsperf
    ufw:ufw firewalld:firewalld sqlite3:sqlite3 nghttp2-client:h2load mkdocs:mkdocs faketime:faketime mmdebstrap:mmdebstrap
    python3-aiosmtpd:/usr/lib/python3/dist-packages/aiosmtpd sshfs:sshfs
    gcc-x86-64-linux-gnu:x86_64-linux-gnu-gcc gcc-aarch64-linux-gnu:aarch64-linux-gnu-gcc libc6-dev-amd64-cross:/usr/x86_64-linux-gnu/include/sys
    libc6-dev-arm64-cross:/usr/aarch64-linux-gnu/include/sys libseccomp-dev:/usr/share/doc/libseccomp-dev libnftables-dev:/usr/include/nftables
    binutils-aarch64-linux-gnu:aarch64-linux-gnu-strip binutils-x86-64-linux-gnu:x86_64-linux-gnu-strip)
wanted_by_vm=(unzip:unzip binutils:strip qemu-system-x86:qemu-system-x86_64 mmdebstrap:mmdebstrap e2fsprogs:mke2fs openssh-client:ssh
    binutils-aarch64-linux-gnu:aarch64-linux-gnu-strip qemu-system-arm:qemu-system-aarch64 qemu-user-static:qemu-aarch64-static arch-test:arch-test)
# Programs that Debian lacks, or has in an old version only. CondaPackage in the tests knows their folder too.
programs_folder=/opt/muster-tests
conda_for_linters=(actionlint=1.7.12)
conda_for_tests=(docker-compose=5.5.1 cosign=3.0.4 rclone=1.73.3 go-sops=3.13.1)
conda_for_all_tests=(traefik=3.7.1 opentofu=1.11.5 terraform-provider-docker=4.2.0)
micromamba=${MAMBA_EXE:-micromamba}

# shellcheck disable=SC2154 # set in lib/jdk.sh
jdk_package=openjdk-$least_jdk-jdk-headless
lists_are_new=
policy=/usr/sbin/policy-rc.d
lock=/run/lock/muster-host-setup.lock

missing_packages() {
    local entry
    for entry in "$@"; do
        command -v "${entry#*:}" >/dev/null || [ -d "${entry#*:}" ] || printf '%s\n' "${entry%%:*}"
    done | sort -u
}

installed_packages() {
    dpkg-query -W -f '${db:Status-Status} ${Package}\n' | sed -n 's/^installed //p' | sort
}

# Debian's way to say "start nothing": invoke-rc.d runs this program, and exit code 101 forbids the start.
forbid_service_starts() {
    if [ -e "$policy" ]; then mv "$policy" "$policy.before-muster"; fi
    trap allow_service_starts EXIT
    printf '#!/bin/sh\nexit 101\n' >"$policy"
    chmod 755 "$policy"
}

allow_service_starts() {
    rm -f "$policy"
    if [ -e "$policy.before-muster" ]; then mv "$policy.before-muster" "$policy"; fi
}

# The packages named on standard input enabled their units for the next boot: undo that.
disable_services() {
    local package units unit scripts script
    while read -r package; do
        units=$(dpkg -L "$package" 2>/dev/null | sed -nE 's#^(/usr)?/lib/systemd/system/([^/]+[.](service|socket|timer))$#\2#p')
        for unit in $units; do DPKG_MAINTSCRIPT_PACKAGE=$package deb-systemd-helper disable "$unit" >/dev/null 2>&1 || true; done
        scripts=$(dpkg -L "$package" 2>/dev/null | sed -n 's#^/etc/init[.]d/##p')
        for script in $scripts; do update-rc.d "$script" disable >/dev/null 2>&1 || true; done
    done
}

# Once in a run.
update_package_lists() {
    local answer
    if [ -n "$lists_are_new" ]; then return; fi
    lists_are_new=yes
    answer=$(apt-get update -qq 2>&1) || say "apt-get update failed, continuing with the existing package lists: ${answer##*$'\n'}"
}

distribution_has_jdk() {
    command -v apt-get >/dev/null && update_package_lists && apt-get install --simulate "$jdk_package" >/dev/null 2>&1
}

# conda_create PREFIX NAME=VERSION
conda_create() {
    local answer
    say "installing conda-forge's $2 in $1"
    answer=$("$micromamba" create --quiet --yes --prefix "$1" --override-channels --channel conda-forge "$2" 2>&1) ||
        die "micromamba could not install $2: $(tail -5 <<<"$answer")"
}

# install_conda_packages NAME=VERSION…: each in a folder of its own.
install_conda_packages() {
    local package prefix
    for package in "$@"; do
        prefix=$programs_folder/${package%=*}
        if compgen -G "$prefix/conda-meta/${package/=/-}-*.json" >/dev/null; then continue; fi
        if command -v "$micromamba" >/dev/null; then
            rm -rf "$prefix"
            conda_create "$prefix" "$package"
        elif [ -n "${MUSTER_NEED_ALL:-}" ]; then
            die "needs conda-forge's $package: install micromamba, and run this again"
        else
            say "cannot install conda-forge's $package without micromamba: the checks that need it are skipped"
        fi
    done
}

# The scripts look for a JDK under /usr/lib/jvm, so a link there leads to this one.
install_conda_jdk() {
    local prefix=/opt/muster-jdk
    command -v "$micromamba" >/dev/null || die "needs a JDK $least_jdk or newer, and this distribution has none. Install Temurin's:

    mkdir -p /usr/lib/jvm
    curl -fL https://api.adoptium.net/v3/binary/latest/$least_jdk/ga/linux/$(uname -m | sed s/x86_64/x64/)/jdk/hotspot/normal/eclipse | tar -xzC /usr/lib/jvm

or set JAVA_HOME to one that you have (it is '${JAVA_HOME:-}'). Then run this again."
    conda_create "$prefix" "openjdk=$least_jdk"
    mkdir -p /usr/lib/jvm
    ln -sfn "$prefix/lib/jvm" "/usr/lib/jvm/conda-forge-$least_jdk"
}

install_packages() {
    local before log status=0
    command -v apt-get >/dev/null || die "needs $*, and there is no apt-get here to install them: install them manually"
    say "installing the distribution's packages: $*"
    before=$(installed_packages)
    log=$(mktemp)
    forbid_service_starts
    export DEBIAN_FRONTEND=noninteractive
    update_package_lists
    apt-get install -y -qq --no-install-recommends -o DPkg::Lock::Timeout=300 "$@" >"$log" 2>&1 || status=$?
    allow_service_starts
    trap - EXIT
    comm -13 <(printf '%s\n' "$before") <(installed_packages) | disable_services
    if [ "$status" -ne 0 ]; then tail -20 "$log" >&2; fi
    rm -f "$log"
    [ "$status" -eq 0 ] || die "apt-get install $* failed, see above"
}

# Debian 12 and Ubuntu have Docker's client only in the engine's package, so this unpacks the one file. test.sh knows its folder too.
install_docker_client() {
    local folder=$programs_folder/docker-client
    if command -v docker >/dev/null || [ -x "$folder/bin/docker" ]; then return; fi
    say "unpacking Docker's client in $folder"
    update_package_lists
    rm -rf "$folder"
    mkdir -p "$folder"
    (cd "$folder" && { apt-get -qq download docker-cli 2>/dev/null || apt-get -qq -o APT::Sandbox::User=root download docker.io; }) ||
        die "cannot download Docker's client, see above"
    dpkg-deb --fsys-tarfile "$folder"/*.deb | tar -xC "$folder" ./usr/bin/docker
    mv "$folder/usr/bin" "$folder/bin"
    rm -r "${folder:?}"/{usr,*.deb}
}

# Docker's client for Node.js, in the versions of the lock file, and the linters for the tests that use it.
install_node_packages() {
    local folder=$deploy/../integration-tests/src/test/javascript
    if [ "$folder/node_modules/.package-lock.json" -nt "$folder/package-lock.json" ]; then return; fi
    say "installing the Node.js packages that tests need"
    npm ci --silent --prefix "$folder" >&2 || die "npm ci in $folder failed, see above"
}

# Loads the kernel modules that are not loaded yet. Built-in features need nothing.
load_modules() {
    local module
    for module in overlay br_netfilter vxlan veth; do
        modprobe -q "$module" 2>/dev/null || true
    done
}

case "${1:-}" in
"") ;;
--package) wanted=("${wanted_by_package[@]}") ;;
--lint) wanted=("${wanted_by_linters[@]}") ;;
--usual-tests) wanted+=("${wanted_by_usual_tests[@]}") ;;
--tests | --all-tests) wanted+=("${wanted_by_linters[@]}" "${wanted_by_usual_tests[@]}" "${wanted_by_groups[@]}") ;;
--vm) wanted+=("${wanted_by_vm[@]}") ;;
*) die "unknown argument '$1'; usage: host-setup.sh [--package | --lint | --usual-tests | --tests | --all-tests | --vm]" ;;
esac
need_root
mkdir -p "${lock%/*}"
exec 9>"$lock"
flock 9
mapfile -t missing < <(missing_packages "${wanted[@]}")
if ! usable_jdk >/dev/null && distribution_has_jdk; then missing+=("$jdk_package"); fi
if [ "${#missing[@]}" -gt 0 ]; then install_packages "${missing[@]}"; fi
if ! usable_jdk >/dev/null; then install_conda_jdk; fi
if [[ ${1:-} == --@(*tests|lint) ]]; then install_node_packages; fi
if [ "${1:-}" = --lint ]; then install_conda_packages "${conda_for_linters[@]}"; fi
if [[ ${1:-} == --*tests ]]; then install_docker_client; fi
if [[ ${1:-} == --?(all-)tests ]]; then install_conda_packages "${conda_for_tests[@]}"; fi
if [ "${1:-}" = --all-tests ]; then install_conda_packages "${conda_for_all_tests[@]}"; fi
load_modules
find_jdk
say "host is ready: JDK $(jdk_version "$JAVA_HOME") in $JAVA_HOME"
