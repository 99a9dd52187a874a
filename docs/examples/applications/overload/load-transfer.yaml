# Beyer et al., "Site Reliability Engineering", chapter 22: server overload.
# Remedy, load shedding in the proxy: --set maxconn=3
apiVersion: faultline/v2
name: load-transfer
about: the load of a killed backend overloads the other two
params: { maxconn: 1000 }
programs:
  proxy:
    command: [/usr/sbin/haproxy, -db, -f, haproxy.cfg]
    environment: { MAXCONN: $maxconn }
    depends_on: [web]
  web:
    command: [/usr/bin/gunicorn, --bind, "0.0.0.0:8080", orders]
    replicas: 3
    cpu: { request: 200ms, requests: { /health: 1ms } }
  redis: { service: redis }
clients:
  users:
    http: { hosts: proxy, timeout: 3s }
    rate: 13/s
    arrivals: regular
    write: { post: /orders, body: $id }
    list: { get: /orders }
phases: { chaos: 30s, quiet: 10s, verify: 4s }
faults: [{ at: 8s, for: 20s, kill: { nodes: [web1] } }]
expect: { never: [cascade] }
