# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# Tests of the Debian package and of the archive. Needs $deploy; sourced after tally.sh.

dist=$deploy/dist/target

test_package_build() {
    lower_priority
    step "dist/build.sh, twice"
    rm -rf "$dist"
    if "$deploy/dist/build.sh" && (cd "$dist" && sha256sum muster*.deb muster*.tar.gz >sums); then pass; else fail "dist/build.sh"; fi
    # Simulates another machine: a different time zone, language and umask.
    if (umask 077 && TZ=Asia/Tokyo LC_ALL=C "$deploy/dist/build.sh") && (cd "$dist" && sha256sum --quiet -c sums >&2); then
        pass
    else
        fail "dist/build.sh makes other bytes the second time"
    fi
    step "lintian"
    if lintian --fail-on error "$dist"/muster*.deb >&2; then pass; else fail "lintian"; fi
}

# Uses what test_package_build has made.
test_package() {
    local root
    await_job test_package_build
    step "install.sh of the archive"
    if installs "$dist"/muster-*.tar.gz; then pass; else fail "install.sh"; fi
    step "the package on a host that had the archive"
    if unshare --mount "$deploy/lib/dpkg-proof.sh" "$dist"/muster_*.deb "$dist"/muster-docker_*.deb; then pass; else fail "dpkg-proof.sh"; fi
    step "the guide's stack on hosts that have the package, and no JDK"
    root=$(mktemp -d /tmp/muster-package.XXXX)
    dpkg-deb -x "$dist"/muster_*.deb "$root"
    if MUSTER_PACKAGE=$root MUSTER_QUICKSTART_DIR=$root/hosts "$deploy/quickstart.sh" >&2; then pass; else fail "quickstart.sh, package"; fi
    check_daemon_logs "$root/hosts"
    MUSTER_QUICKSTART_DIR=$root/hosts "$deploy/quickstart.sh" --down || fail "quickstart.sh --down, package"
    rm -rf "$root"
}

# installs ARCHIVE: installs as on a real host, but into folders that only this test can see.
installs() {
    local outcome=0
    # shellcheck disable=SC2016 # expanded in the namespace
    unshare --mount bash -euc '
        for place in /usr/lib/jvm /opt/muster /usr/local/bin /usr/local/share/man /etc/systemd/system /usr/share/bash-completion; do
            mkdir -p "$place"
            mount -t tmpfs none "$place"
        done
        install -D /dev/null /opt/muster/lib/node/earlier.jar
        tar -C /opt -xzf "$1"
        /opt/muster/install.sh
        [ ! -e /opt/muster/lib/node/earlier.jar ] || { echo "the jars of an earlier version stay"; exit 1; }
        muster --version
        musterd --version
        completed=$(bash -euc ". /usr/share/bash-completion/completions/muster
            COMP_WORDS=(muster serv) COMP_CWORD=1 COMP_LINE=\"muster serv\" COMP_POINT=11
            _muster
            printf %s \"\${COMPREPLY[*]}\"")
        [ "$completed" = service ] || { echo "bash completes serv to $completed"; exit 1; }
        completed=$(zsh -fc "autoload -Uz compinit && compinit -u -D
            source <(muster completion zsh)
            compadd() { print -rn -- \${@[-1]}; }
            words=(muster serv) CURRENT=2
            _muster")
        [ "$completed" = service ] || { echo "zsh completes serv to $completed"; exit 1; }
        if command -v systemd-analyze >/dev/null; then systemd-analyze verify /etc/systemd/system/musterd.service; fi
    ' installs "$1" >&2 || outcome=$?
    rmdir --ignore-fail-on-non-empty /opt/muster || true
    return "$outcome"
}
