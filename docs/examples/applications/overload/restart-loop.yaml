# Beyer et al., "Site Reliability Engineering", chapter 22: slow start-up and health check deaths.
# Remedy, a start period: --set grace=1m
apiVersion: faultline/v2
name: restart-loop
about: a liveness probe stops a service before it has warmed its cache
params: { grace: 0s }
programs:
  web:
    command: [/usr/bin/gunicorn, --preload, --bind, "0.0.0.0:8080", orders]
    environment: { WARM_UP_PER_ORDER: 0.2 }
    depends_on: [redis]
    healthcheck:
      http: /health
      interval: 2s
      timeout: 1s
      start_period: $grace
      restart: { base: 1s, cap: 5m }
  redis:
    service: redis
    healthcheck: { test: [CMD, redis-cli, ping], interval: 1s }
clients:
  users:
    http: { hosts: web }
    rate: 4/s
    arrivals: random
    write: { post: /orders, body: $id }
    list: { get: /orders }
phases: { chaos: 20s, quiet: 25s, verify: 4s }
faults: [{ at: 15s, for: 1s, kill: { nodes: [web] } }]
expect: { never: [recovery-livelock] }
