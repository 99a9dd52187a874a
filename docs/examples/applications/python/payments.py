"""Stores payments in SQLite. Without IDEMPOTENT=true, a retried request is stored again."""
import json
import os
import sqlite3
from http.server import BaseHTTPRequestHandler, HTTPServer

database = sqlite3.connect("payments.db")
database.execute("PRAGMA synchronous = EXTRA")
database.execute("CREATE TABLE IF NOT EXISTS payments (reference TEXT)")
if os.environ["IDEMPOTENT"] == "true":
    database.execute("CREATE UNIQUE INDEX IF NOT EXISTS once ON payments (reference)")


class Payments(BaseHTTPRequestHandler):
    timeout = 0.5  # The server has one thread, which a silent connection would block.

    def do_POST(self):
        payment = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        with database:
            database.execute("INSERT OR IGNORE INTO payments VALUES (?)", [payment["reference"]])
        self.answer(payment)

    def do_GET(self):
        self.answer([row[0] for row in database.execute("SELECT reference FROM payments")])

    def answer(self, value):
        body = json.dumps(value).encode()
        self.send_response(200)
        self.send_header("Content-Length", len(body))
        self.end_headers()
        self.wfile.write(body)


HTTPServer(("", 8080), Payments).serve_forever()
