apiVersion: faultline/v2
name: libraries
about: seven unmodified libraries, each used by a small program
programs:
  libraries:
    - com.github.ben-manes.caffeine:caffeine:3.3.1
    - com.google.guava:guava:33.8.0-jre
    - io.github.resilience4j:resilience4j-all:2.4.0
    - io.vertx:vertx-core:5.2.5
    - org.jgroups:jgroups:5.5.9.Final
    - org.quartz-scheduler:quartz:2.5.2
    - org.slf4j:slf4j-nop:2.0.20
  breakers: { main: Breakers.java }
  services: { main: Services.java }
  caches: { main: Caches.java }
  cron: { main: Cron.java }
  echo-server: { main: Echo.java }
  echo-client: { main: Echo.java, arguments: [echo-server], starts: 1s }
  web-server: { main: Web.java }
  web-client: { main: Web.java, arguments: [web-server], starts: 1s }
  group1: { main: Group.java, arguments: [udp.xml] }
  group2: { like: group1 }
  group3: { like: group1 }
phases: { chaos: 60s }
expect:
  observed:
    - { by: breakers, printed: { line: "CallNotPermittedException, OPEN" } }
    - { by: breakers, printed: { line: 31 permits took 3 s } }
    - { by: breakers, program-exited: { code: 0 } }
    - { by: services, printed: { line: 5 beats } }
    - { by: services, printed: { line: TimeoutFutureException } }
    - { by: caches, printed: { line: has 0 after 1000 were removed } }
    - { by: caches, printed: { line: has 0 that nothing else reaches } }
    - { by: cron, printed: { line: "tick at 00:00:30" } }
    - { by: echo-client, printed: { line: HELLO } }
    - { by: echo-client, printed: { line: ReadTimeoutException } }
    - { by: web-client, printed: { line: you ask /why } }
    - { by: group1, printed: { line: 3 members } }
    - { by: group3, printed: { line: heard hello } }
