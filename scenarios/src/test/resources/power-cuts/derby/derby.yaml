# No cut falls into a checkpoint, because Derby cannot repair a torn data page: it logs no page images, and
# StoredPage.initFromData marks the database corrupt when a checksum is wrong.
apiVersion: faultline/v2
name: derby
about: the power fails during commits
params: { cuts: 345, sync: true }
programs:
  libraries: ["org.apache.derby:derby:10.17.1.0", "org.apache.derby:derbytools:10.17.1.0"]
  db: { main: DerbyStore.java, properties: { sync: $sync } }
phases: { chaos: 300s, quiet: 5s }
faults:
  - after: { printed: { line: /^found/ } }
    jitter: 1ms..15ms
    times: $cuts
    for: 10ms
    crash: { nodes: [db] }
expect: { never: [uncaught-exception] }
