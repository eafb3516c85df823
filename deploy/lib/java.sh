# shellcheck shell=sh disable=SC2034 # the caller uses what this sets
# Finds the Java that runs the muster command in a source checkout or on a laptop, and sets java. Sourced by bin/muster,
# so it starts other programs only where reading files has found no Java.

# Sets version to the feature version of the JDK or JRE in $1, or to 0.
version_of() {
    version=0
    [ -x "$1/bin/java" ] && [ -r "$1/release" ] || return 0
    while IFS='="' read -r key _ value _; do
        if [ "$key" = JAVA_VERSION ]; then
            value=${value%%.*}
            case $value in '' | *[!0-9]*) ;; *) version=$value ;; esac
        fi
    done <"$1/release"
}

java=
if [ -n "${JAVA_HOME:-}" ]; then
    version_of "$JAVA_HOME"
    [ "$version" -ge 25 ] && java=$JAVA_HOME/bin/java
fi
if [ -z "$java" ]; then
    newest=24
    for home in /usr/lib/jvm/*; do
        version_of "$home"
        if [ "$version" -gt "$newest" ]; then
            newest=$version java=$home/bin/java
        fi
    done
fi
# macOS names another JDK if it has none of that version.
if [ -z "$java" ] && [ -x /usr/libexec/java_home ]; then
    home=$(/usr/libexec/java_home -v 25+ 2>/dev/null)
    version_of "$home"
    [ "$version" -ge 25 ] && java=$home/bin/java
fi
# Version managers and Homebrew put links or scripts in Java's place, with no release file beside them: ask the program.
for program in ${JAVA_HOME:+"$JAVA_HOME/bin/java"} java; do
    [ -z "$java" ] || break
    version=$("$program" --version 2>/dev/null </dev/null)
    version=${version#* }
    version=${version%%[!0-9]*}
    if [ "${version:-0}" -ge 25 ]; then java=$program; fi
done
if [ -z "$java" ]; then
    echo "muster: error: needs Java 25 or newer, and finds none in JAVA_HOME ('${JAVA_HOME:-}'), under /usr/lib/jvm or on the PATH;" \
        "install one, or set JAVA_HOME" >&2
    exit 1
fi

# Not every macOS has the locale C.UTF-8.
if [ -x /usr/libexec/java_home ]; then locale=en_US.UTF-8; fi
