"""A look-aside cache in Redis in front of PostgreSQL. A request fills the cache only if it is in time."""

import os
import threading
import time
import zlib

import psycopg2
import redis

KEYS = 30
cache = redis.Redis("cache")
cache.mset({key: 1 for key in range(KEYS)})
local = threading.local()
orders = set()


def query():
    if not hasattr(local, "database"):
        local.database = psycopg2.connect(host="db", user="app", dbname="app")
        local.database.autocommit = True
    local.database.cursor().execute("select now() as price")


def application(request, respond):
    body = b"\n".join(sorted(orders))
    if request["REQUEST_METHOD"] == "POST":
        began, order = time.monotonic(), request["wsgi.input"].read()
        key = zlib.crc32(order) % KEYS
        if cache.get(key) is None:
            query()
            if time.monotonic() - began < 1 or os.environ["FILL_LATE"] == "true":
                cache.set(key, 1)
        orders.add(order)
        body = b"ok"
    respond("200 OK", [("Content-Length", str(len(body)))])
    return [body]
