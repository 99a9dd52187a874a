apiVersion: faultline/v2
name: forbidden-line
programs:
  server: { command: [sh, -c, "sleep 1; echo ERROR corrupt order-15; sleep 60"] }
phases: { chaos: 2s }
expect: { observed: [{ printed: { line: /corrupt/ }, count: 0 }] }
