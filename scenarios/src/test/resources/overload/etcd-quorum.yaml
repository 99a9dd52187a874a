# Beyer et al., "Site Reliability Engineering", chapter 23: a failure during maintenance needs five replicas.
apiVersion: faultline/v2
name: etcd-quorum
params: { members: 3 }
programs:
  etcd: { service: etcd, replicas: $members }
clients:
  client:
    http: { hosts: [etcd], port: 2379, timeout: 1s, refused: [], base64: [key, value] }
    write: { post: /v3/kv/put, json: { key: $key, value: $id } }
    read: { post: /v3/kv/range, json: { key: $key }, ids: "$.kvs[*].value" }
phases: { chaos: 15s, quiet: 5s, verify: 2s }
faults:
  - { at: 2s, for: 10s, graceful-stop: { nodes: [etcd1] } }
  - { at: 5s, for: 6s, crash: { nodes: [etcd2] } }
expect: { never: [quorum-loss] }
