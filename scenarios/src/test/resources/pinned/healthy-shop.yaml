apiVersion: faultline/v2
name: healthy-shop
programs:
  shop: { main: io.faultline.scenario.DefectiveShop, arguments: [NONE] }
clients:
  buyer:
    http: { hosts: shop, timeout: 300ms, retries: 1 }
    write: { post: /orders, headers: { Idempotency-Key: $id }, json: { item: book, tags: [1, true, null] } }
    list: { get: /orders, ids: "$[*].key" }
    copy: { get: /events }
phases: { chaos: 3s, quiet: 2s, verify: 1s }
faults: [{ at: 1s, for: 700ms, pause: { nodes: [shop] } }]
expect: { always: [exactly-once, convergence] }
