# Laid out like etcd's own image: no shell, no entry point, and root as the user.
FROM debian:12-slim AS debian
RUN apt-get update && apt-get install -y --no-install-recommends etcd-server etcd-client \
    && mkdir /out && cp -L --parents $(ldd /usr/bin/etcd | grep -o '/[^ ]*') /out

FROM scratch
COPY --from=debian /out /
COPY --from=debian /usr/bin/etcd /usr/bin/etcdctl /usr/local/bin/
ENV PATH=/usr/local/bin
WORKDIR /var/lib/etcd
EXPOSE 2379 2380
CMD ["/usr/local/bin/etcd"]
