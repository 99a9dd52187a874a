"""A WSGI service that stores orders in Redis. POST /orders adds one, and GET /orders lists them."""

import os
import time

import redis

store = redis.Redis("redis")

# Warms a local cache at each start, which takes longer the more orders there are.
if "WARM_UP_PER_ORDER" in os.environ:
    time.sleep(float(os.environ["WARM_UP_PER_ORDER"]) * store.scard("orders"))


def application(request, respond):
    body = b"ok"
    if request["REQUEST_METHOD"] == "POST":
        store.sadd("orders", request["wsgi.input"].read())
    elif request["PATH_INFO"] == "/orders":
        body = b"\n".join(sorted(store.smembers("orders")))
    respond("200 OK", [("Content-Length", str(len(body)))])
    return [body]
