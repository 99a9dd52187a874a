# For start.sh: prints the settings whose values differ between the default server on this host and the service on s.
case $1 in
postgres) list() { psql -U postgres -AtF ' ' -h "${1:-127.0.0.1}" -c 'select name, setting from pg_settings'; } ;;
redis-server) list() { redis-cli ${1:+-h $1} config get '*' | paste -d ' ' - -; } ;;
mariadbd) list() { mariadb -N ${1:+-h $1} -e 'show global variables' | tr '\t' ' '; } ;;
esac
list | sort > default.txt
list s | sort > service.txt
echo "compared $(wc -l < service.txt)"
comm -3 default.txt service.txt | tr -d '\t' | cut -d ' ' -f 1 | sort -u | sed 's/^/differs /'
