apiVersion: faultline/v2
name: effects
about: does an order that fails halfway leave anything behind?
params: { fixed: false }
programs:
  shop: { command: [/usr/bin/python3, shop.py], environment: { FIXED: $fixed } }
  db: { service: postgres, server: { init: schema.sql } }
clients:
  buyer: { command: [/usr/bin/python3, -m, unittest, test_orders] }
swarm: { faults: 4, kinds: [lost-request] }
