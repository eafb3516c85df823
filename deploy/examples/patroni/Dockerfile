FROM debian:12-slim
# Without the first line, the package would create a database.
RUN mkdir /etc/postgresql-common && echo 'create_main_cluster = false' >/etc/postgresql-common/createcluster.conf \
    && apt-get update \
    && apt-get install -y --no-install-recommends postgresql-15 patroni python3-etcd curl \
    && rm -rf /var/lib/apt/lists/*
ENV PATH=/usr/lib/postgresql/15/bin:$PATH LANG=C.UTF-8 PATRONICTL_CONFIG_FILE=/etc/patroni.yml
USER postgres
CMD ["patroni", "/etc/patroni.yml"]
