# Commits ten orders at 1 s, and counts them at 5 s. Debian's psql in /usr/bin is a Perl script.
PATH=$(printf '%s:' /usr/lib/postgresql/*/bin)$PATH
export PGHOST=db PGUSER=postgres PGSSLMODE=disable PGGSSENCMODE=disable
sleep 1
psql -q -c 'create table orders as select generate_series(1, 10) id'
sleep 4
psql -At -c "select count(*) || ' orders' from orders"
