apiVersion: faultline/v2
name: nginx-php
about: does nginx with two workers in front of php-fpm keep every order that it has acknowledged?
programs:
  web: { command: [bash, start.sh, php-fpm] }
clients:
  client:
    http: { hosts: [web] }
    write: { post: /orders, body: $id }
    list: { get: /orders }
phases: { chaos: 20s, quiet: 10s, verify: 2s }
swarm: { faults: 6 }
expect: { always: [at-least-once] }
