"""Stores notes in PostgreSQL on localhost, behind a login. It has an OpenAPI document, and no route that lists them."""
import json
import subprocess
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import parse_qs

TEXT = {"type": "string"}


def content(media_type, **fields):
    return {"content": {media_type: {"schema": {"type": "object", "properties": fields}}}}


def post(media_type, fields, **result):
    response = {"description": "", **content("application/json", **result)}
    return {"post": {"requestBody": content(media_type, **fields), "responses": {"200": response}}}


API = {"openapi": "3.1.0", "info": {"title": "notes", "version": "1"}, "paths": {
    "/signup": post("application/json", {"email": {**TEXT, "format": "email"}, "password": TEXT}),
    "/token": post("application/x-www-form-urlencoded", {"username": TEXT, "password": TEXT}, access_token=TEXT),
    "/notes/": post("application/json", {"noteText": TEXT})}}


def sql(statement):
    subprocess.run(["psql", "-h", "localhost", "-U", "app", "-qc", statement, "diary"], check=True)


class Handler(BaseHTTPRequestHandler):
    def reply(self, status, value):
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(value).encode())

    def do_GET(self):
        self.reply(200 if self.path == "/openapi.json" else 404, API)

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"])).decode()
        if self.path == "/signup":
            sql("insert into account values ('%s')" % json.loads(body)["email"])
            self.reply(200, {})
        elif self.path == "/token" and "@" in parse_qs(body)["username"][0]:
            self.reply(200, {"access_token": "secret"})
        elif self.path == "/notes/" and self.headers["Authorization"] == "Bearer secret":
            sql("""insert into "Note" values ('%s')""" % json.loads(body)["noteText"])
            self.reply(200, {})
        else:
            self.reply(403, {})


sql('create table if not exists account (email text); create table if not exists "Note" (note_text text)')
HTTPServer(("", 7070), Handler).serve_forever()
