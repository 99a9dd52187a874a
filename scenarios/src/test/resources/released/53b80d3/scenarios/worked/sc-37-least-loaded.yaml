apiVersion: faultline/v2
name: sc-37-least-loaded
about: each job of a failed shard, heaviest first, goes to the least loaded shard, and all are running ten seconds later
topology: { partitions: 4 }
protocol:
  suspicion: { policy: counting }
  jobs:
    start: 5s
    list:
      - { name: u1, on: P0, load: 5 }
      - { name: u2, on: P0, load: 3 }
      - { name: u3, on: P0, load: 3 }
      - { name: u4, on: P0, load: 2 }
      - { name: u5, on: P0, load: 1 }
      - { name: a, on: P1, load: 4 }
      - { name: b, on: P2, load: 6 }
      - { name: c, on: P3, load: 7 }
  recovery: { stops: all, starts: any }
phases: { chaos: 20s }
faults:
  - at: 1s
    crash: { nodes: [n0] }
script:
  - at: 2s
    report: { partitions: [P0], times: 2 }
expect:
  observed:
    - { at: 2s, job-moved: { job: u1, partition: P1 } }
    - { at: 2s, job-moved: { job: u2, partition: P2 } }
    - { at: 2s, job-moved: { job: u3, partition: P3 } }
    - { at: 2s, job-moved: { job: u4, partition: P1 } }
    - { at: 2s, job-moved: { job: u5, partition: P2 } }
    - { at: 12s, job-started: { job: u4, partition: P1 } }
    - { at: 12s, job-started: { job: u5, partition: P2 } }
    - { between: 2s..12s, count: 5, job-started: {} }
