# etcd with three members. Clients in this stack's network connect to etcd:2379.
services:
  etcd:
    image: quay.io/coreos/etcd:v3.5.21
    hostname: "etcd-{{.Task.Slot}}"
    environment:
      ETCD_NAME: "etcd-{{.Task.Slot}}"
      ETCD_DATA_DIR: /var/lib/etcd/data
      ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
      ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
      ETCD_ADVERTISE_CLIENT_URLS: "http://etcd-{{.Task.Slot}}:2379"
      ETCD_INITIAL_ADVERTISE_PEER_URLS: "http://etcd-{{.Task.Slot}}:2380"
      ETCD_INITIAL_CLUSTER: etcd-1=http://etcd-1:2380,etcd-2=http://etcd-2:2380,etcd-3=http://etcd-3:2380
      ETCD_PRE_VOTE: "true"                  # a member that returns does not force an election
      ETCD_AUTO_COMPACTION_RETENTION: 1h
    volumes: [etcd:/var/lib/etcd]
    healthcheck:
      test: [CMD, etcdctl, endpoint, health] # the image has no shell
      interval: 5s
      start_period: 5m
      start_interval: 2s
    deploy:
      replicas: 3
      placement: {max_replicas_per_node: 1}
      update_config: {delay: 10s}
      rollback_config: {delay: 10s}
      labels: {muster.unhealthy: keep}       # the check needs a quorum, which a restart would not bring back
volumes:
  etcd: {name: "{{.Service.Name}}-{{.Task.Slot}}"}
