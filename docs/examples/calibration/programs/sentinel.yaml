apiVersion: faultline/v2
name: sentinel-failovers
about: the host of a real Redis master pauses 20 times
programs:
  redis:
    service: redis
    replicas: 3
    properties: { sentinel.down-after-milliseconds: 5000, sentinel.failover-timeout: 10000 }
phases: { warmup: 5s, chaos: 1020s }
faults:   # a Sentinel that was paused stays in TILT mode for 30 s
  - { every: 50s, jitter: 0s..2s, for: 10s, pause: { nodes: { role: primary } } }
