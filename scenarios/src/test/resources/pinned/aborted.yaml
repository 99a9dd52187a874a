apiVersion: faultline/v2
name: aborted
programs:
  client:
    main: io.faultline.scenario.ScriptedProgram
    arguments:
      - "call 1: write x 1"
      - "call 1 has no answer"
      - "sleep 9000"
phases: { chaos: 5s }
thresholds:
  requests.failed: [{ threshold: "=0", abortOnFail: true }]
expect: { always: [linearizable] }
