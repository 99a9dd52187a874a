# failures/flapping-node with a detector and a monitor that wait before they change their minds.
apiVersion: faultline/v2
name: flapping-node-fixed
about: a longer time-out and alerts after four polls ignore a few lost heartbeats
topology:
  partitions: 12
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms, loss: 30% }
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 5s, failure: 12s }
  monitor: { poll: 500ms, limits: { suspected: 0 }, raiseAfter: 4 }
phases: { chaos: 30s, quiet: 30s }
faults:
  - during: 3s..25s
    flapping: { nodes: [n5], down: 3s, up: 1s, by: pause }
observe: { messages: false }
expect:
  never: [flapping]
thresholds:
  alerts.raised: ["<=3"]
