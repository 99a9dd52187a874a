#!/bin/bash
# start.sh NAME [SCRIPT]: starts a server, repeats a request until it succeeds, prints "answered", and runs the script.
# A server gets only the settings without which it would not start as an ordinary user, or serve nothing.
export PATH=$PATH:/usr/sbin:$(printf '%s:' /usr/lib/postgresql/*/bin)
mkdir -p www /var/lib/nginx /var/log/nginx /var/log/nutcracker
echo hello > www/index.html

# ask PORT REQUEST REPLY
ask() { (exec 3<> "/dev/tcp/127.0.0.1/$1" && printf "$2" >&3 && timeout 2 grep -aq -m1 -- "$3" <&3) 2> /dev/null; }
get() { ask "$1" "GET $2 HTTP/1.0\r\nHost: localhost\r\n\r\n" "$3"; }
resolves() { [ "$(printf '\0\1\1\0\0\1\0\0\0\0\0\0\11localhost\0\0\1\0\1' | (exec 3<> "/dev/udp/127.0.0.1/$1"; cat >&3; timeout 1 dd bs=512 count=1 <&3) 2> /dev/null | tail -c 4 | od -An -tu1 | xargs)" = "127 0 0 1" ]; }
backend() { python3 -m http.server -d www 8000 & }
postgres_server() {
    [ -e data/PG_VERSION ] || initdb --no-sync -U postgres data > /dev/null
    rm -f data/postmaster.pid
    mkdir -p /run/postgresql
    postgres -D data &
}

case $1 in
nginx) nginx -e stderr -p "$PWD" -c nginx.conf & request() { get 8080 /index.html hello; } ;;
php-fpm)
    /usr/sbin/php-fpm[0-9]* -F -y php-fpm.conf &
    nginx -e stderr -p "$PWD" -c nginx.conf &
    request() { get 8080 /orders '200 OK'; } ;;
apache2) apache2 -d "$PWD" -f apache2.conf -DFOREGROUND & request() { get 8080 /index.html hello; } ;;
lighttpd)
    printf 'server.document-root = "%s"\nserver.port = 8080\n' "$PWD/www" > lighttpd.conf
    lighttpd -D -f lighttpd.conf & request() { get 8080 /index.html hello; } ;;
caddy) caddy file-server --root www --listen :8080 & request() { get 8080 / hello; } ;;
haproxy)
    backend
    printf 'listen web\n mode http\n bind :8080\n server one 127.0.0.1:8000 check\n' > haproxy.cfg
    haproxy -W -f haproxy.cfg & request() { get 8080 / hello; } ;;
tinyproxy)
    backend
    echo 'Port 8888' > tinyproxy.conf
    tinyproxy -d -c tinyproxy.conf & request() { get 8888 http://127.0.0.1:8000/ hello; } ;;
gunicorn) gunicorn wsgiref.simple_server:demo_app & request() { get 8000 / Hello; } ;;
uwsgi) uwsgi-core --master --http-socket :8080 --route-run "return:200" & request() { get 8080 / "200 OK"; } ;;
memcached) memcached & request() { ask 11211 'set a 0 0 1\r\nx\r\n' STORED; } ;;
redis-server) redis-server & request() { ask 6379 'INCR a\r\n' '^:'; } ;;
nutcracker)
    redis-server &
    printf 'pool:\n  listen: 127.0.0.1:22121\n  redis: true\n  servers:\n    - 127.0.0.1:6379:1\n' > nutcracker.yml
    nutcracker -c nutcracker.yml & request() { ask 22121 '*2\r\n$4\r\nINCR\r\n$1\r\na\r\n' '^:'; } ;;
beanstalkd) beanstalkd & request() { ask 11300 'put 0 0 9 1\r\nx\r\n' INSERTED; } ;;
nats-server) nats-server & request() { ask 4222 'CONNECT {}\r\nPING\r\n' PONG; } ;;
mosquitto) mosquitto & request() { ask 1883 '\x10\x0d\0\4MQTT\4\2\0\x3c\0\1a\xe0\0' $'^ \2'; } ;;
dnsmasq) dnsmasq --keep-in-foreground --port 5353 & request() { resolves 5353; } ;;
unbound)
    printf 'server:\n port: 5353\n do-ip6: no\n username: ""\n chroot: ""\n directory: ""\n' > unbound.conf
    unbound -d -c unbound.conf & request() { resolves 5353; } ;;
rsync)
    printf 'use chroot = no\n[files]\npath = %s\n' "$PWD/www" > rsyncd.conf
    rsync --daemon --no-detach --port 8873 --config rsyncd.conf & request() { rsync -q rsync://127.0.0.1:8873/files/index.html copy; } ;;
etcd) etcd & request() { get 2379 /health '"health":"true"'; } ;;
influxd) influxd & request() { get 8086 '/query?q=SHOW+DATABASES' results; } ;;
prometheus) : > prometheus.yml; prometheus --config.file prometheus.yml & request() { get 9090 '/api/v1/query?query=1' success; } ;;
postgres) postgres_server; request() { psql -U postgres -qc 'select 1' > /dev/null; } ;;
pgbouncer)
    postgres_server
    printf '[databases]\npostgres = host=127.0.0.1 user=postgres\n[pgbouncer]\nlisten_addr = *\nauth_type = any\n' > pgbouncer.ini
    until pg_isready -q; do sleep 0.1; done
    pgbouncer pgbouncer.ini & request() { psql -h 127.0.0.1 -p 6432 -U postgres -qc 'select 1' > /dev/null; } ;;
mariadbd)
    mkdir -p /run/mysqld
    [ -e /var/lib/mysql/mysql ] || mariadb-install-db > /dev/null
    mariadbd & request() { mariadb -e 'select 1' > /dev/null; } ;;
mongod) mkdir -p /data/db; mongod & request() { python3 -c 'import pymongo; pymongo.MongoClient().shop.orders.insert_one({})'; } ;;
valkey-server) valkey-server & request() { ask 6379 'INCR a\r\n' '^:'; } ;;
esac
until request; do sleep 0.5; done
echo answered
[ -z "$2" ] || . "./$2"
wait
