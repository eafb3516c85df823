# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# Tests of the Debian packages and of the archives. Needs $deploy, $tree and leave_out; sourced after tally.sh.

# shellcheck source=../architecture.sh
. "$deploy/lib/architecture.sh"
dist=$deploy/dist/target
own=$(own_architecture)

build_package() {
    rm -rf "$dist"
    "$deploy/dist/build.sh"
    cp "$dist/SHA256SUMS" "$dist/sums"
}

# file_sums FOLDER: the checksum of each file in its archive for hosts.
file_sums() {
    # shellcheck disable=SC2016 # expanded by tar's shell
    tar -xzf "$1"/muster-*-linux-"$own".tar.gz --to-command 'echo "$(sha256sum | cut -c1-64) $TAR_FILENAME"'
}

# The packages from which a cluster is upgraded: host by host from the last release, and by a common restart from 0.2.0.
build_release() {
    local status=0
    { "$deploy/dist/released.sh" && "$deploy/dist/released.sh" a46890f5; } || status=$?
    if [ "$status" -ne 3 ]; then return "$status"; fi
    leave_out "the upgrade from the last release" "it needs the git history"
}

# with_package COMMAND…: its clusters run the package as users do, with its runtime, its flags and its start-up caches.
with_package() {
    local -x MUSTER_PACKAGE
    MUSTER_PACKAGE=$(mktemp -d /tmp/muster-package.XXXX)
    dpkg-deb -x "$dist"/muster_*_"$own".deb "$MUSTER_PACKAGE"
    "$MUSTER_PACKAGE/usr/lib/muster/lib/startup-cache.sh"
    "$MUSTER_PACKAGE/usr/sbin/musterd" --make-cache
    "$@"
    rm -rf "$MUSTER_PACKAGE"
}

# Builds everything again as someone who checks a release would: with another folder, time zone, language and umask.
test_second_build() {
    local copy
    step "dist/build.sh again"
    copy=$(mktemp -d /tmp/muster-source.XXXX)
    tar -C "$tree" --exclude target --exclude node_modules -cf - . | tar -C "$copy" --no-same-owner -xpf -
    if ! (umask 077 && TZ=Asia/Tokyo LC_ALL=C "$copy/deploy/dist/build.sh"); then
        fail "dist/build.sh in another folder"
    elif (cd "$copy/deploy/dist/target" && sha256sum --quiet -c "$dist/sums" >&2); then
        pass
    else
        diff <(file_sums "$dist") <(file_sums "$copy/deploy/dist/target") >&2 || true
        fail "dist/build.sh makes other bytes the second time"
    fi
    rm -rf "$copy"
}

# has_code FOLDER ARCHITECTURE WHAT: checks that there is native code for no other architecture or system, also inside jars.
has_code() {
    local found
    found=$(python3 "$tree/integration-tests/src/test/python/native_code.py" "$1")
    if [ "$found" = "$2" ]; then pass; else fail "$3 has native code for '${found//$'\n'/, }' instead of '$2'"; fi
}

# has_contents FOLDER DOCUMENTS WHAT: checks that the SBOM has Maven's checksums of exactly these jars, and that the notices
# name all its components.
has_contents() {
    local url listed=$2/sbom.cdx.json
    check diff <(find "$1" -name '*.jar' -exec sha256sum {} + | cut -c1-64 | sort) \
        <(jq -r '.components[].hashes[]? | select(.alg == "SHA-256").content' "$listed" | sort)
    for url in $(jq -r '.components[] | select(.group != "dev.muster").purl' "$listed"); do
        grep -qF "$url" "$2/THIRD-PARTY-NOTICES.txt" || fail "the notices of $3 lack $url"
    done
}

# check_package ARCHITECTURE
check_package() {
    local root lib
    root=$(mktemp -d /tmp/muster-package.XXXX)
    lib=$root/usr/lib/muster/lib
    dpkg-deb -x "$dist"/muster_*_"$1".deb "$root"
    has_code "$lib/native" "$1" "the package for $1"
    has_code "$lib/../runtime" "$1" "the runtime for $1"
    has_contents "$lib/.." "$root/usr/share/doc/muster" "the package for $1"
    if compgen -G "$lib/native/libnetty_transport_native_epoll_*.so" >/dev/null; then pass; else fail "the package for $1 has no epoll"; fi
    if compgen -G "$lib/native/libnetty_tcnative_linux_*.so" >/dev/null; then pass; else fail "the package for $1 has no BoringSSL"; fi
    rm -rf "$root"
}

test_other_architecture() {
    local other
    other=$(other_architecture "$own")
    step "dist/build.sh --arch $other"
    if ! "$deploy/dist/fetch-jdk.sh" "$other" >/dev/null; then
        leave_out "the package for $other" "its JDK could not be fetched"
    elif "$deploy/dist/build.sh" --arch "$other"; then
        check_package "$other"
        if (cd "$dist" && sha256sum --quiet -c sums >&2); then pass; else fail "the build for $other changes the files for $own"; fi
        check diff "$dist/SHA256SUMS" <(cd "$dist" && LC_ALL=C.UTF-8 && sha256sum muster*.{deb,tar.gz})
    else
        fail "dist/build.sh --arch $other"
    fi
}

