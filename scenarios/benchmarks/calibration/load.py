"""Sends seeded Poisson arrivals: HOST SECONDS RATE..., each rate for that many seconds.

A call has three attempts of 1 s. For each rate, it prints the median latency and the share of
successes, and it stops after the first rate at which most calls fail.
"""

import asyncio
import random
import statistics
import sys
import time

HOST, SECONDS, RATES = sys.argv[1], float(sys.argv[2]), [float(it) for it in sys.argv[3:]]
REQUEST = b"GET /login.py HTTP/1.0\r\nAuthorization: Basic dXNlcjpzZWNyZXQ=\r\n\r\n"


async def attempt():
    reader, writer = await asyncio.open_connection(HOST, 18080)
    try:
        writer.write(REQUEST)
        if b" 200 " not in await reader.read():
            raise OSError("status other than 200")
    finally:
        writer.close()


async def call():
    began = time.monotonic()
    for _ in range(3):
        try:
            await asyncio.wait_for(attempt(), 1)
            return time.monotonic() - began
        except (OSError, asyncio.TimeoutError):
            pass
    return float("inf")


async def report(rate, calls):
    latencies = await asyncio.gather(*calls)
    share = sum(it < float("inf") for it in latencies) / len(latencies)
    print("result", rate, statistics.median(latencies), share, flush=True)
    return share


async def main():
    await asyncio.sleep(2)
    arrivals, due, reports = random.Random(1), time.monotonic(), []
    for rate in RATES:
        calls, end = [], due + SECONDS
        while due < end and not any(it.done() and it.result() < 0.5 for it in reports):
            due += arrivals.expovariate(rate)
            await asyncio.sleep(due - time.monotonic())
            calls.append(asyncio.create_task(call()))
        if calls:
            reports.append(asyncio.create_task(report(rate, calls)))
    await asyncio.gather(*reports)


asyncio.run(main())
