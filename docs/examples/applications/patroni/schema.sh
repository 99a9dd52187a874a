psql "$1" -c 'create table orders (ref text)'
