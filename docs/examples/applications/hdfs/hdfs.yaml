apiVersion: faultline/v2
name: hdfs
about: HDFS keeps its files while its only data node is killed
programs:
  classPath: conf
  libraries:
    - org.apache.hadoop:hadoop-hdfs:3.5.0
    - org.apache.hadoop:hadoop-common:3.5.0
    - org.apache.hadoop:hadoop-hdfs-client:3.5.0
  namenode: { main: Hdfs.java, arguments: [namenode] }
  datanode: { like: namenode, arguments: [datanode], starts: 1s }
  writer: { like: namenode, arguments: [write], starts: 5s }
  reader: { like: namenode, arguments: [verify], starts: 25s }
topology: { network: { latency: 1ms } }
phases: { chaos: 20s, quiet: 10s }
faults: [{ at: 12s, for: 2s, kill: { nodes: [datanode] } }]
expect:
  always: [no-acknowledged-write-lost]
  eventually: [{ programs-up: { within: 5s } }]
