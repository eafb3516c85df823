# shellcheck shell=sh
# Installs the packages on standard input, and starts the daemon. $1: their version; then NAME:BYTES for each.
# Without packages, it only restarts the daemon.
export LC_ALL=C DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1
version=$1
shift
# An earlier run may still be installing. Once it has ended, any such folder is left over from a power failure.
exec 9>/run/muster-package.lock
flock 9
rm -rf /var/tmp/muster-package.*
work=$(mktemp -d /var/tmp/muster-package.XXXXXX) || exit 1
trap 'rm -rf "$work"' EXIT
# An installation that has begun goes on to its end when the caller is gone: dpkg must not stop halfway.
trap : HUP INT TERM PIPE

fail() {
    echo "$1" >&2
    sed -E '/^(Reading|Building|Get:|Hit:|Ign:|N:|$)/d; /^Some packages could not/,/^The following information/d' "$work/log" | tail -n 12 >&2
    exit 1
}

# A new cloud host updates itself for some minutes, and holds apt's locks meanwhile. apt can wait for only one of them.
when_unlocked() {
    tries=150
    until setsid --wait "$@" </dev/null >"$work/log" 2>&1 9>&-; do
        grep -q 'Could not get lock\|lock was locked\|is locked by' "$work/log" || return 1
        tries=$((tries - 1))
        [ "$tries" -gt 0 ] || fail "another program has held apt's lock for five minutes:"
        sleep 2
    done
}

apt_install() {
    when_unlocked apt-get install --quiet --yes --no-remove \
        -o Dpkg::Use-Pty=0 -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold "$@"
}

install_packages() {
    # shellcheck disable=SC2016 # dpkg's variables
    if dpkg-query --show --showformat '${db:Status-Status}\n' muster muster-docker 2>/dev/null | grep -qE 'half|unpacked'; then
        # apt cannot reinstall from a file what a power failure has left half installed.
        when_unlocked dpkg --unpack "$work"/*.deb && apt_install --fix-broken
    else
        apt_install --reinstall "$work"/*.deb
    fi
}

# apt's lists may be empty or name files that are gone, and a power failure may have interrupted dpkg.
repair_and_install() {
    if grep -q 'dpkg was interrupted' "$work/log"; then
        when_unlocked dpkg --configure --pending --force-confdef --force-confold
        if install_packages; then return; fi
    fi
    # One broken source need not matter.
    when_unlocked timeout 300 apt-get update --quiet
    grep '^[EW]:' "$work/log" >"$work/update"
    if install_packages; then return; fi
    head -n 3 "$work/update" >>"$work/log"
    fail "apt cannot install the package:"
}

: >"$work/log"
needed=
for package; do
    name=${package%:*} bytes=${package#*:}
    head -c "$bytes" >"$work/$name.deb"
    [ "$(wc -c <"$work/$name.deb")" -eq "$bytes" ] || fail "the copy of the package in /var/tmp is incomplete"
    # shellcheck disable=SC2016 # dpkg's variables
    found=$(dpkg-deb --show --showformat '${Package} ${Version}' "$work/$name.deb" 2>"$work/log") || fail "the package is damaged:"
    [ "$found" = "$name $version" ] || fail "the file has the name of $name $version, but contains $found"
    # shellcheck disable=SC2016 # dpkg's variables
    [ "$(dpkg-query --show --showformat '${db:Status-Status} ${Version}' "$name" 2>/dev/null)" = "installed $version" ] || needed=yes
done
if [ -n "$needed" ]; then install_packages || repair_and_install; fi

# The package restarts the daemon, unless the host's policy-rc.d forbids it.
daemon=$(systemctl show --property MainPID --value musterd)
# shellcheck disable=SC3013 # dash, bash and busybox have it
if [ "/proc/$daemon/exe" -ef /usr/lib/muster/runtime/bin/java ] && systemctl --quiet is-active musterd; then exit 0; fi
if ! systemctl restart musterd 2>"$work/log"; then
    journalctl --quiet --unit musterd --lines 8 --output cat >>"$work/log" 2>&1
    fail "musterd does not start:"
fi
