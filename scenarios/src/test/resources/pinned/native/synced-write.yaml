apiVersion: faultline/v2
name: synced-write
programs:
  journal: { command: [python3, journal.py, sync] }
clients:
  writer:
    http: { hosts: [journal], timeout: 300ms, retries: 0 }
    write: { post: /lines, body: $id }
    list: { get: /lines }
phases: { chaos: 3s, quiet: 2s, verify: 2s }
faults: [{ at: 1s, for: 500ms, crash: { nodes: [journal] } }]
expect: { always: [exactly-once] }
