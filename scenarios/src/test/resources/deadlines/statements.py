"""Runs the steps in its arguments against PostgreSQL, and prints how each 'select 42' ended."""
import socket
import struct
import sys
import threading
import time


def message(kind, body):
    return kind + struct.pack("!i", len(body) + 4) + body


class Connection:
    def __init__(self):
        self.socket = socket.create_connection(("db", 5432))
        self.input = self.socket.makefile("rb")
        self.key = self.send(message(b"", struct.pack("!hh", 3, 0) + b"user\0postgres\0\0"))[b"K"]

    def send(self, request):
        self.socket.sendall(request)
        responses = {}
        while b"Z" not in responses:
            kind, length = struct.unpack("!ci", self.input.read(5))
            responses[kind] = self.input.read(length - 4)
        return responses

    def cancel(self):
        socket.create_connection(("db", 5432)).sendall(message(b"", struct.pack("!hh", 1234, 5678) + self.key))

    def measure(self, request):
        began = time.monotonic()
        fields = self.send(request).get(b"E", b"Mok").split(b"\0")
        outcome = next(field[1:].decode() for field in fields if field.startswith(b"M"))
        sys.stdout.write(f"{outcome.split()[-1]} {time.monotonic() - began:.1f}\n")


connection = Connection()
for step in sys.argv[1:]:
    if step == "reconnect":
        connection = Connection()
    elif step == "idle":
        time.sleep(0.3)
    elif step == "cancel soon":
        threading.Timer(0.7, connection.cancel).start()
    elif step == "signal soon":
        query = b"select pg_cancel_backend(%d)\0" % struct.unpack_from("!i", connection.key)
        threading.Timer(0.7, Connection().send, [message(b"Q", query)]).start()
    elif step == "prepared":
        connection.send(message(b"P", b"\0select 42\0\0\0") + message(b"S", b""))
        connection.measure(message(b"B", bytes(8)) + message(b"E", bytes(5)) + message(b"S", b""))
    elif step == "pipelined":
        assert b"E" not in connection.send(message(b"Q", b"begin\0") + message(b"Q", b"select 42\0"))
        connection.measure(b"")
    elif step == "crowd":
        for other in [Connection() for _ in range(90)]:
            threading.Thread(target=other.measure, args=[message(b"Q", b"select 42\0")]).start()
    elif step == "select 42":
        connection.measure(message(b"Q", b"select 42\0"))
    else:
        assert b"E" not in connection.send(message(b"Q", step.encode() + b"\0"))
