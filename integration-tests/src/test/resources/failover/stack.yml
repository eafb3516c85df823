# For the tests of the group 'failover', and for 'bench.sh failover'. The two guarded services run on nodes that have the
# label $STACK. All hosts share $DIR, where each write gets a line, in the order of the writes:
#   db       TIME TASK CLIENT ID   PostgreSQL has acknowledged it
#   writer   TIME TASK
x-guarded: &guarded
  placement: {constraints: ["node.labels.$STACK==yes"]}
services:
  db:
    image: postgres:15-alpine
    environment: {POSTGRES_HOST_AUTH_METHOD: trust, POSTGRES_INITDB_ARGS: --wal-segsize=1}
    hostname: "{{.Task.ID}}"
    volumes: [db:/var/lib/postgresql/data]
    ports: ["$PORT:5432"]
    deploy: {<<: *guarded, labels: {muster.failover: $MAX_LOSS}}
  writer:
    image: busybox
    hostname: "{{.Task.ID}}"
    command: [sh, -c, while echo $$EPOCHREALTIME $$HOSTNAME >>/shared/writer; do sleep 0.05; done]
    volumes: [$DIR:/shared]
    deploy: {<<: *guarded, labels: {muster.failover: 0s}}
  client:
    image: postgres:15-alpine
    environment: {NODE: "{{.Node.Hostname}}", PORT: $PORT}
    entrypoint: [sh, /client.sh]
    configs: [client.sh]
    volumes: [$DIR:/out]
    stop_signal: SIGKILL
    deploy: {mode: global}
configs:
  client.sh: {file: client.sh}
volumes:
  db: {labels: {muster.standby: 20s}}
