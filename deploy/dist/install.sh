#!/bin/bash
# Installs the unpacked archive on this host: commands on the path, the systemd unit, shell completion. Run as root from where the
# archive was unpacked (/opt/muster). Starts nothing: `systemctl enable --now musterd` does.
set -euo pipefail
root=$(cd "$(dirname "$(readlink -f "$0")")" && pwd)
# shellcheck source=/dev/null
. "$root/lib/say.sh"

[ "$(id -u)" = 0 ] || die "run this as root"
[ "$root" = /opt/muster ] || die "unpack the archive in /opt: the systemd unit expects /opt/muster, but this is $root"
missing=()
for command in containerd runc nft; do command -v "$command" >/dev/null || missing+=("$command"); done
if [ "${#missing[@]}" -gt 0 ]; then
    if command -v apt-get >/dev/null; then
        die "not installed: ${missing[*]}; run: apt-get install --no-install-recommends containerd runc crun nftables pigz tini apparmor ca-certificates"
    fi
    die "not installed: ${missing[*]}; see \"Install from the archive\" in $root/deploy/docs/install.md"
fi

"$root/runtime/bin/java" --version >/dev/null ||
    die "the archive's Java does not run on this host ($(uname -m)), see above: it is for another architecture, or needs newer libraries"

# Remove files left by the previous version: Java would load them too.
(cd "$root" && find bin lib runtime -type f | LC_ALL=C sort | LC_ALL=C comm -13 files - | xargs -r -d '\n' rm -f)

ln -sf /opt/muster/bin/muster /usr/local/bin/muster
ln -sf /opt/muster/bin/musterd /usr/local/bin/musterd
install -D -m 644 -t /etc/systemd/system "$root/systemd/musterd.service"
# 'systemctl mask' makes a link in /etc, and fails if a file is there. So this unit goes elsewhere, and only a link stays in /etc.
install -D -m 644 -t /usr/local/lib/systemd/system "$root/systemd/musterd-cache.service"
[ -L /etc/systemd/system/musterd-cache.service ] || rm -f /etc/systemd/system/musterd-cache.service
# Not under the name of the package's file, about which dpkg would ask.
exemption=/etc/needrestart/conf.d/muster-archive.conf
if [ ! -e "$exemption" ]; then install -D -m 644 "$root/needrestart.conf" "$exemption"; fi
if [ -d /usr/share/bash-completion ]; then
    install -D -m 644 "$root/completion/muster.bash" /usr/share/bash-completion/completions/muster
fi
for page in "$root"/man/*; do install -D -m 644 "$page" "/usr/local/share/man/man${page##*.}/${page##*/}"; done
if [ -d /run/systemd/system ]; then systemctl daemon-reload; fi
# The command also works without its cache. The script says so if it fails.
"$root/lib/startup-cache.sh" || true
say "installed; start with: systemctl enable --now musterd"
