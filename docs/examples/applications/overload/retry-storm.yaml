# Bronson et al., "Metastable Failures in Distributed Systems", HotOS 2021, section 2.1.
# Remedy: --set retries=0
apiVersion: faultline/v2
name: retry-storm
about: after a short pause, retries keep a service permanently overloaded
params: { retries: 3 }
programs:
  web:
    command: [/usr/bin/gunicorn, --bind, "0.0.0.0:8080", orders]
    cpu: { request: 100ms }
  redis: { service: redis }
clients:
  users:
    http: { hosts: web, timeout: 1s, retries: $retries }
    rate: 5/s
    arrivals: random
    write: { post: /orders, body: $id }
    list: { get: /orders }
phases: { chaos: 15s, quiet: 25s, verify: 4s }
faults: [{ at: 10s, for: 4s, pause: { nodes: [web] } }]
expect: { never: [metastable] }
