# All watch all, and one accuser is enough. When n3 hears nobody any more, it accuses everybody, and is believed:
# the one sick node has eleven healthy ones failed. Members that are slow themselves and call others dead are what
# Lifeguard was made for (Dadgar, Phillips and Currey, DSN-W 2018).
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
