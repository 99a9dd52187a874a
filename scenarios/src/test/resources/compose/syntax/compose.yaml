name: shop-${REGION}
x-base: &base
  restart: unless-stopped
  user: 1000:1000
x-more: &more
  restart: "no"
  working_dir: /srv
services:
  web:
    <<: [*base, *more]
    build: ./web
    user: app
    command: serve --name "two words" 'a\b' c\ d "" $$HOME && ignored
    entrypoint: [tini, --]
    init: true
    stop_signal: SIGQUIT
    container_name: shop_web
    hostname: front
    links: ["My_Db:database"]
    env_file:
      - env/first.env
      - env/second.env
      - { path: env/raw.env, format: raw }
      - { path: env/optional.env, required: false }
    environment:
      PLAIN: text
      OVERRIDDEN: own
      TAG:
      ABSENT:
      OCTAL: 022
      VERSION: 1.10
      LARGE: 100000000.0
      FLAG: True
      QUOTED: "022"
      WHOLE: ${TAG}
      DEFAULTS: ${EMPTY:-a} ${EMPTY-b} ${NONE-c} ${NONE:-${TAG}} ${NONE:-{d}}
      ALTERNATIVES: ${EMPTY:+a} ${EMPTY+b} ${NONE+c} ${TAG:?needed}
      DOLLARS: $$TAG $TAG $ $1
      VALUES: ${GREETING}|${LITERAL}|${TWO_LINES}|${COLON}|${COMPOSE_PROJECT_NAME}
    ports: [80, "8080-8081:90-91", "127.0.0.1::53/udp", { target: 443, published: "8443" }]
    expose: [9000]
    volumes:
      - ./web/:/app/:ro,z
      - data:/data
      - /cache
      - { type: bind, source: ../common, target: /common, read_only: true }
    secrets: [password, { source: password, target: other }]
    configs: [{ source: settings, target: /etc/settings }]
    depends_on:
      job: { condition: service_completed_successfully }
      admin: { condition: service_started, required: false }
    healthcheck: { test: "wget -q localhost || exit 1", interval: 1m30s, retries: "5" }
  My_Db:
    image: example.test/db:${TAG}
    environment: [A=1=2, REGION, B=]
    networks: { default: { aliases: [db.internal] } }
    healthcheck: { disable: true }
    deploy: { replicas: 2 }
  job:
    image: example.test/job
    profiles: [jobs]
    restart: on-failure
    entrypoint: ""
    depends_on: [My_Db]
  admin:
    image: example.test/admin
    profiles: [tools]
    env_file: env/missing.env
volumes:
  data:
secrets:
  password: { file: password.txt }
configs:
  settings: { file: env/raw.env }
