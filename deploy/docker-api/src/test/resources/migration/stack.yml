version: "3.9"
services:
  web:
    image: 10.99.0.254:5000/busybox:1.36
    entrypoint: [/bin/sleep]
    command: "3600"
    hostname: "web-{{.Task.Slot}}"
    user: "1000:1000"
    working_dir: /tmp
    init: true
    tty: true
    stdin_open: true
    read_only: true
    stop_signal: SIGINT
    stop_grace_period: 1s
    environment: {B: two, A: one, A1: "", A_B: x}
    labels: {tier: front, empty: ""}
    extra_hosts: ["zeta:10.1.0.2", "alpha:10.1.0.3", "beta:10.1.0.1"]
    dns: [10.1.0.54, 10.1.0.53]
    dns_search: [b.test, a.test]
    cap_add: [net_admin, CHOWN]
    cap_drop: [MKNOD, audit_write]
    sysctls: {net.core.somaxconn: 1024}
    ulimits: {nproc: 500, nofile: {soft: 1000, hard: 2000}, core: 0}
    healthcheck: {test: "true", interval: 30s, retries: 2, start_period: 1s}
    logging: {driver: json-file, options: {max-size: 1m}}
    networks:
      front: {aliases: [www, site]}
      back:
      default:
      fixed:
    ports: ["8081:81", "8080:80", "8080:80/udp", "90", {target: 82, published: 8082, mode: host}]
    secrets: [token, {source: password, target: pw, uid: "1000", mode: 0400}, {source: token, target: again}]
    configs: [{source: site, target: /etc/site}, motd]
    volumes:
      - data:/data
      - /etc/hostname:/host:ro
      - /var/run/docker.sock:/var/run/docker.sock
      - {type: volume, source: cache, target: /cache, volume: {nocopy: true}}
      - {type: tmpfs, target: /scratch, tmpfs: {size: 1000000}}
      - {type: bind, source: /tmp, target: /shared, bind: {propagation: rprivate}}
      - outside:/outside
      - /anonymous
    deploy:
      replicas: 2
      labels: {team: shop}
      resources:
        limits: {cpus: "0.5", memory: 64M, pids: 100}
        reservations: {cpus: "0.1", memory: 16M}
      restart_policy: {condition: on-failure, delay: 2s, max_attempts: 3, window: 1m}
      update_config: {parallelism: 2, order: start-first, failure_action: rollback, max_failure_ratio: 0.3}
      rollback_config: {delay: 1s}
      placement:
        constraints: [node.labels.none == here]
        preferences: [{spread: node.labels.zone}]
        max_replicas_per_node: 1
  db:
    image: 10.99.0.254:5000/busybox:1.36
    command: [sleep, "3600"]
    stop_signal: SIGKILL
    volumes: ["db:/db"]
    networks: [back]
    deploy: {endpoint_mode: dnsrr}
  agent:
    image: 10.99.0.254:5000/busybox:1.36
    command: [sleep, "3600"]
    stop_signal: SIGKILL
    healthcheck: {disable: true}
    networks: [host]
    deploy: {mode: global}
  idle:
    image: 10.99.0.254:5000/unpushed
    networks: [quiet]
    deploy: {replicas: 0}
networks:
  front: {attachable: true, labels: {zone: dmz}}
  back: {internal: true, driver: overlay, driver_opts: {com.docker.network.driver.mtu: "1400"}}
  fixed: {ipam: {config: [{subnet: 10.0.77.0/24}]}}
  quiet: {ipam: {driver: default, config: [{subnet: 172.28.5.0/24}]}}
  host: {external: true}
volumes:
  data: {labels: {kept: "yes"}}
  db:
  cache: {driver: local, driver_opts: {type: tmpfs, device: tmpfs}}
  outside: {external: true}
secrets:
  token: {file: ./site.txt}
  password: {file: ./site.txt, labels: {owner: ops}}
configs:
  site: {file: ./site.txt}
  motd: {file: ./site.txt, template_driver: golang}
