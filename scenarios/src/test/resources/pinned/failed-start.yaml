apiVersion: faultline/v2
name: failed-start
programs:
  server:
    main: io.faultline.scenario.ScriptedProgram
    arguments:
      - "java.lang.IllegalArgumentException: no such port"
      - "exit 2"
phases: { chaos: 2s, quiet: 1s }
expect:
  observed: [{ printed: { line: started } }]
  eventually: [{ programs-up: { within: 500ms } }]
