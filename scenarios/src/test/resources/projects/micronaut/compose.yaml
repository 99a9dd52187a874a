services:
  postgres:
    image: postgres:17
    volumes: ["./schema.sql:/docker-entrypoint-initdb.d/schema.sql"]
  payments:
    build: .
    environment:
      DATASOURCES_DEFAULT_URL: jdbc:postgresql://postgres/payments
      DATASOURCES_DEFAULT_DRIVER_CLASS_NAME: org.postgresql.Driver
      MICRONAUT_SERVER_PORT: 8070
