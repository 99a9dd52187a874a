#!/bin/sh
# Prints what real servers answer to requests.txt. PostgreSQL refuses to run as root.
# Usage: record.sh DIRECTORY_WITH_SERVERS PGJDBC_JAR > real-answers.txt
set -eu
bin=$1
here=$(dirname "$0")
data=$(mktemp -d)
"$bin/initdb" -D "$data/pg" -U postgres -A trust -E UTF8 --no-locale --no-sync > /dev/null
"$bin/postgres" -D "$data/pg" -h 127.0.0.1 -p 25432 -k '' 2> /dev/null &
postgres=$!
"$bin/redis-server" --bind 127.0.0.1 --port 26379 --dir "$data" > /dev/null &
redis=$!
trap 'kill $postgres $redis; wait; rm -rf "$data"' EXIT
until "$bin/pg_isready" -q -h 127.0.0.1 -p 25432; do sleep 0.1; done
echo "# PostgreSQL $("$bin/postgres" -V | cut -d' ' -f3) and Redis $("$bin/redis-server" -v | cut -d' ' -f3 | cut -c3-)"
echo "# Recorded by: record.sh DIRECTORY_WITH_SERVERS $(basename "$2") > real-answers.txt"
java -Duser.timezone=UTC -cp "$2" "$here/Replay.java" "$here/requests.txt" 127.0.0.1:25432 127.0.0.1:26379
