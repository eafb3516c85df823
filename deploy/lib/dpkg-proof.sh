#!/bin/bash
# Tests the Debian packages on a host that was installed from the archive: `dpkg-proof.sh MUSTER MUSTER_DOCKER` in a new
# mount namespace. dpkg works on a copy of this machine that exists only there. The copy's systemctl only records its
# calls.
set -euo pipefail
# shellcheck source=say.sh
. "$(dirname "$(readlink -f "$0")")/say.sh"
package=$(realpath "$1")
settings=/etc/default/musterd
unit=/etc/systemd/system/musterd.service

copy_machine() {
    local place=/mnt part
    mount -t tmpfs none "$place"
    mkdir "$place"/{new,work,machine}
    mount -t overlay -o "lowerdir=/,upperdir=$place/new,workdir=$place/work" none "$place/machine"
    host=$place/machine
    for part in proc dev; do mount --rbind "/$part" "$host/$part"; done
    mount -t tmpfs none "$host/run"
    mkdir -p "$host/run/systemd/system" "$host/run/lock" "$host/run/muster"
    cp "$package" "$host/muster.deb"
    rm -f "$host/usr/sbin/policy-rc.d" "$host/usr/bin/systemctl"
    cat >"$host/usr/bin/systemctl" <<'END'
#!/bin/sh
case "$*" in
*is-enabled*) echo enabled ;;
*start* | *stop*) for word; do [ "${word#-}" = "$word" ] && printf '%s ' "$word"; done >>/calls ;;
esac
exit 0
END
    chmod 755 "$host/usr/bin/systemctl"
}

# Creates the files of an installation from the archive, with custom settings.
install_archive() {
    mkdir -p "$host/opt/muster/man" "$host/usr/local/share/man/man1"
    touch "$host/opt/muster/man/muster.1" "$host/usr/local/share/man/man1/muster.1"
    ln -sf /opt/muster/bin/muster "$host/usr/local/bin/muster"
    echo ExecStart=/opt/muster/bin/musterd >"$host$unit"
    install -D /dev/null "$host/usr/local/lib/systemd/system/musterd-cache.service"
    install -D /dev/null "$host/etc/needrestart/conf.d/muster-archive.conf"
    echo MUSTER_HEAP=2g >"$host$settings"
}

spoil_package() {
    local file
    for file in "$settings" /etc/needrestart/conf.d/muster.conf /usr/bin/dpkg; do install -D /dev/null "$host/spoilt$file"; done
    dpkg-deb --control "$package" "$host/spoilt/DEBIAN"
    dpkg-deb -Znone --build "$host/spoilt" "$host/spoilt.deb" >&2
}

# is EXPECTED ACTUAL WHAT
is() { [ "$1" = "$2" ] || die "$3: '$2' instead of '$1'"; }

on_copy() { chroot "$host" env DEBIAN_FRONTEND=noninteractive "$@" </dev/null >&2; }

copy_machine
install_archive
# An installation that fails, because another package has the same file, changes nothing.
spoil_package
if on_copy dpkg --force-depends --install /spoilt.deb; then die "a package with a file of another one is installed"; fi
is MUSTER_HEAP=2g "$(cat "$host$settings")" "settings after an installation that failed"
on_copy _JAVA_OPTIONS=-XX:-UseCompressedOops dpkg --force-depends --install /muster.deb
is MUSTER_HEAP=2g "$(cat "$host$settings")" "settings after the installation"
for gone in "$unit" /usr/local/{bin/muster,share/man/man1/muster.1,lib/systemd/system/musterd-cache.service} /etc/needrestart/conf.d/muster-archive.conf; do
    if [ -e "$host$gone" ] || [ -L "$host$gone" ]; then die "the archive's $gone hides the package's"; fi
done
# shellcheck disable=SC2016 # Perl, which is how needrestart reads these files
is 0 "$(perl -e 'do $_ for @ARGV; print map { $nrconf{override_rc}{$_} } grep { "musterd.service" =~ $_ } keys %{$nrconf{override_rc}}' \
    "$host"/etc/needrestart/conf.d/muster.conf)" "whether needrestart restarts the daemon"
is "restart musterd.service " "$(cat "$host/calls")" "asked of systemd by the installation"
is 1 "$(MUSTER_JAVA_OPTS=-Xlog:class+load chroot --userspec nobody "$host" /usr/bin/muster --version | grep -c 'MusterMain source: shared')" \
    "whether a user's command starts from the cache"

# Install muster-docker in place of Docker, then remove it.
cp "$2" "$host/docker.deb"
install -D /dev/null "$host/var/lib/docker/volumes/metadata.db"
on_copy dpkg --force-depends --force-conflicts --force-overwrite --install /docker.deb
is "$(chroot "$host" /usr/bin/muster --version)" "$(chroot "$host" /usr/bin/docker --version)" "the docker command"
is muster/docker.sock "$(chroot "$host" readlink /var/run/docker.sock)" "Docker's socket"
on_copy dpkg --remove muster-docker
[ ! -L "$host/run/docker.sock" ] || die "Docker's socket outlives muster-docker"
[ -e "$host/var/lib/docker/volumes/metadata.db" ] || die "muster-docker has removed Docker's data"

# A user has stopped the daemon, which leaves containerd running, and then removes the package.
rm "$host/calls"
echo "$$ 1" >"$host/run/muster/containerd.pid"
mount --mkdir -t tmpfs muster-secrets "$host/run/muster/secrets/task"
echo swordfish >"$host/run/muster/secrets/task/0"
on_copy dpkg --remove muster
[ ! -e "$host/usr/lib/muster" ] || die "the start-up cache outlives the package"
[ ! -e "$host/run/muster/secrets/task/0" ] || die "a task's secret outlives the package"
is "start musterd.service stop musterd.service " "$(cat "$host/calls")" "asked of systemd by the removal"
is MUSTER_HEAP=2g "$(cat "$host$settings")" "settings after the removal"
