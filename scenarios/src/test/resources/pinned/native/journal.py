"""Appends each request's body to a file. The argument `sync` makes it durable before the response."""
import json
import os
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer

journal = os.open("journal", os.O_WRONLY | os.O_APPEND | os.O_CREAT)
os.fsync(os.open(".", os.O_RDONLY))


class Journal(BaseHTTPRequestHandler):
    def do_POST(self):
        os.write(journal, b"\n" + self.rfile.read(int(self.headers["Content-Length"])) + b".")
        if sys.argv[1:] == ["sync"]:
            os.fsync(journal)
        self.respond([])

    def do_GET(self):
        with open("journal", errors="replace") as lines:
            self.respond([line[:-1] for line in lines.read().split("\n") if line.endswith(".")])

    def respond(self, value):
        body = json.dumps(value).encode()
        self.send_response(200)
        self.send_header("Content-Length", len(body))
        self.end_headers()
        self.wfile.write(body)


HTTPServer(("", 8080), Journal).serve_forever()
