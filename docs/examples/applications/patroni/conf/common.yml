# Patroni merges the files of this directory. Each scenario adds one with its own settings.
scope: shop
etcd3: { hosts: "etcd:2379" }
restapi: { listen: "0.0.0.0:8008" }
bootstrap:
  dcs: { postgresql: { use_pg_rewind: true } }
  initdb: [data-checksums, no-locale, { wal-segsize: "1" }]
  post_init: sh schema.sh
postgresql:
  listen: 0.0.0.0:5432
  data_dir: /app/data
  pgpass: /tmp/pgpass
  authentication: { superuser: { username: postgres }, replication: { username: replicator } }
  pg_hba: [host all all all trust, host replication all all trust]
  parameters: { shared_buffers: 16MB, unix_socket_directories: /tmp }
  basebackup: { checkpoint: fast }
