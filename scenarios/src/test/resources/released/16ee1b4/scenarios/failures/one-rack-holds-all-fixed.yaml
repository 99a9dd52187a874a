# failures/one-rack-holds-all with the copies of each bucket in two racks.
apiVersion: faultline/v2
name: one-rack-holds-all-fixed
about: each replica is in another rack than its data, so a lost rack loses none
topology:
  partitions: 12
  racks: 4
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  buckets: { count: 48, replicas: 1, apart: rack }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  recovery: { stops: all }
phases: { chaos: 20s, quiet: 20s }
faults:
  - at: 5s
    wipe: { nodes: { racks: [r1], role: any } }
observe: { messages: false }
expect:
  always: [no-bucket-lost]
  sometimes: [partition-failed]
  eventually: [{ buckets-served: { within: auto } }]
