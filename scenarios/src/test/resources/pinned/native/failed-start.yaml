apiVersion: faultline/v2
name: failed-start
programs:
  server: { command: [sh, -c, "echo no such port >&2; exit 2"] }
phases: { chaos: 2s, quiet: 1s }
expect: { observed: [{ printed: { line: started } }] }
