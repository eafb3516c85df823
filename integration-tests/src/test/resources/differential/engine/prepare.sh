#!/bin/sh
# prepare.sh IMAGE: makes the folder 'context', and the image 'base' from an image with busybox.
set -eu
umask 022
mkdir -p context/tree/sub context/tree/empty context/logs
cd context
echo one >one.txt
echo two >two.txt
echo 'echo ran "$@"' >run.sh
echo deep >tree/sub/deep
echo hidden >tree/.hidden
echo drop >logs/drop
echo keep >logs/keep
printf 'logs\n!logs/keep\n' >.dockerignore
chmod 750 run.sh tree/sub
chmod 700 tree
ln -s sub/deep tree/link
ln -s one.txt alias
tar -czf tree.tar.gz --owner=7 --group=8 --numeric-owner tree
docker build -q -t base - <<END
FROM $1 AS busybox
RUN mkdir -p /r/bin /r/etc /r/run /r/tmp && chmod 1777 /r/tmp && cp /bin/busybox /r/bin && cd /r && \\
    for name in sh env cat cp echo ls ln mkdir chown chmod rm touch id find stat head tr sleep pwd; do ln -s busybox bin/\$name; done && \\
    for lib in /lib /lib64 /usr/lib /usr/lib64; do if [ -e \$lib ]; then cp -a --parents \$lib .; fi; done && \\
    printf '%s\\n' root:x:0:0::/root:/bin/sh app:x:1000:1001::/home/app:/bin/sh >etc/passwd && \\
    printf '%s\\n' root:x:0: app:x:1001: extra:x:2000:app >etc/group
FROM scratch
COPY --from=busybox /r /
ENV PATH=/bin
CMD ["sh"]
END
docker build -q -t inheriting - <<END
FROM base
RUN mkdir -p /w/volume
VOLUME /w/volume
SHELL ["/bin/sh", "-ec"]
USER app
END
