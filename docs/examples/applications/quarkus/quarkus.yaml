# Run 'mvn package' first.
apiVersion: faultline/v2
name: quarkus
about: a Quarkus application in its default packaging serves requests before and after a kill
programs:
  shop: { classPath: target/quarkus-app/quarkus-run.jar }
  customer: { main: Customer.java }
phases: { chaos: 8s, quiet: 4s }
faults: [{ at: 5s, for: 1s, kill: { nodes: [shop] } }]
expect:
  observed: [{ by: customer, printed: { line: order 5 }, count: 2 }]
