#!/bin/sh
# Builds the Dockerfile on standard input. Prints the image's configuration, its files and the build's warnings, or 'fails'.
set -eu
cat >Dockerfile
if ! docker build -t case -f Dockerfile --build-arg GIVEN=given context >log 2>&1; then
    echo fails
    sed -n 's/.*\(line [0-9]*\): buildah .* is too old.*/too old for \1/p' log
    exit
fi
docker inspect -f '{{json .Config}}' case
# shellcheck disable=SC2016 # for the container's shell
docker run --rm --network none --no-healthcheck -u 0 -w / --entrypoint /bin/sh case -c '
    PATH=/bin
    find /* -path /proc -prune -o -path /sys -prune -o -path /dev -prune -o -print | while read -r file; do
        case $file in /etc/host* | /etc/resolv.conf | /etc/mtab) continue ;; esac
        if [ -L "$file" ]; then more=$(stat -c %N "$file" | tr -d "\047"); more=${more#"$file"}
        elif [ -f "$file" ] && [ -z "${file##/w*}" ]; then more=" $(stat -c %h "$file") $(head -c 200 "$file" | tr -c "!-~" " ")"
        else more=; fi
        echo "$file $(stat -c "%A %u:%g" "$file")$more"
    done'
sed -n 's/.*\[Warning\] \(line [0-9]*\).*/warning at \1/p' log
