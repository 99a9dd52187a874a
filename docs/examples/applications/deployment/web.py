"""Responds to each request after 300 ms. With DRAIN=true, it finishes its requests before it exits."""
import os
import signal
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path != "/health":
            time.sleep(0.3)
        self.send_response(503 if self.path == "/health" and stopping.is_set() else 200)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *_):
        pass


def drain(*_):
    """Fails the health check, and keeps serving until the proxy has noticed."""
    stopping.set()
    threading.Timer(1, server.shutdown).start()


stopping = threading.Event()
if os.environ["DRAIN"] == "true":
    signal.signal(signal.SIGTERM, drain)
with ThreadingHTTPServer(("", 8080), Handler) as server:
    server.daemon_threads = False  # Closing the server waits for the requests.
    server.serve_forever()
