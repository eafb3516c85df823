# shellcheck shell=sh
# Prints KEY=VALUE lines about this host, for HostFacts. Changes nothing. $1: the IPv4 address of a manager.
export LC_ALL=C
# shellcheck source=/dev/null
if [ -r /etc/os-release ]; then (. /etc/os-release && echo "system=${NAME%% GNU/Linux}${VERSION_ID:+ $VERSION_ID}"); fi
echo "name=$(uname -n)"
echo "architecture=$(dpkg --print-architecture 2>/dev/null || uname -m)"
if command -v apt-get >/dev/null; then echo has=apt; fi
if command -v muster >/dev/null; then echo has=command; fi
if [ -d /run/systemd/system ]; then echo has=systemd; fi
if [ -e /var/lib/muster/membership.json ]; then echo has=membership; fi

dpkg-query --show --showformat '${Package} ${db:Status-Status} ${Version}\n' muster muster-docker 2>/dev/null |
    while read -r package status version; do
        case $status in
        not-installed | config-files) ;;
        installed | triggers-*) echo "$package=$version" ;;
        *) printf '%s=%s\nhas=unfinished\n' "$package" "$version" ;;
        esac
    done

# dpkg replaces every file, so a daemon that was started before the installation runs another one.
daemon=$(systemctl show --property MainPID --value musterd 2>/dev/null)
# shellcheck disable=SC3013 # dash, bash and busybox have it
if [ "/proc/$daemon/exe" -ef /usr/lib/muster/runtime/bin/java ]; then echo has=current-daemon; fi

ip -o -4 address show up scope global 2>/dev/null | sed -n 's|^[0-9]*: *\([^ ]*\) *inet \([0-9.]*\).*|address=\2 \1|p'
ip -4 route get "$1" 2>/dev/null | sed -n 's/.* src \([0-9.]*\).*/source=\1/p'
