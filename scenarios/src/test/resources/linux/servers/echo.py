"""A TCP server with a thread for each connection, or with the argument `call`, three client threads."""
import socket
import socketserver
import sys
import threading
import time


class Counter(socketserver.StreamRequestHandler):
    lines = 0

    def handle(self):
        for _ in self.rfile:
            Counter.lines += 1
            self.wfile.write(b"%d\n" % Counter.lines)


def call():
    with socket.create_connection(("server", 7000)) as connection, connection.makefile("rwb", 0) as stream:
        answers = [stream.write(b"\n") and int(stream.readline()) for _ in range(5)]
    sys.stdout.write(f"{answers}\n")


if sys.argv[1:] == ["call"]:
    time.sleep(1)
    for _ in range(3):
        threading.Thread(target=call).start()
else:
    socketserver.ThreadingTCPServer(("", 7000), Counter).serve_forever()
