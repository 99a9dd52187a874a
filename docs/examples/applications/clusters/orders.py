"""An HTTP service that keeps order ids in a cluster: orders.py mongodb|redis-cluster|galera HOST...

It needs pymongo, redis-py or PyMySQL (Debian: python3-pymongo, python3-redis, python3-pymysql).
"""
import functools
import http.server
import itertools
import json
import os
import sys

kind, *hosts = sys.argv[1:]


class MongoDb:
    def __init__(self):
        import pymongo

        concern = os.environ["WRITE_CONCERN"]
        client = pymongo.MongoClient(
            hosts, replicaset="rs0", w=int(concern) if concern.isdigit() else concern, journal=True, retryWrites=False,
            serverSelectionTimeoutMS=1000, socketTimeoutMS=1000, connectTimeoutMS=1000, heartbeatFrequencyMS=1000)
        self.orders = client.shop.orders

    def add(self, order):
        self.orders.insert_one({"_id": order})

    def all(self):
        return [order["_id"] for order in self.orders.find()]


class RedisCluster:
    def __init__(self):
        from redis import cluster

        self.redis = cluster.RedisCluster(
            startup_nodes=[cluster.ClusterNode(host, 6379) for host in hosts], socket_timeout=1, decode_responses=True)

    def add(self, order):
        self.redis.set(order, "")

    def all(self):
        """Asks each host for its role, because the library can take a deposed master for a current one."""
        import redis

        nodes = [redis.Redis(host, socket_timeout=1, decode_responses=True) for host in hosts]
        return sorted(key for node in nodes if node.info("replication")["role"] == "master" for key in node.keys())


class Galera:
    """Sends each request to the next host."""

    def __init__(self):
        self.hosts = itertools.cycle(hosts)

    def query(self, statement, *arguments):
        import pymysql

        with pymysql.connect(host=next(self.hosts), user="shop", autocommit=True, connect_timeout=1, read_timeout=2) as connection:
            cursor = connection.cursor()
            cursor.execute(statement, arguments)
            return [row[0] for row in cursor]

    def add(self, order):
        self.query("insert into shop.orders values (%s)", order)

    def all(self):
        return self.query("select id from shop.orders")


store = functools.cache({"mongodb": MongoDb, "redis-cluster": RedisCluster, "galera": Galera}[kind])


class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        order = self.rfile.read(int(self.headers["Content-Length"])).decode()
        self.answer(lambda: store().add(order))

    def do_GET(self):
        self.answer(lambda: store().all())

    def answer(self, request):
        try:
            status, body = 200, json.dumps(request()).encode()
        except Exception as error:  # The outcome is unknown.
            status, body = 500, repr(error).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


class Server(http.server.ThreadingHTTPServer):
    def handle_error(self, *_):
        """A client that has timed out has closed its connection."""


Server(("", 8080), Handler).serve_forever()
