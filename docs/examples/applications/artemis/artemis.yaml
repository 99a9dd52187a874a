apiVersion: faultline/v2
name: artemis
about: an Artemis broker replicates to a backup, and the primary is killed
programs:
  libraries:
    - org.apache.artemis:artemis-server:2.58.0
    - org.apache.artemis:artemis-jakarta-client:2.58.0
    - org.slf4j:slf4j-simple:2.0.20
  broker1:
    main: Broker.java
    properties: { org.slf4j.simpleLogger.defaultLogLevel: warn }
    files:
      broker.xml: |
        <configuration xmlns="urn:activemq">
          <core xmlns="urn:activemq:core">
            <security-enabled>false</security-enabled>
            <journal-type>NIO</journal-type>
            <ha-policy>
              <replication>
                <primary>
                  <check-for-active-server>true</check-for-active-server>
                </primary>
              </replication>
            </ha-policy>
            <connectors>
              <connector name="self">tcp://broker1:61616</connector>
              <connector name="other">tcp://broker2:61616</connector>
            </connectors>
            <acceptors>
              <acceptor name="all">tcp://0.0.0.0:61616</acceptor>
            </acceptors>
            <cluster-user>cluster</cluster-user>
            <cluster-password>cluster</cluster-password>
            <cluster-connections>
              <cluster-connection name="cluster">
                <connector-ref>self</connector-ref>
                <static-connectors>
                  <connector-ref>other</connector-ref>
                </static-connectors>
              </cluster-connection>
            </cluster-connections>
            <addresses>
              <address name="entries">
                <anycast>
                  <queue name="entries" />
                </anycast>
              </address>
            </addresses>
          </core>
        </configuration>
  broker2:
    like: broker1
    files:
      broker.xml: |
        <configuration xmlns="urn:activemq">
          <core xmlns="urn:activemq:core">
            <security-enabled>false</security-enabled>
            <journal-type>NIO</journal-type>
            <ha-policy>
              <replication>
                <backup>
                  <allow-failback>true</allow-failback>
                </backup>
              </replication>
            </ha-policy>
            <connectors>
              <connector name="self">tcp://broker2:61616</connector>
              <connector name="other">tcp://broker1:61616</connector>
            </connectors>
            <acceptors>
              <acceptor name="all">tcp://0.0.0.0:61616</acceptor>
            </acceptors>
            <cluster-user>cluster</cluster-user>
            <cluster-password>cluster</cluster-password>
            <cluster-connections>
              <cluster-connection name="cluster">
                <connector-ref>self</connector-ref>
                <static-connectors>
                  <connector-ref>other</connector-ref>
                </static-connectors>
              </cluster-connection>
            </cluster-connections>
          </core>
        </configuration>
  writer: { main: Client.java, arguments: [write], starts: 15s }
  reader: { main: Client.java, arguments: [look], starts: 150s }
topology: { network: { latency: 1ms } }
phases: { warmup: 30s, chaos: 2m, quiet: 1m }
faults:
  - { every: 60s, jitter: 0s..20s, for: 20s, kill: { nodes: [broker1] } }
expect:
  always: [no-acknowledged-write-lost]
