# A lossy network: three messages in ten are lost, as on an overloaded switch. A detector that calls 1.2 s of
# silence suspicious changes its mind about everybody for ever, also after the one node that really came and went is
# back, and every alert comes and goes with it. One that waits for several heartbeats, and alerts that want several
# polls in a row, keep calm: hysteresis. hashicorp/consul#1212 is such flapping.
apiVersion: faultline/v2
name: flapping-node
about: a few lost heartbeats raise false suspicions and alerts again and again
topology:
  partitions: 12
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms, loss: 30% }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 1200ms, failure: 12s }
  monitor: { poll: 500ms, limits: { suspected: 0 }, raiseAfter: 1 }
phases: { chaos: 30s, quiet: 30s }
faults:
  - during: 3s..25s
    flapping: { nodes: [n5], down: 3s, up: 1s, by: pause }
observe: { messages: false }
expect:
  never: [flapping]
thresholds:
  alerts.raised: ["<=3"]
