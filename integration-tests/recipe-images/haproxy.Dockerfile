# Laid out like the official Alpine image: its user, configuration file and stop signal, and BusyBox's wget.
FROM debian:12-slim
RUN apt-get update && apt-get install -y --no-install-recommends haproxy busybox \
    && ln -s busybox /usr/bin/wget && rm -rf /var/lib/apt/lists/*
USER haproxy
STOPSIGNAL SIGUSR1
CMD ["haproxy", "-W", "-db", "-f", "/usr/local/etc/haproxy/haproxy.cfg"]
