apiVersion: faultline/v2
name: unsynced-write
programs:
  journal: { command: [python3, journal.py] }
clients:
  writer:
    http: { hosts: [journal], timeout: 300ms, retries: 0 }
    write: { post: /lines, body: $id }
    list: { get: /lines }
phases: { chaos: 3s, quiet: 2s, verify: 2s }
faults: [{ at: 1s, for: 500ms, crash: { nodes: [journal] } }]
expect: { always: [at-least-once] }
