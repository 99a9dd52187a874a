server: { port: 8090, servlet.context-path: /v1 }
spring.profiles.active: embedded
---
spring.config.activate.on-profile: embedded
spring.datasource.url: jdbc:h2:mem:notes
---
spring.config.activate.on-profile: postgres
spring.datasource.url: jdbc:postgresql://localhost/notes
