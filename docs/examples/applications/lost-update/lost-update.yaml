apiVersion: faultline/v2
name: lost-update
about: two replicas transfer money under read committed; is the total conserved?
params: { fixed: false }
programs:
  bank:
    main: Bank.java
    libraries:
      - org.slf4j:slf4j-simple:2.0.20
      - org.postgresql:postgresql:42.7.15
      - com.zaxxer:HikariCP:7.1.0
    replicas: 2
    restartAfter: 2s
    environment: { DB_URL: "jdbc:postgresql://db/bank?socketTimeout=5", LOCK_ROWS: $fixed }
  db: { service: postgres }
clients:
  teller:
    http: { hosts: [bank] }
    accounts: [ann, bob, eve]
    transfer: { post: /transfers/$from/$to/$amount }
    balances: { get: /balances }
phases: { chaos: 10s }
swarm: { faults: 6 }
expect: { always: [conserved-total] }
