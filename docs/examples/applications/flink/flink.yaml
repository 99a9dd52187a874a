apiVersion: faultline/v2
name: flink
about: a Flink job adds numbers while its task managers are killed in turn
programs:
  libraries: ["org.apache.flink:flink-clients:2.3.0", "org.slf4j:slf4j-simple:2.0.20"]
  client: { main: Sum.java }
  jobmanager:
    like: client # also needs the job's classes
    main: org.apache.flink.runtime.entrypoint.StandaloneSessionClusterEntrypoint
    arguments: [--configDir, /conf]
    files:
      conf/config.yaml: |
        jobmanager.rpc.address: jobmanager
        jobmanager.memory.process.size: 1600m
  taskmanager1:
    like: client
    main: org.apache.flink.runtime.taskexecutor.TaskManagerRunner
    arguments: [--configDir, /conf]
    files:
      conf/config.yaml: |
        jobmanager.rpc.address: jobmanager
        taskmanager.numberOfTaskSlots: 1
        taskmanager.cpu.cores: 1
        taskmanager.memory.task.heap.size: 64mb
        taskmanager.memory.task.off-heap.size: 0b
        taskmanager.memory.framework.heap.size: 64mb
        taskmanager.memory.framework.off-heap.size: 64mb
        taskmanager.memory.managed.size: 16mb
        taskmanager.memory.network.min: 16mb
        taskmanager.memory.network.max: 16mb
        taskmanager.memory.jvm-metaspace.size: 64mb
        taskmanager.memory.jvm-overhead.min: 64mb
        taskmanager.memory.jvm-overhead.max: 64mb
  taskmanager2: { like: taskmanager1 }
topology: { network: { latency: 1ms } }
phases: { warmup: 20s, chaos: 90s, quiet: 60s }
faults:
  # A task manager that is down for 5 s stalls the job for up to 18 s, since Flink waits longer after
  # each failed start.
  - every: 30s
    for: 5s
    kill: { nodes: { nodes: [taskmanager1, taskmanager2], mode: one } }
expect:
  observed: [{ printed: { line: "/sum.* 49995000$/" } }]
