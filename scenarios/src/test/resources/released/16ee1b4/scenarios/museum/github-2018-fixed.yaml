# museum/github-2018, but nothing is promoted across the border of a region.
apiVersion: faultline/v2
name: github-2018-fixed
about: no replica takes over for a whole region, so writes wait for 43 seconds, and none is lost
topology:
  partitions: 6
  regions: [east, west]
  coordinator: west
  network: { latency: 1ms, roundTrips: { east: { west: 60ms } } }
  buckets: { count: 24, replicas: 2, lag: 1s, apart: region }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 1s, suspect: 10s, failure: 15s }
  suspicion: { healing: by-heartbeat }
  quorum: ungated
  recovery: { brakes: { notWhole: region } }
phases: { chaos: 60s, quiet: 60s }
faults:
  - during: 10s..53s
    region-split: {}
observe: { messages: false }
expect:
  always: [no-write-lost]
  tolerates: [no-false-failure, no-stale-serving, live-owners]
