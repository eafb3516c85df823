# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# The daemon's start-up cache: the JVM's AOT cache of loaded classes and method profiles. deploy/node/docs/jvm.md has the
# reasons. Needs $java, $jars, $classpath and $flags; sourced by bin/musterd, after say.sh.

# Systemd sets the variable.
cache_directory=${CACHE_DIRECTORY:-$jars/cache}

# The name changes with the jars, the Java runtime and the launcher: the JVM would run old classes from an old cache.
cache_file() {
    local sum
    # shellcheck disable=SC2086 # the patterns of the class path, without the caches that lie beside the jars
    sum=$(IFS=: && stat -L -c '%s %y %z' ${classpath//\*/*.jar} "${java%/bin/java}/lib/modules" "$0" | sha256sum)
    printf '%s/musterd-%s.aot\n' "$cache_directory" "${sum:0:16}"
}

# The JVM checks the cache's checksums. At a random address, all of the cache would become private memory.
cache_flags=(-XX:+VerifySharedSpaces -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0)

# Does nothing if the JVM accepts the cache that is there. A running daemon keeps the file that it has mapped.
make_cache() {
    local cache
    cache=$(cache_file)
    run_java() { timeout --foreground 1h "$java" "${flags[@]}" -Xlog:aot=error -cp "$classpath" "$@" >>"$work/log" 2>&1; }
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    if ! run_java "${cache_flags[@]}" -XX:AOTMode=on -XX:AOTCache="$cache" -version; then
        mkdir -p "$cache_directory"
        exec 9>"$cache_directory/lock"
        flock 9
        rm -f "$cache_directory"/musterd*.aot
        mkdir "$work/cluster"
        if ! run_java -XX:AOTMode=record -XX:AOTConfiguration="$work/training" dev.muster.node.training.TrainingMain "$work/cluster" ||
            ! run_java -XX:AOTMode=create -XX:AOTConfiguration="$work/training" -XX:AOTCache="$cache_directory/musterd.aot"; then
            tail -20 "$work/log" >&2
            die "the start-up cache could not be made; the daemon works without it, but starts more slowly"
        fi
        [ "$cache" = "$(cache_file)" ] || die "Muster has changed while its start-up cache was made: try again"
        sync "$cache_directory/musterd.aot"
        mv "$cache_directory/musterd.aot" "$cache"
    fi
    say "musterd starts from $cache"
}
