# The site with the primaries is cut off for 43 seconds. The nodes that manage the databases have a majority without
# that site and promote replicas across the country, which have not yet received the latest writes.
# For the incident, see './faultline museum show github-2018'.
apiVersion: faultline/v2
name: github-2018
about: the site with the primaries is cut off for 43 seconds, and replicas that lack the latest writes take over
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
