# failures/parked-recoveries, but a heartbeat is enough to be taken to be healthy.
apiVersion: faultline/v2
name: parked-recoveries-fixed
about: after a power cut a heartbeat is enough to count as healthy, so no recovery has to wait
topology:
  partitions: 12
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  suspicion: { healing: by-heartbeat }
phases: { chaos: 20s, quiet: 40s }
faults:
  - during: 3s..13s
    crash: { nodes: { mode: fixed, count: 8 } }
observe: { messages: false }
expect:
  never: ["recovery-livelock{parked}"]
  sometimes: [partition-failed, quorum-lost]
