apiVersion: faultline/v2
name: spring-boot
about: a web application loses power; do all confirmed orders survive?
programs:
  libraries:
    - org.springframework.boot:spring-boot-starter-web:4.2.1
    - org.springframework.boot:spring-boot-starter-jdbc:4.2.1
    - com.h2database:h2:2.6.260
  shop: { main: Shop.java, properties: { spring.datasource.url: "jdbc:h2:file:./orders" } }
  writer: { main: Client.java, arguments: [write], starts: 5s }
  reader: { main: Client.java, arguments: [look], starts: 65s }
phases: { chaos: 60s, quiet: 20s }
faults:
  - every: 20s
    jitter: 0s..15s
    for: 2s
    crash: { nodes: [shop] }
expect:
  always: [no-acknowledged-write-lost]
  observed: [{ by: shop, printed: { line: /File corrupted/ }, count: 0 }]
