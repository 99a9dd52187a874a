"""Takes orders. A lock file that a kill has left makes every order fail."""
import os
from http.server import BaseHTTPRequestHandler, HTTPServer

is_locked = os.path.exists("orders.lock")
open("orders.lock", "w").close()


class Handler(BaseHTTPRequestHandler):
    def reply(self, status):
        self.send_response(status)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def do_GET(self):
        self.reply(200 if self.path == "/health" else 404)

    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.reply(404 if self.path != "/api/orders" else 500 if is_locked else 201)


HTTPServer(("", 8000), Handler).serve_forever()
