services:
  api:
    command: [serve, --reload]
    environment: { ADDED: override }
    ports: ["81"]
    volumes: [./two:/data]
    healthcheck: { test: [CMD, check] }
    depends_on: [worker]
  worker:
    user: !reset null
    environment: !override { NEW: value }
  mail:
    environment: { GONE: !reset null }
