database: { driverClass: org.postgresql.Driver, user: guests, url: "jdbc:postgresql://localhost/guests" }
server:
  applicationConnectors: [{ type: http, port: 8060 }]
