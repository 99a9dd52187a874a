apiVersion: faultline/v2
name: grpc
about: a gRPC service and a client with deadlines and retries
topology: { partitions: 0, nodes: 2, network: { latency: 1ms..3ms } }
protocol:
  actors:
    Server: { class: com.acme.grpc.Greeter, node: n0 }
    Client: { class: com.acme.grpc.Guest, node: n1 }
phases: { chaos: 60s }
faults:
  - during: 5s..8s
    crash: { nodes: [n0] }
  - during: 12s..17s
    pause: { nodes: [n0] }
  - during: 22s..25s
    isolation: { nodes: [n0], direction: out }
expect:
  observed:
    - { between: 5s..8s, own: { class: com.acme.grpc.Guest.Ignored, why: DEADLINE_EXCEEDED } }
    - { between: 8s..11s, own: { class: com.acme.grpc.Guest.Greeted } }
