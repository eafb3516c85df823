# Redis with three members, each with a Sentinel beside it. Clients in this stack's network ask redis-1:26379,
# redis-2:26379 or redis-3:26379 for the master of "main". Redis and Sentinel have the same password.
services:
  redis:
    image: redis:7-alpine
    hostname: "redis-{{.Task.Slot}}"
    user: redis
    init: true
    command: sh /member.sh start
    pre_stop:
      - command: sh /member.sh hand-over
    stop_grace_period: 30s
    configs: [{source: member, target: /member.sh}]
    secrets: [redis_password]
    volumes: [data:/data]
    healthcheck:
      test: sh /member.sh check
      interval: 5s
      start_period: 5m
      start_interval: 2s
    deploy:
      replicas: 3
      placement: {max_replicas_per_node: 1}
      update_config: {delay: 10s}
      rollback_config: {delay: 10s}
      labels: {muster.unhealthy: keep}       # a replica without a master must stay, to become the next one
configs:
  member: {file: ./member.sh}
secrets:
  redis_password: {external: true}
volumes:
  data: {name: "{{.Service.Name}}-{{.Task.Slot}}"}
