"""A single-threaded HTTP server that derives a key for each request."""

import hashlib
from http.server import BaseHTTPRequestHandler, HTTPServer
import sys


class Login(BaseHTTPRequestHandler):
    def do_GET(self):
        hashlib.scrypt(b"secret", salt=b"salt", n=1024, r=8, p=12)
        try:
            self.send_response(200)
            self.end_headers()
        except OSError:
            pass

    def log_message(self, *_):
        pass


HTTPServer.request_queue_size = 4096
HTTPServer((sys.argv[1], 18080), Login).serve_forever()
