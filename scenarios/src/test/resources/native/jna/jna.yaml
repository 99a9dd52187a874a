apiVersion: faultline/v2
name: jna
programs:
  libraries: ["net.java.dev.jna:jna:5.19.1"]
  caller: { main: Caller.java }
phases: { warmup: 0s, chaos: 5s, quiet: 1s }
faults: [{ at: 2s, for: 1s, kill: { nodes: [caller] } }]
expect:
  observed:
    - { printed: { line: "memory holds 0, then 42" }, count: 2 }
    - { printed: { line: "same process: true, host caller" }, count: 2 }
    - { printed: { line: "errno 2" }, count: 2 }
    - { printed: { line: "/the C function fork is not simulated/" }, count: 2 }
