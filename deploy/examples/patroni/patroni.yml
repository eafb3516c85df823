scope: main
name: postgres-{{.Task.Slot}}
etcd3:
  hosts: [etcd-1:2379, etcd-2:2379, etcd-3:2379]
restapi:
  listen: 0.0.0.0:8008
  connect_address: postgres-{{.Task.Slot}}:8008

# Read only when the database is created. Later, change the settings below 'dcs' with 'patronictl edit-config'.
bootstrap:
  initdb: [data-checksums, {encoding: UTF8}]
  dcs:
    synchronous_mode: true                   # a commit waits for a replica, and only that replica can take over
    synchronous_mode_strict: true            # without a replica, commits wait
    failsafe_mode: true                      # without etcd, the primary continues while it reaches all members
    ttl: 20
    loop_wait: 2
    retry_timeout: 9
    postgresql:
      use_pg_rewind: true
      parameters:
        max_slot_wal_keep_size: 10GB         # a member that stays away cannot fill the primary's disk

postgresql:
  listen: 0.0.0.0:5432
  connect_address: postgres-{{.Task.Slot}}:5432
  data_dir: /var/lib/postgresql/data
  pgpass: /tmp/pgpass
  pg_hba:
    - local all all peer
    - host all all all scram-sha-256
    - host replication replicator all scram-sha-256
  authentication:
    superuser:
      username: postgres
      password: |-
        {{secret "postgres_password"}}
    replication:
      username: replicator
      password: |-
        {{secret "replication_password"}}
