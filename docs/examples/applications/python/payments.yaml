apiVersion: faultline/v2
name: payments
about: a Python service stores payments, and its client retries; is each payment stored once?
params: { fixed: false }
programs:
  payments: { command: [python3, payments.py], environment: { IDEMPOTENT: $fixed }, restartAfter: 1s }
clients:
  client:
    http: { hosts: [payments], timeout: 1s, retries: 2 }
    write: { post: /payments, json: { reference: $id } }
    list: { get: /payments }
phases: { chaos: 10s, quiet: 5s, verify: 4s }
swarm: { faults: 6 }
expect: { always: [exactly-once] }
