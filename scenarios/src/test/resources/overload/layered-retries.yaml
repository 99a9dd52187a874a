# M. Brooker, "Timeouts, retries, and backoff with jitter", Amazon Builders' Library: retry in one layer only.
apiVersion: faultline/v2
name: layered-retries
params: { next: timeout non_idempotent }
programs:
  proxy:
    command: [/usr/sbin/nginx, -c, /app/nginx.conf, -e, stderr]
    directory: ../../../../../docs/examples/applications/overload
    depends_on: [web]
    files:
      nginx.conf: |
        daemon off;
        pid /tmp/nginx.pid;
        events {}
        http {
          access_log off;
          client_body_temp_path /tmp/client_body;
          proxy_temp_path /tmp/proxy;
          fastcgi_temp_path /tmp/fastcgi;
          uwsgi_temp_path /tmp/uwsgi;
          scgi_temp_path /tmp/scgi;
          upstream web { server web1:8080 max_fails=0; server web2:8080 max_fails=0; }
          server {
            listen 8080;
            location / { proxy_pass http://web; proxy_read_timeout 1s; proxy_next_upstream $next; }
          }
        }
  web:
    command: [/usr/bin/gunicorn, --bind, "0.0.0.0:8080", orders]
    directory: ../../../../../docs/examples/applications/overload
    replicas: 2
    cpu: { request: 200ms }
  redis: { service: redis }
clients:
  users:
    http: { hosts: proxy, timeout: 3s, retries: 1 }
    rate: 3/s
    arrivals: regular
    schedule: [{ at: 10s, rate: 20/s }, { at: 13s, rate: 3/s }]
    write: { post: /orders, body: $id }
    list: { get: /orders }
phases: { chaos: 15s, quiet: 45s, verify: 4s }
expect: { never: [metastable] }
