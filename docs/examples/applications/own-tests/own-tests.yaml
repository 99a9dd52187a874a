apiVersion: faultline/v2
name: own-tests
about: does the project's API test pass again after the service was killed?
params: { fixed: false }
programs:
  shop: { command: [python3, shop.py], environment: { FIXED: $fixed } }
clients:
  buyer: { command: [python3, -m, unittest, test_orders] }
phases: { chaos: 10s }
faults: [{ at: 4s, for: 1s, kill: { nodes: [shop] } }]
