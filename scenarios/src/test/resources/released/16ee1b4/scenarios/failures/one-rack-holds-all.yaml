# Copies that share a rack are lost together: HDFS and Elasticsearch can be told which machines do, and spread copies
# over racks only if they are (Apache Hadoop documentation, "Rack Awareness"; Elasticsearch documentation, "Shard
# allocation awareness").
apiVersion: faultline/v2
name: one-rack-holds-all
about: a rack burns down that has both copies of some data, which are lost for good
topology:
  partitions: 12
  racks: 4
  startJitter: 0ms..400ms
  network: { latency: 1ms..5ms }
  buckets: { count: 48, replicas: 1 }
  inStep: true
protocol:
  detector: { kind: heartbeat-timeout, heartbeat: 500ms, suspect: 2s, failure: 5s }
  recovery: { stops: all }
phases: { chaos: 20s, quiet: 20s }
faults:
  - at: 5s
    wipe: { nodes: { racks: [r1], role: any } }
observe: { messages: false }
expect:
  always: [no-bucket-lost]
  sometimes: [partition-failed]
  eventually: [{ buckets-served: { within: auto } }]
