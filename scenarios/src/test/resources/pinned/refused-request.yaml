apiVersion: faultline/v2
name: refused-request
programs:
  db:
    main: io.faultline.scenario.ScriptedProgram
    arguments:
      - "Faultline's substitute for RocksDB, built on the simulated disk"
      - "sleep 100"
      - "Faultline's substitute for RocksDB does not support the option: ttl"
      - "sleep 9000"
  client:
    main: io.faultline.scenario.ScriptedProgram
    arguments:
      - "sleep 200"
      - "call 1: write x 1"
      - "call 1 returned"
      - "call 2: read x"
      - "call 2 returned 2"
phases: { chaos: 2s }
expect: { always: [linearizable] }
