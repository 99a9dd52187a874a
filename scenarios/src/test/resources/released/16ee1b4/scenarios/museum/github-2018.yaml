# The site with the primaries is cut off for 43 seconds. Those that look after the databases are a majority without it,
# and have others take over, across the country. The last writes had not arrived there yet. The incident is told by
# './faultline museum show github-2018'.
apiVersion: faultline/v2
name: github-2018
about: the site of the primaries is cut off for 43 seconds, and replicas take over that lack the last writes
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
  recovery: { keepsPermit: true, stops: all }
phases: { chaos: 60s, quiet: 60s }
faults:
  - during: 10s..53s
    region-split: {}
observe: { messages: false }
expect:
  always: [no-write-lost]
  tolerates: [no-false-failure, no-stale-serving, live-owners]
