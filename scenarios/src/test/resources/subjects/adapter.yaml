apiVersion: faultline/v2
name: adapter
topology: { partitions: 0, nodes: 2, network: { latency: 1ms } }
protocol:
  actors:
    A: { class: io.faultline.scenario.GreetingAdapter, node: n0, peer: B }
    B: { class: io.faultline.scenario.GreetingAdapter, node: n1, peer: A }
phases: { chaos: 3s }
faults: [{ at: 1s, for: 500ms, crash: { nodes: [n0] } }]
expect: { observed: [{ by: A, printed: { line: started }, count: 1 }] }
