# Huang et al., "Metastable Failures in the Wild", OSDI 2022: the look-aside cache.
apiVersion: faultline/v2
name: cache-stampede
params: { fillLate: false }
programs:
  web:
    command: [/usr/bin/gunicorn, --threads, 16, --bind, "0.0.0.0:8080", lookaside]
    environment: { FILL_LATE: $fillLate }
  cache: { service: redis }
  db: { service: postgres, cpu: { requests: { select now() as price: 300ms } } }
clients:
  users:
    http: { hosts: web, timeout: 1s }
    rate: 6/s
    arrivals: regular
    write: { post: /orders, body: $id }
    list: { get: /orders }
phases: { chaos: 10s, quiet: 35s, verify: 4s }
faults: [{ at: 8s, for: 100ms, wipe: { nodes: [cache] } }]
expect: { never: [metastable] }
