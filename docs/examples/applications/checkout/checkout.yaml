apiVersion: faultline/v2
name: checkout
about: an API retries its calls to a payment service; is each order charged once?
params: { fixed: false }
programs:
  api: { main: Checkout.java, arguments: [api] }
  payments: { main: Checkout.java, arguments: [payments], properties: { idempotent: $fixed } }
clients:
  buyer:
    http: { hosts: [api], timeout: 1s, retries: 0 }
    rate: 5/s
    write: { post: /orders, body: $id }
    list: { get: /orders }
phases: { chaos: 20s, quiet: 10s, verify: 4s }
swarm: { faults: 6 }
expect: { always: [exactly-once] }
