# Starts Patroni under the name of its host, with the newest PostgreSQL of Debian's layout.
host=$(uname -n)
for bin in /usr/lib/postgresql/*/bin; do :; done
export PATRONI_NAME="$host"
export PATRONI_RESTAPI_CONNECT_ADDRESS="$host:8008"
export PATRONI_POSTGRESQL_CONNECT_ADDRESS="$host:5432"
export PATRONI_POSTGRESQL_BIN_DIR="$bin"
exec patroni conf
