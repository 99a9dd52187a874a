# The network loses three messages in ten, as an overloaded switch might. A detector that suspects a node after 1.2 s of
# silence keeps changing its view of every node, even after the one node that really flapped is back, and the alerts
# flap with it. Hysteresis prevents this: the detector waits for several heartbeats, and alerts require several
# consecutive polls. hashicorp/consul#1212 reports such flapping.
apiVersion: faultline/v2
name: flapping-node
about: a few lost heartbeats repeatedly raise false suspicions and alerts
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
