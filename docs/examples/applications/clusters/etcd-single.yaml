apiVersion: faultline/v2
name: etcd-single
about: does a single etcd member keep every acknowledged write?
params: { release: 3.4.16 }
programs:
  etcd: { service: etcd, server: { version: $release } }
clients:
  client:
    http: { hosts: [etcd], port: 2379, timeout: 1s, refused: [], base64: [key, range_end, value] }
    write: { post: /v3/kv/put, json: { key: order/$id, value: $id } }
    list: { post: /v3/kv/range, json: { key: order/, range_end: order0 }, ids: "$.kvs[*].value" }
phases: { chaos: 20s, quiet: 10s, verify: 2s }
swarm: { faults: 10, kinds: [crash, kill, graceful-stop, pause, slow-disk, isolation] }
expect: { always: [at-least-once] }
