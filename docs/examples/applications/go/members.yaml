# Build the program first: go build members.go
apiVersion: faultline/v2
name: members
about: a Go service syncs its file after each change; does the list survive a power failure?
params: { fixed: false }
programs:
  members: { command: [./members], environment: { ATOMIC: $fixed }, restartAfter: 1s }
clients:
  client:
    http: { hosts: [members] }
    rate: 40/s
    write: { post: /members, body: $id }
    list: { get: /members }
phases: { chaos: 10s, quiet: 5s, verify: 4s }
swarm: { faults: 6 }
expect: { always: [at-least-once] }
