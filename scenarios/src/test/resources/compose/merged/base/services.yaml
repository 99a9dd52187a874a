services:
  runtime:
    build: { context: . }
    volumes: [./lib:/lib/app]
    environment: [LEVEL=info, KEPT=base]
  app:
    extends: runtime
    command: [serve]
    healthcheck: { test: [CMD, check, --quick], interval: 5s }
