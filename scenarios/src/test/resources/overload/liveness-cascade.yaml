# Beyer et al., "Site Reliability Engineering", chapter 22: stop health check deaths.
apiVersion: faultline/v2
name: liveness-cascade
params: { patience: 1s }
programs:
  web:
    command: [/usr/bin/gunicorn, --bind, "0.0.0.0:8080", orders]
    directory: ../../../../../docs/examples/applications/overload
    replicas: 3
    cpu: { start: 3s, request: 200ms, requests: { /health: 1ms } }
    healthcheck: { http: /health, interval: 1s, timeout: $patience, start_period: 10s, start_interval: 1s, restart: { base: 1s } }
  redis: { service: redis }
clients:
  users:
    http: { hosts: web, timeout: 10s, retries: 2 }
    rate: 12/s
    arrivals: regular
    write: { post: /orders, body: $id }
    list: { get: /orders }
phases: { chaos: 30s, quiet: 15s, verify: 4s }
faults: [{ at: 5s, for: 15s, kill: { nodes: [web1] } }]
expect: { never: [cascade] }
