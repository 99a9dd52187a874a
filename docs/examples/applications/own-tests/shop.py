"""Takes orders. Unless FIXED=true, a lock file that a crash has left makes every order fail."""
import json
import os
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

is_locked = os.path.exists("orders.lock") and os.environ["FIXED"] != "true"
open("orders.lock", "w").close()


class Shop(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    wbufsize = -1  # One write for each response.

    def do_GET(self):
        self.answer(200, {"items": ["book"]})

    def do_POST(self):
        order = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        if is_locked:
            self.answer(500, {"error": "orders.lock exists"})
        else:
            self.answer(201, order)

    def answer(self, status, value):
        body = json.dumps(value).encode()
        self.send_response(status)
        self.send_header("Content-Length", len(body))
        self.end_headers()
        self.wfile.write(body)


ThreadingHTTPServer(("", 8080), Shop).serve_forever()
