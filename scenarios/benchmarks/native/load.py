"""Sends 20 requests a second, after 5 s for the server to start: load.py SECONDS URL METHOD."""

import http.client
import sys
import time
from urllib.parse import urlsplit

seconds, url, method = int(sys.argv[1]), urlsplit(sys.argv[2]), sys.argv[3]
time.sleep(5)
connection = http.client.HTTPConnection(url.netloc, timeout=5)
start = time.monotonic()
for number in range(20 * seconds):
    time.sleep(max(0, start + number / 20 - time.monotonic()))
    connection.request(method, url.path, '{"key": "a2V5", "value": "dmFsdWU="}')
    response = connection.getresponse()
    response.read()
    if response.status != 200:
        sys.exit(f"status {response.status}")
