apiVersion: faultline/v2
name: etcd
about: are the reads and writes of a three-member etcd cluster linearizable?
programs:
  etcd: { service: etcd, replicas: 3 }
clients:
  client:
    http: { hosts: [etcd], port: 2379, timeout: 1s, refused: [], base64: [key, value] }
    write: { post: /v3/kv/put, json: { key: $key, value: $id } }
    read: { post: /v3/kv/range, json: { key: $key }, ids: "$.kvs[*].value" }
phases: { chaos: 20s, quiet: 10s, verify: 4s }
swarm: { faults: 6 }
expect: { always: [linearizable] }
