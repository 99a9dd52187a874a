# Every node watches every other, and one accuser is enough. When n3 stops receiving messages, it accuses all the
# others, so one faulty node gets eleven healthy ones declared failed. Lifeguard was designed for slow members that
# declare others dead (Dadgar, Phillips and Currey, DSN-W 2018).
apiVersion: faultline/v2
name: deaf-watcher
about: a node that receives no heartbeats reports all others as failed, and one report is enough
topology:
  partitions: 12
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  inStep: true
protocol:
  detector:
    kind: heartbeat-timeout
    heartbeat: 500ms
    suspect: 2s
    failure: 5s
    watch: { kind: full-mesh, accusers: 1 }
phases: { chaos: 20s, quiet: 20s }
faults:
  - during: 5s..18s
    message-loss: { messages: [heartbeat], to: [n3] }
observe: { messages: false }
expect:
  always: [no-false-failure]
  tolerates: [no-premature-escalation]
