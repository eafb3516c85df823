# PostgreSQL with three members, of which Patroni makes one the primary. Clients in the network STACK_clients connect
# to primary:5432. They cannot reach etcd or Patroni's API, which have no password.
include: [../etcd/stack.yml]
services:
  postgres:
    image: patroni:15
    build: .
    hostname: "postgres-{{.Task.Slot}}"
    init: true
    shm_size: 256m
    stop_grace_period: 2m                    # Patroni hands over when it gets the stop signal
    configs: [{source: patroni, target: /etc/patroni.yml}]
    secrets: [postgres_password, replication_password]
    volumes: [data:/var/lib/postgresql]
    healthcheck:
      test: curl -fsS -o /dev/null 'http://127.0.0.1:8008/read-only?lag=16MB'   # the primary, or a replica that has caught up
      interval: 5s
      start_period: 5m
      start_interval: 2s
    deploy:
      replicas: 3
      placement: {max_replicas_per_node: 1}
      update_config: {delay: 10s}
      rollback_config: {delay: 10s}
      labels: {muster.unhealthy: keep}       # a restart would interrupt a recovery, or the copying of the data
  primary:
    image: haproxy:3.2-alpine
    configs: [{source: haproxy, target: /usr/local/etc/haproxy/haproxy.cfg}]
    networks: [default, clients]
    stop_signal: SIGTERM                     # do not wait for pooled connections, which never end
    healthcheck:
      test: wget -q -O /dev/null http://127.0.0.1:8404/
      interval: 5s
      start_period: 5m
      start_interval: 2s
    deploy:
      replicas: 2
      placement: {max_replicas_per_node: 1}
      labels: {muster.unhealthy: keep}
configs:
  patroni: {file: ./patroni.yml, template_driver: golang}
  haproxy: {file: ./haproxy.cfg}
secrets:
  postgres_password: {external: true}
  replication_password: {external: true}
networks:
  clients:
volumes:
  data: {name: "{{.Service.Name}}-{{.Task.Slot}}"}
