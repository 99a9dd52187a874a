# A whole zone fails. Machines, racks and zones share power and switches, so failures are correlated (Ford et al.,
# Availability in Globally Distributed Storage Systems, OSDI 2010). With two zones, one always holds at least half of
# the nodes, and there is no majority without it.
apiVersion: faultline/v2
name: zone-outage
about: one of two zones is lost, and half of the shards are not a majority, so nothing is recovered
topology:
  partitions: 12
  zones: 2
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  recovery: { stops: all, starts: any }
phases: { chaos: 70s, quiet: 30s }
faults:
  - during: 3s..63s
    crash: { nodes: { zones: [z1], role: any } }
observe: { messages: false }
expect:
  never: [quorum-loss]
  sometimes: [partition-failed]
