#!/bin/bash
# Runs typical commands with the jars of the last build, and prints the classes that they load: `startup-classes.sh [JAVA]`.
set -euo pipefail
deploy=$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")
java=${1:-}
# shellcheck source=java.sh
if [ -z "$java" ]; then . "$deploy/lib/java.sh"; fi
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# train CLASS ARGUMENT…
train() {
    LC_ALL=C.UTF-8 "$java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xshare:off -XX:DumpLoadedClassList="$work/$1" \
        -cp "$deploy/cli/target/*:$deploy/cli/target/lib/*:$deploy/packaging/target/classes" "$@" >/dev/null
}

train dev.muster.packaging.training.TrainingMain
train dev.muster.cli.MusterMain --help
# Only the names, sorted: the rest of the JVM's lists differs from run to run.
sed -e '/^#/d; /^@cp/d; \#dev/muster/packaging/#d; s/ id: [0-9]*$//' "$work"/* | LC_ALL=C sort -u
