# shellcheck shell=bash disable=SC2154 # the caller sets what this needs
# Builds Muster from source with Maven. Needs $deploy; sourced after say.sh and jdk.sh.

# Tests upgrade from this commit, and some linters check only what has changed since.
# shellcheck disable=SC2034 # used by the callers
last_release=d9b01b856

source_tree() { (cd "$deploy/.." && pwd); }

# Whether the last build is of another commit, which its jars name, or a source or a build file is newer.
needs_build() {
    local tree stamp
    tree=$(source_tree)
    stamp=$tree/deploy/target/built-by-scripts
    [ "$(cat "$stamp" 2>/dev/null)" = "$(commit_name)" ] || return 0
    [ -n "$(find "$tree" -name target -prune -o -name .git -prune -o \
        \( -path '*/src/main/*' -o -path '*/deploy/examples/*' -o -name pom.xml \) -newer "$stamp" -type f -print -quit)" ]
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

# The paths of the source, from its top, each with a NUL at its end. It may be an archive, without git.
source_files() {
    (cd "$(source_tree)" && find ./* .mvn \( -name target -o -name node_modules -o -name __pycache__ \) -prune -o -type f -print0 | LC_ALL=C sort -z)
}

# source_digest [PATTERN]: changes with every file whose path matches.
source_digest() { source_files | grep -zE "${1:-.}" | (cd "$(source_tree)" && xargs -0 sha256sum) | sha256sum | cut -c1-16; }

# The modules that have tests.
modules() { (cd "$(source_tree)" && printf '%s\n' {*,*/*}/src/test/java | sed 's#/src/test/java$##'); }

tests_stamp=$deploy/target/built-with-tests
maven_inputs='/src/(main|test/(java|resources))/|deploy/examples/|pom[.]xml$|^[.]mvn/'

tests_are_built() {
    local module
    if needs_build || [ "$(cat "$tests_stamp" 2>/dev/null)" != "$(source_digest "$maven_inputs")" ]; then return 1; fi
    for module in $(modules); do [ -e "$(source_tree)/$module/target/test.classpath" ] || return 1; done
}

# Also compiles tests and benchmarks, but runs none.
build_tests() {
    if tests_are_built; then
        step "build: up to date"
        return
    fi
    step "build: Maven, with the tests' classes"
    build_with_tests package -DskipLinters
}

# build_with_tests MAVEN-ARGUMENTS…: then each module's target/test.classpath names what its tests need.
build_with_tests() {
    local digest
    digest=$(source_digest "$maven_inputs")
    build_with "$@" -DskipTests dependency:build-classpath -Dmdep.outputFile=target/test.classpath
    printf '%s\n' "$digest" >"$tests_stamp"
}

# build_with MAVEN-ARGUMENTS…
build_with() {
    local tree started commit time messages
    tree=$(source_tree)
    mkdir -p "$tree/deploy/target"
    rm -f "$tests_stamp" "$tree/deploy/target/built-by-scripts"
    # Maven only adds jars there, and one of an earlier version or of a renamed module would hide current classes.
    rm -f "$tree"/deploy/{cli,node}/target/{muster-,lib/}*.jar
    # Nor does it delete the generated class of a message that is gone, which would not compile.
    messages=$(source_digest '[.]proto$')
    if [ "$(cat "$tree/proto/api/target/generated-from" 2>/dev/null)" != "$messages" ]; then
        rm -rf "$tree"/proto/{api,transport}/target
        mkdir "$tree/proto/api/target"
        printf '%s\n' "$messages" >"$tree/proto/api/target/generated-from"
    fi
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
    (cd "$tree" && umask 022 && env --default-signal=INT,QUIT timeout --foreground 60m mvn -B "$@" -Dmuster.commit="$commit" \
        -Dmuster.commit.time="$(date -u -d "@$time" +%FT%TZ)" >&2) || {
        rm -f "$started"
        die "the build failed, see above"
    }
    build_cache
    # The stamp has the build's start time, so that files edited during the build are built next time.
    mv "$started" "$tree/deploy/target/built-by-scripts"
}

# Each build writes the command's jar anew, and the cache belongs to one jar. The command also works without it.
build_cache() {
    "$deploy/lib/startup-cache.sh" || true
}
