apiVersion: faultline/v2
name: deployment
params: { drain: false }
programs:
  web:
    command: [python3, -S, web.py]
    replicas: 2
    environment: { DRAIN: $drain }
    healthcheck: { http: { port: 8080, path: /health }, interval: 1s }
  proxy: { command: [/usr/sbin/haproxy, -db, -f, haproxy.cfg], depends_on: [web] }
clients:
  users:
    http: { hosts: proxy, port: 8080, timeout: 2s, retries: 0 }
    read: { get: / }
    rate: 10/s
phases: { chaos: 12s, quiet: 3s, verify: 1s }
faults:
  - { at: 2s, restart: { nodes: [web], rolling: true, graceful: true, takes: 500ms, await: healthy } }
thresholds: { requests.failed: ["=0"] }
