# Prints what a container can observe. IMAGE needs bash, perl and coreutils.
name: probe
x-shell: &shell
  image: ${IMAGE}
  user: "0"
  entrypoint: [bash, /probe.sh]
  stop_signal: SIGKILL
  volumes: ["./probe.sh:/probe.sh:ro", "shared:/shared"]
services:
  job: { <<: *shell, command: [job] }
  flapping: { <<: *shell, command: [flapping], restart: on-failure }
  replica: { <<: *shell, command: [idle], scale: 2 }
  peer:
    <<: *shell
    command: [peer]
    container_name: probe-named
    volumes: ["./probe.sh:/probe.sh:ro", "shared:/elsewhere", "./site/inner:/inner"]
  official:
    image: ${IMAGE}
    profiles: [official]
    stop_signal: SIGTERM
    environment: { POSTGRES_PASSWORD: test, MARIADB_ROOT_PASSWORD: test }
  main:
    <<: *shell
    command: [main, "${PORT:-}"]
    hostname: node-7
    depends_on: { job: { condition: service_completed_successfully } }
    secrets: [key]
    tmpfs: [/scratch, /run, "/owned:mode=750,uid=70,gid=71,exec"]
    volumes:
      - ./probe.sh:/probe.sh:ro
      - ./site:/site
      - ./setting:/setting
      - /site/covered
      - /own
      - shared:/shared
      - shared:/readonly:ro
volumes: { shared: {} }
secrets: { key: { file: ./key } }
