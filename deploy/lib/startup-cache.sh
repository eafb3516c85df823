#!/bin/bash
# Makes the cache that lets the muster command start in half of the time. It has the classes that typical commands load, parsed and
# checked. Each build and each installation runs this; without the cache the command works too.
set -euo pipefail
here=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
# shellcheck source=say.sh
. "$here/say.sh"
root=${here%/*}

if [ -d "$here/cli" ]; then
    jars=$here/cli training=$here/training java=$root/runtime/bin/java
else
    jars=$root/cli/target training=$root/packaging/target/classes
    # shellcheck source=java.sh
    . "$here/java.sh"
fi

# train CLASS ARGUMENT…
train() {
    LC_ALL=C.UTF-8 timeout --foreground 10m "$java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:+DisplayVMOutputToStderr \
        -Xshare:off -XX:DumpLoadedClassList="$1.list" -cp "$jars/*:$jars/lib/*:$training" "$@" >/dev/null
}

# Works in the cache's folder, because the command's options are split at spaces.
make_cache() {
    mkdir "$jars/cache" && cd "$jars/cache" &&
        train dev.muster.packaging.training.TrainingMain &&
        train dev.muster.cli.MusterMain --help &&
        # Only the names: the numbers in the two lists would clash.
        sed -e '/^#/d; /^@cp/d; \#dev/muster/packaging/#d; s/ id: [0-9]*$//' ./*.list | LC_ALL=C sort -u >classes &&
        MUSTER_JAVA_OPTS="-Xshare:dump -XX:SharedClassListFile=classes -XX:SharedArchiveFile=new.jsa" timeout --foreground 10m "$root/bin/muster" &&
        rm ./*.list classes &&
        # The command does not check the cache, so it must never see a part of one.
        sync new.jsa &&
        mv new.jsa muster.jsa
}

[ -w "$jars" ] || die "cannot write to $jars: run this as the owner of that folder, usually root"
# This takes 220 MiB. If the host has less to spare, the kernel ends this instead of a container.
if [ -w /proc/self/oom_score_adj ]; then echo 1000 >/proc/self/oom_score_adj; fi
# All users share the cache, so the caller's Java options must not change it.
unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
umask 022
say "making the start-up cache of the muster command"
rm -rf "$jars/cache"
if ! log=$(make_cache 2>&1); then
    sed '/^[[:space:]]*at /d' <<<"$log" | tail -5 >&2
    rm -rf "$jars/cache"
    die "could not make the cache, which needs 40 MB in $jars and a writable /tmp. The muster command works, but starts more slowly." \
        "To try again, run $here/startup-cache.sh"
fi
