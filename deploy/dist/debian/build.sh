# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# Makes the Debian packages of the tree in $root. Sourced by dist/build.sh.

# The revision is the commit's time and name, so that a later build of the same version sorts after an earlier one.
debian_version() { printf '%s-%s.%s\n' "$version" "$(date -u -d "@$SOURCE_DATE_EPOCH" +%Y%m%d.%H%M%S)" "$(commit_name)"; }

# install_file MODE SOURCE TARGET: TARGET is below the package's root.
install_file() { install -D -m "$1" "$2" "$package/$3"; }

package_files() {
    local documents=usr/share/doc/muster page section
    mkdir -p "$package/usr/lib/muster" "$package/usr/bin" "$package/usr/sbin" "$package/etc/muster/certs.d"
    cp -a "$root/bin" "$root/lib" "$root/runtime" "$package/usr/lib/muster/"
    # The licences of the runtime belong to the package's copyright.
    mkdir -p "$package/$documents"
    mv "$package/usr/lib/muster/runtime/legal" "$package/$documents/runtime"
    ln -s ../lib/muster/bin/muster "$package/usr/bin/muster"
    ln -s ../lib/muster/bin/musterd "$package/usr/sbin/musterd"
    install_file 644 "$root/completion/muster.bash" usr/share/bash-completion/completions/muster
    install_file 644 "$root/completion/muster.zsh" usr/share/zsh/vendor-completions/_muster
    for page in "$root"/man/*; do
        section=${page##*.}
        mkdir -p "$package/usr/share/man/man$section"
        gzip -9n <"$page" >"$package/usr/share/man/man$section/${page##*/}.gz"
    done
    mkdir -p "$package/lib/systemd/system"
    cp "$root"/systemd/*.service "$package/lib/systemd/system/"
    sed -i 's|/opt/muster/bin/musterd|/usr/sbin/musterd|; s|^Documentation=.*|Documentation=man:musterd(8)|' "$package"/lib/systemd/system/*.service
    mkdir -p "$package/usr/share/muster"
    cp -r "$root/monitoring" "$package/usr/share/muster/"
    install_file 644 "$dist/debian/musterd.default" etc/default/musterd
    install_file 644 "$root/needrestart.conf" etc/needrestart/conf.d/muster.conf
    install_file 644 "$dist/debian/copyright" "$documents/copyright"
    cp -r "$root"/{README.md,THIRD-PARTY-NOTICES.txt,sbom.cdx.json,deploy} "$package/$documents/"
    gzip -9n <"$root/CHANGELOG.md" >"$package/$documents/changelog.gz"
    debian_changelog | gzip -9n >"$package/$documents/changelog.Debian.gz"
    install_file 644 "$dist/debian/lintian-overrides" usr/share/lintian/overrides/muster
}

debian_changelog() {
    cat <<EOF
muster ($deb_version) stable; urgency=medium

  * What has changed is in changelog.gz.

 -- $(sed -n 's/^Maintainer: //p' "$dist/debian/control")  $(LC_ALL=C date -u -R -d "@$SOURCE_DATE_EPOCH")
EOF
}

package_scripts() {
    local script
    mkdir "$package/DEBIAN"
    printf '%s\n' /etc/default/musterd /etc/needrestart/conf.d/muster.conf >"$package/DEBIAN/conffiles"
    for script in preinst postinst prerm postrm; do install -m 755 "$dist/debian/$script" "$package/DEBIAN/"; done
}

# Docker's command, socket and unit, as links to Muster's.
docker_files() {
    local script
    mkdir -p "$package/usr/bin" "$package/usr/share/doc" "$package/usr/share/man/man1" "$package/usr/lib/tmpfiles.d"
    ln -s muster "$package/usr/bin/docker"
    ln -s muster "$package/usr/share/doc/muster-docker"
    ln -s muster.1.gz "$package/usr/share/man/man1/docker.1.gz"
    echo 'L+ /run/docker.sock - - - - muster/docker.sock' >"$package/usr/lib/tmpfiles.d/muster-docker.conf"
    # The alias brings along the drop-ins that were written for Docker. This one comes last, in case they start dockerd.
    install_file 644 "$dist/debian/docker.conf" lib/systemd/system/musterd.service.d/zz-muster-docker.conf
    ln -s musterd.service "$package/lib/systemd/system/docker.service"
    install_file 644 "$dist/debian/docker.lintian-overrides" usr/share/lintian/overrides/muster-docker
    for script in preinst postinst postrm; do install_file 755 "$dist/debian/docker.$script" "DEBIAN/$script"; done
}

# The packages of the system's libraries that the runtime and Netty are linked with. They depend on who has built the JDK.
library_packages() {
    local binaries library glibc
    mapfile -t binaries < <(find "$root" -type f \( -name '*.so' -o -path '*/bin/java' -o -name jspawnhelper \))
    # Muster is not tried with a C library before 2.31.
    glibc=$({ echo 2.31 && readelf --version-info "${binaries[@]}" | sed -n 's/.*Name: GLIBC_\([0-9.]*\) .*/\1/p'; } | sort -V | tail -1)
    for library in $(readelf --dynamic "${binaries[@]}" | sed -n 's/.*(NEEDED).*\[\(.*\)\]/\1/p' | sort -u); do
        case $library in
        ld-linux-* | libc.so.6 | libdl.so.2 | libm.so.6 | libpthread.so.0 | librt.so.1) echo "libc6 (>= $glibc)" ;;
        libgcc_s.so.1) echo libgcc-s1 ;;
        libstdc++.so.6) echo libstdc++6 ;;
        libz.so.1) echo zlib1g ;;
        *) [ -n "$(find "$root" -name "$library")" ] || die "the runtime needs $library: add its package to dist/debian/build.sh" ;;
        esac
    done | sort -u | paste -sd, | sed 's/,/, /g'
}

# make_deb NAME ARCHITECTURE CONTROL: makes a package of the files in $package.
make_deb() {
    local file=$out/${1}_${deb_version}_$2.deb
    sed -e "s/@VERSION@/$deb_version/; s/@ARCHITECTURE@/$2/; s/@LIBRARIES@/$libraries/" \
        -e "s/@SIZE@/$(du -sk --apparent-size --exclude DEBIAN "$package" | cut -f1)/" "$dist/debian/$3" >"$package/DEBIAN/control"
    (cd "$package" && find . -path ./DEBIAN -prune -o -type f -printf '%P\0' | LC_ALL=C sort -z | xargs -0 md5sum >DEBIAN/md5sums)
    chmod -R u=rwX,go=rX "$package"
    find "$package" -exec touch -h -d "@$SOURCE_DATE_EPOCH" {} +
    dpkg-deb --root-owner-group -Zxz -z0 --build "$package" "$file" >/dev/null
    say "$file ($(du -h "$file" | cut -f1))"
}

build_deb() {
    local package=$work/deb deb_version libraries
    deb_version=$(debian_version)
    libraries=$(library_packages)
    package_files
    package_scripts
    make_deb muster "$architecture" control
    package=$package-docker
    docker_files
    make_deb muster-docker all docker.control
}
