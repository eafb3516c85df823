# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# Makes the Java runtime of the package for $architecture, from the modules of the JDK in $jdk, or else of the one in
# $JAVA_HOME. Needs $strip; sourced after say.sh.

# The modules that jdeps lists, except those that libraries use only if present (java.desktop, java.sql, java.xml, jdk.jfr),
# and java.security.jgss, which Apache HttpClient needs only for Kerberos.
modules=java.base,java.logging,java.management,java.naming,java.net.http,jdk.management,jdk.net,jdk.unsupported

# keep_providers FILE: keeps only those security providers in FILE that the modules contain. A JVM looks for a missing
# provider on the class path, and loads Bouncy Castle's while doing so, which costs 4 MB.
keep_providers() {
    local number=0 provider
    sed -i '/^security\.provider\.[0-9]/d' "$1"
    for provider in SUN SunRsaSign SunEC SunJSSE SunJCE; do
        number=$((number + 1))
        printf 'security.provider.%d=%s\n' "$number" "$provider" >>"$1"
    done
}

architecture_of() { readelf --file-header "$1" | sed -n 's/^ *Machine:.*X86-64$/amd64/p; s/^ *Machine: *AArch64$/arm64/p'; }

# build_runtime DIRECTORY: the modules are not compressed, since a JVM maps compressed ones into its memory and copies others.
# There is no cache of the JDK's classes: it would cost the daemon 2 MB of memory.
build_runtime() {
    "$JAVA_HOME/bin/jlink" -J-XX:+UseSerialGC -J-XX:TieredStopAtLevel=1 ${jdk:+--module-path "$jdk/jmods"} --add-modules "$modules" \
        --strip-java-debug-attributes --exclude-files '**.debuginfo' --no-header-files --no-man-pages --output "$1" >&2 ||
        die "the jlink of $JAVA_HOME cannot link the modules of ${jdk:-that JDK}, see above; both must be of the same Java release"
    [ "$(architecture_of "$1/bin/java")" = "$architecture" ] || die "the JDK in ${jdk:-$JAVA_HOME} is not for $architecture"
    keep_providers "$1/conf/security/java.security"
    rm -f "$1/lib/jrt-fs.jar" "$1/lib/jexec" "$1/bin/keytool"
    # Muster trusts the authorities of the host that it runs on, not those of the host that built it.
    rm "$1/lib/security/cacerts"
    find "$1" -type f \( -name '*.so' -o -path '*/bin/java' -o -name jspawnhelper \) -exec "$strip" --strip-unneeded {} +
}
