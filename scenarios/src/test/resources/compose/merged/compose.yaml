include: [billing/compose.yaml]
services:
  api:
    extends: { file: base/services.yaml, service: app }
    environment: { LEVEL: debug }
    ports: ["80"]
    volumes: ["./one:/data:ro"]
    depends_on: { billing: { condition: service_healthy } }
  worker:
    extends: api
    command: work
    user: worker
    ports: !reset []
    environment: { OLD: value }
  mail: { image: example.test/mail, environment: { GONE: soon, KEPT: mail } }
