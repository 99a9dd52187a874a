"""Appends the line of each request to a file, and responds with the whole file."""
import contextlib
import os
import socket

with open("entries", "ab+", buffering=0) as entries, socket.create_server(("", 7000)) as server:
    os.fsync(os.open(".", os.O_RDONLY))
    while True:
        with contextlib.suppress(OSError), server.accept()[0] as client:
            client.settimeout(1)
            entries.write(b"\n" + client.makefile("rb").readline())
            if os.environ["FIXED"] == "true":
                os.fsync(entries.fileno())
            entries.seek(0)
            client.sendall(entries.read())
