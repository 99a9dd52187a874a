# Copy this file to the root of https://github.com/spring-projects/spring-petclinic, and run:
#   faultline tune petclinic-pool.yaml --vary poolTimeout
apiVersion: faultline/v2
name: petclinic-pool
about: how long should a request wait for a database connection?
params: { poolTimeout: 30000 }
programs:
  app:
    project: .
    arguments: ["--spring.datasource.hikari.connection-timeout=$poolTimeout"]
    environment:
      SPRING_PROFILES_ACTIVE: postgres
      SPRING_DATASOURCE_URL: "jdbc:postgresql://db:5432/petclinic"
  db:
    service: postgres
    cpu: { requests: { insert into owners: 150ms } }
clients:
  users:
    http: { hosts: app, timeout: 2s, ok: [302] }
    sql: { hosts: db, database: petclinic }
    rate: 5/s
    arrivals: random
    write:
      post: /owners/new
      headers: { Content-Type: application/x-www-form-urlencoded }
      body: firstName=A&lastName=B&address=$id&city=C&telephone=5550100000
    list: { query: select address from owners }
phases: { chaos: 15s, quiet: 20s, verify: 2s }
faults: [{ at: 3s, for: 8s, pause: { nodes: [db] } }]
expect: { always: [at-least-once] }
