# M. Brooker, "Timeouts, retries, and backoff with jitter", Amazon Builders' Library.
apiVersion: faultline/v2
name: backoff
params: { delay: 100ms }
programs:
  web:
    command: [/usr/bin/gunicorn, --bind, "0.0.0.0:8080", orders]
    directory: ../../../../../docs/examples/applications/overload
    cpu: { request: 100ms }
  redis: { service: redis }
clients:
  users:
    http: { hosts: web, timeout: 1s, retries: 3, backoff: { base: $delay, cap: 30s, jitter: full } }
    rate: 5/s
    arrivals: regular
    write: { post: /orders, body: $id }
    list: { get: /orders }
phases: { chaos: 15s, quiet: 45s, verify: 4s }
faults: [{ at: 8s, for: 3s, pause: { nodes: [web] } }]
expect: { never: [metastable] }