# The archive for laptops, behind a link on the PATH. The only Java is on the PATH too.
test_laptop_archive() {
    local root answer
    root=$(mktemp -d "/tmp/muster laptop.XXXX")
    tar -C "$root" -xzf "$dist"/muster-cli-*.tar.gz
    has_code "$root" "" "the archive for laptops"
    mkdir "$root/bin"
    tar -C "$root" -xzf "$dist"/muster-*-linux-"$own".tar.gz
    has_contents "$root/muster-cli" "$root/muster-cli" "the archive for laptops"
    has_contents "$root/muster" "$root/muster" "the archive for hosts"
    ln -s ../muster-cli/bin/muster ../muster/runtime/bin/java "$root/bin/"
    # shellcheck disable=SC2016 # expanded in the namespace
    answer=$(echo 'services: {web: {image: nginx, command: [Grüße]}}' | unshare --mount bash -euc '
        mount -t tmpfs none /usr/lib/jvm
        exec env -i PATH="$1/bin:/usr/bin:/bin" muster stack config -c -' laptop "$root" 2>&1) || true
    case $answer in *Grüße*) pass ;; *) fail "the archive for laptops: $answer" ;; esac
    rm -rf "$root"
}

# Uses what build_package has made.
test_packages() {
    step "lintian"
    check lintian --fail-on error "$dist"/muster*_{"$own",all}.deb
    check_package "$own"
    test_other_architecture
    step "the archive for laptops"
    test_laptop_archive
    step "install.sh of the archive"
    check installs "$dist"/muster-*-linux-"$own".tar.gz
    step "the package on a host that had the archive"
    check unshare --mount "$deploy/lib/dpkg-proof.sh" "$dist"/muster_*_"$own".deb "$dist"/muster-docker_*.deb
}

# The package's daemon makes its start-up cache without root and without a network, and never depends on it.
test_daemon_cache() {
    local root directory cache options
    step "musterd --make-cache"
    root=$(mktemp -d /tmp/muster-package.XXXX)
    dpkg-deb -x "$dist"/muster_*_"$own".deb "$root"
    directory=$root/usr/lib/muster/lib/node/cache
    install -d -o nobody "$directory"
    # takes_classes_from SOURCE [JAVA OPTIONS]
    takes_classes_from() {
        MUSTERD_JAVA_OPTS="-Xlog:class+load ${2:-}" "$root/usr/sbin/musterd" --version >"$root/classes" &&
            grep -q "MusterdMain source: $1" "$root/classes"
    }
    if unshare --net sh -c 'cd / && ip link set lo up && exec setpriv --reuid nobody --regid nogroup --clear-groups "$@"' \
        make "$root/usr/sbin/musterd" --make-cache; then
        cache=$(compgen -G "$directory/*.aot")
        if takes_classes_from shared; then pass; else fail "the daemon does not use its cache"; fi
        if grep -qaE 'SWMTKN-1-[0-9a-z]{50}|PRIVATE KEY-----.?M' "$cache"; then fail "a token or a key in the daemon's cache"; else pass; fi
        for options in -XX:+Use{Serial,Shenandoah,Z}GC -Xmx40g -Xshare:off; do
            if takes_classes_from '' "$options"; then pass; else fail "the daemon's cache, with $options"; fi
        done
        cp "$cache" "$root/whole"
        printf damaged | dd of="$cache" bs=1M seek=20 conv=notrunc status=none
        if takes_classes_from file; then pass; else fail "the daemon's cache, damaged"; fi
        mv "$root/whole" "$cache"
        touch "$root"/usr/lib/muster/lib/node/muster-node-*.jar
        if takes_classes_from file; then pass; else fail "the daemon's cache, after a change of a jar"; fi
    else
        fail "musterd --make-cache"
    fi
    rm -rf "$root"
}

# installs ARCHIVE: installs as on a real host, but into folders that only this test can see.
installs() {
    local outcome=0
    # shellcheck disable=SC2016 # expanded in the namespace
    unshare --mount bash -euc '
        for place in /usr/lib/jvm /opt/muster /usr/local/bin /usr/local/share/man /usr/local/lib /etc/systemd/system /etc/needrestart /usr/share/bash-completion; do
            mkdir -p "$place"
            mount -t tmpfs none "$place"
        done
        install -D /dev/null /opt/muster/lib/node/earlier.jar
        touch /etc/systemd/system/musterd-cache.service
        tar -C /opt -xzf "$1"
        /opt/muster/install.sh
        [ ! -e /opt/muster/lib/node/earlier.jar ] || { echo "the jars of an earlier version stay"; exit 1; }
        cmp /opt/muster/needrestart.conf /etc/needrestart/conf.d/muster-archive.conf
        MUSTER_JAVA_OPTS=-Xlog:class+load muster --version | grep "MusterMain source: shared"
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
        if command -v systemd-analyze >/dev/null; then systemd-analyze verify musterd{,-cache}.service; fi
        # As "systemctl mask" does.
        ln -s /dev/null /etc/systemd/system/musterd-cache.service
        /opt/muster/install.sh
        [ -L /etc/systemd/system/musterd-cache.service ] || { echo "the installation has unmasked the unit of the cache"; exit 1; }
    ' installs "$1" >&2 || outcome=$?
    rmdir --ignore-fail-on-non-empty /opt/muster || true
    return "$outcome"
}
