"""A server that handles one request under the timer in its argument, and prints how that ended."""
import os
import signal
import socket
import sys
import time


def give_up(*_):
    raise TimeoutError


def serve(timer):
    handlers = {"periodic": lambda *_: None, "renewed": lambda *_: signal.alarm(1), "fatal": signal.SIG_DFL}
    signal.signal(signal.SIGALRM, handlers.get(timer, give_up))
    if timer in ("before", "fatal"):
        signal.alarm(1)
    try:
        client.recv(99)
        client.getsockname()
        if timer in ("after", "generous", "periodic", "renewed"):
            signal.setitimer(signal.ITIMER_REAL, 9 if timer == "generous" else 1, timer == "periodic")
        client.send(b"done")
    except TimeoutError:
        client.send(b"late")
        sys.exit(1)
    sys.exit(0)


if sys.argv[1] == "client":
    server = socket.create_connection(("web", 80))
    server.send(b"GET / HTTP/1.1\r\n\r\n")
    server.recv(9)
else:
    client = socket.create_server(("", 80)).accept()[0]
    began = time.monotonic()
    if os.fork() == 0:
        serve(sys.argv[1])
    print(os.waitstatus_to_exitcode(os.wait()[1]), round(time.monotonic() - began, 1))
