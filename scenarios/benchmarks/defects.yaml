# The suite of "benchmarks.jar defects". No scenario here aims a fault at its defect.
defects:
  - name: zookeeper-4925
    scenario: ../../docs/examples/applications/zookeeper/lost-writes.yaml
    control: { release: 3.9.4 }
    check: no-acknowledged-write-lost
    report: https://github.com/apache/zookeeper/pull/2254
  - name: zookeeper-2845
    scenario: ../../docs/examples/applications/zookeeper/different-data.yaml
    control: { release: 3.4.12 }
    check: linearizable
    report: https://github.com/apache/zookeeper/pull/310
  - name: zookeeper-3642
    scenario: ../../docs/examples/applications/zookeeper/late-server.yaml
    control: { release: 3.5.10 }
    check: no-acknowledged-write-lost
    report: https://github.com/apache/druid/pull/13715
  - name: zookeeper-4785
    scenario: ../../docs/examples/applications/zookeeper/batched-writes.yaml
    control: { release: 3.9.2 }
    check: no-acknowledged-write-lost
    report: https://github.com/apache/zookeeper/pull/2111
  - name: zookeeper-first-snapshot
    scenario: ../../docs/examples/applications/zookeeper/first-snapshot.yaml
    control: { programs.jvmOptions: "[-Dzookeeper.snapshot.trust.empty=true]" }
    check: eventually programs-up
    report: https://github.com/apache/zookeeper/pull/1069
  - name: curator-696
    scenario: ../../docs/examples/applications/curator/two-leaders.yaml
    control: { curator: 5.7.0 }
    report: https://github.com/apache/curator/issues/1211
