"""timeouts.py serve|probe|timers. The peer is silent from 5 s on; for timers, the clock steps at 2 s."""
import ctypes
import errno
import fcntl
import os
import socket
import struct
import sys
import termios
import threading
import time

TCP = socket.IPPROTO_TCP
START = time.monotonic()
results = {}


def timed(name, action, success="returned"):
    def run():
        begun = time.monotonic()
        try:
            action()
            outcome = success
        except OSError as error:
            outcome = errno.errorcode[error.errno]
        results[name] = f"{outcome} after {time.monotonic() - begun:.0f} s"

    results[name] = "blocked"
    threading.Thread(target=run, daemon=True).start()


def until(seconds):
    time.sleep(START + seconds - time.monotonic())


def with_options(*options):
    client = socket.socket()
    for option in options:
        client.setsockopt(*option)
    return client


def connected(*options):
    client = with_options(*options)
    client.connect(("peer", 7000))
    return client


def serve():
    listener = socket.create_server(("", 7000))
    kept = []
    while True:
        kept.append(listener.accept())


def probe():
    until(1)
    plain, queued = connected(), connected()
    limited = connected((TCP, socket.TCP_USER_TIMEOUT, 3000))
    lingering = connected((socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 2)))
    full = connected((TCP, socket.TCP_USER_TIMEOUT, 2000))
    idle = connected((socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1), (TCP, socket.TCP_KEEPIDLE, 6), (TCP, socket.TCP_KEEPINTVL, 2),
                     (TCP, socket.TCP_KEEPCNT, 50), (TCP, socket.TCP_USER_TIMEOUT, 9000))
    results.update(dict.fromkeys(["no option", "user timeout", "user timeout in connect", "one SYN retry"]))
    timed("keepalive with user timeout", lambda: idle.recv(1))
    timed("closed window", lambda: full.sendall(bytes(1 << 24)))
    until(7)
    for client in (plain, queued, limited, lingering):
        client.send(b"abc")
    timed("no option", lambda: plain.recv(1))
    timed("user timeout", lambda: limited.recv(1))
    timed("user timeout in connect", lambda: connected((TCP, socket.TCP_USER_TIMEOUT, 4000)))
    timed("one SYN retry", lambda: connected((TCP, socket.TCP_SYNCNT, 1)))
    timed("linger", lingering.close, "closed")
    until(20)
    length, = struct.unpack("i", fcntl.ioctl(queued, termios.TIOCOUTQ, bytes(4)))
    results["queue"] = f"{length} bytes, {'retransmitted' if queued.getsockopt(TCP, socket.TCP_INFO, 8)[2] else 'sent once'}"


def timers():
    libc = ctypes.CDLL(None)
    due = int(time.time()) + 30
    for name, flags, seconds in (("cancel on set", 3, due), ("absolute", 1, due), ("relative", 0, 30)):
        timer = libc.timerfd_create(time.CLOCK_REALTIME, 0)
        libc.timerfd_settime(timer, flags, struct.pack("4q", 0, 0, seconds, 0), None)
        timed(name, lambda timer=timer: os.read(timer, 8), "expired")
    until(35)


{"serve": serve, "probe": probe, "timers": timers}[sys.argv[1]]()
for name, outcome in results.items():
    print(f"{name}: {outcome}", flush=True)
os._exit(0)
