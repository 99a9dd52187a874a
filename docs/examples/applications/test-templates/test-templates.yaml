apiVersion: faultline/v2
name: test-templates
about: a ledger acknowledges entries that it has not synced, and a test template notices their loss
params: { fixed: false }
programs:
  ledger: { command: [python3, ledger.py], environment: { FIXED: $fixed } }
  workload:
    command: [sh, entrypoint.sh]
    files:
      /opt/antithesis/test/v1/main/parallel_driver_append: "#!/bin/sh\nexec python3 workload.py append"
      /opt/antithesis/test/v1/main/finally_compare: "#!/bin/sh\nexec python3 workload.py compare"
phases: { chaos: 5s, quiet: 5s }
faults: [{ at: 2s, for: 1s, crash: { nodes: [ledger] } }]
