# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# Builds Muster from source with Maven. Needs $deploy; sourced after say.sh and jdk.sh.

# Tests upgrade from this commit, and some linters check only what has changed since.
# shellcheck disable=SC2034 # used by the callers
last_release=a46890f5

source_tree() { (cd "$deploy/.." && pwd); }

# Whether the last build is of another commit, which its jars name, or a source or a build file is newer.
needs_build() {
    local tree stamp
    tree=$(source_tree)
    stamp=$tree/deploy/target/built-by-scripts
    [ "$(cat "$stamp" 2>/dev/null)" = "$(commit_name)" ] || return 0
    [ -n "$(find "$tree" -name target -prune -o -name .git -prune -o \
        \( -path '*/src/main/*' -o -name pom.xml \) -newer "$stamp" -type f -print -quit)" ]
}

# The time of the commit that is built, in seconds since 1970; SOURCE_DATE_EPOCH if the caller has set it.
commit_time() {
    if [ -n "${SOURCE_DATE_EPOCH:-}" ]; then
        printf '%d\n' "$SOURCE_DATE_EPOCH"
    else
        git -C "$(source_tree)" log -1 --format=%ct 2>/dev/null || date +%s
    fi
}

muster_version() { sed -n 's|^ *<revision>\(.*\)</revision>|\1|p' "$(source_tree)/pom.xml"; }

commit_name() { git -C "$(source_tree)" rev-parse --short=8 HEAD 2>/dev/null || printf unknown; }

build_muster() {
    if ! needs_build; then
        step "build: up to date"
        return
    fi
    step "build: Maven, without tests and linters (the first time it also downloads the libraries)"
    build_with package -Dmaven.test.skip=true -DskipLinters
}

# With these arguments, each module's target/test.classpath names what its tests need.
write_classpaths=(dependency:build-classpath -Dmdep.outputFile=target/test.classpath)

# build_tests PHASE: also compiles tests and benchmarks, but runs none.
build_tests() {
    step "build: Maven, with the tests' classes"
    build_with "$1" -DskipTests -DskipLinters "${write_classpaths[@]}"
}

# build_with MAVEN-ARGUMENTS…
build_with() {
    local tree started commit time
    tree=$(source_tree)
    mkdir -p "$tree/deploy/target"
    # Maven only adds jars there, and one of an earlier version or of a renamed module would hide current classes.
    rm -f "$tree"/deploy/{cli,node}/target/{,lib/}muster-*.jar
    started=$(mktemp)
    commit=$(commit_name)
    printf '%s\n' "$commit" >"$started"
    # The same commit gives the same jars, whenever it is built.
    time=$(commit_time)
    # Maven's own libraries need these, or the JDK warns. They are not in .mvn/jvm.config, where an older JDK would refuse them
    # before Maven can say which JDK the build needs.
    local -x MAVEN_OPTS="--sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED ${MAVEN_OPTS:-}"
    # With -q, a build that fails because of a warning would not show the warning.
    MAVEN_OPTS+=" -Dorg.slf4j.simpleLogger.defaultLogLevel=error -Dorg.slf4j.simpleLogger.log.org.apache.maven.plugin.compiler=warn"
    # A script's background jobs ignore SIGINT, and so would the commands that tests interrupt.
    (cd "$tree" && env --default-signal=INT,QUIT timeout --foreground 60m mvn -B "$@" -Dmuster.commit="$commit" \
        -Dproject.build.outputTimestamp="$(date -u -d "@$time" +%FT%TZ)" >&2) || {
        rm -f "$started"
        die "the build failed, see above"
    }
    build_cache
    # The stamp has the build's start time, so that files edited during the build are built next time.
    mv "$started" "$tree/deploy/target/built-by-scripts"
}

# Each build writes the command's jar anew, and the cache belongs to one jar.
build_cache() {
    "$deploy/lib/startup-cache.sh" >&2 || say "the command's start-up cache could not be made; it works without, but starts slower"
}
