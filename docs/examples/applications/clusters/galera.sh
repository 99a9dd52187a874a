# Starts a member of a Galera cluster, as MariaDB's systemd unit does. The first start of db1 creates the cluster.
# It needs Debian's mariadb-server, galera-4, rsync and iproute2.
export PATH="$PATH:/usr/sbin"
cat > /etc/my.cnf <<END
[mariadbd]
datadir = /var/lib/mysql
socket = /tmp/mysql.sock
skip-name-resolve
innodb_use_native_aio = off
innodb_buffer_pool_size = 16M
innodb_log_file_size = 8M
binlog_format = row
wsrep_on = on
wsrep_provider = /usr/lib/galera/libgalera_smm.so
wsrep_provider_options = "gcache.size=4M"
wsrep_cluster_address = gcomm://db1,db2,db3
wsrep_node_address = $(hostname -i)
wsrep_sync_wait = 1
END
mkdir -p /var/lib/mysql
if [ "$(hostname)" = db1 ] && [ ! -e /var/lib/created ]; then
    cat > /tmp/shop.sql <<END
create database shop;
create table shop.orders (id varchar(99) primary key);
flush privileges;
grant all on shop.* to shop identified by '';
END
    mariadb-install-db --skip-test-db --extra-file=/tmp/shop.sql > /dev/null
    touch /var/lib/created
    sync
    exec mariadbd --wsrep-new-cluster
fi
if [ -e /var/lib/mysql/ibdata1 ]; then
    position=$(mariadbd --wsrep-recover 2>&1 | sed -n 's/.*Recovered position: /--wsrep_start_position=/p')
fi
# shellcheck disable=SC2086 # the position is an option, or nothing
exec mariadbd $position
