apiVersion: faultline/v2
name: charges
about: a shop retries its calls to a payment provider; is each order charged once?
params: { fixed: false }
programs:
  libraries: ["org.wiremock:wiremock-standalone:3.13.3"]
  shop:
    main: Shop.java
    files: shop
    properties: { javax.net.ssl.trustStore: trust.p12, javax.net.ssl.trustStorePassword: changeit, idempotent: $fixed }
  provider:
    main: wiremock.Run
    aliases: [api.payments.example]
    files: provider
    arguments: [--https-port=443, --https-keystore=key.p12, --keystore-password=changeit, --key-manager-password=changeit]
  audit: { main: Audit.java }
clients:
  client:
    http: { hosts: [shop], timeout: 10s }
    rate: 2/s
    write: { post: /orders, body: $id }
    list: { get: /orders }
phases: { chaos: 6s, quiet: 5s, verify: 2s }
faults: [{ at: 1s, for: 3s, pause: { nodes: [provider] } }]
expect:
  always: [exactly-once]
  never: [uncaught-exception]
  observed: [{ by: audit, printed: { line: /charged once/ } }]
