"""Compares real servers on loopback with simulations that use their calibrated costs.

Usage: python3 compare.py FAULTLINE [SERVER]. It needs two cores, and Debian's apache2-bin.
"""

import json
import os
from pathlib import Path
import shutil
import subprocess
import sys
import tempfile

SERVERS = {
    "login.py": "exec /usr/bin/python3 login.py $ADDRESS",
    "Apache httpd": "exec /usr/sbin/apache2 -d . -f httpd.conf -DFOREGROUND",
}
LATENCY_LOADS = [0.3, 0.5, 0.7]
RAMP = [0.7 * 1.06**step for step in range(10)]
FAULTLINE = str(Path(sys.argv[1]).absolute())


def output(*command):
    return subprocess.run(command, capture_output=True, text=True, check=False).stdout


def load(host, seconds, rates):
    return ["/usr/bin/python3", "load.py", host, str(seconds), *(f"{it:.2f}" for it in rates)]


def results(lines):
    rows = [line.split("result ")[1].split() for line in lines.splitlines() if "result " in line]
    return sorted([float(it) for it in row] for row in rows)


def real(server, seconds, rates):
    limit = str(seconds * len(rates) + 20)
    command = ["timeout", limit, "taskset", "-c", "0", "sh", "-c", server]
    with subprocess.Popen(command, env={**os.environ, "ADDRESS": "127.0.0.1"}) as process:
        lines = output("taskset", "-c", "1", *load("127.0.0.1", seconds, rates))
        process.terminate()
    return results(lines)


def write_scenario(server, seconds, rates):
    command = ["sh", "-c", server.replace("$", "$$")]
    scenario = {
        "apiVersion": "faultline/v2",
        "name": "calibration",
        "programs": {
            "server": {"command": command, "environment": {"ADDRESS": "0.0.0.0"}},
            "users": {"command": load("server", seconds, rates)},
        },
        "phases": {"chaos": f"{seconds * len(rates) + 10}s"},
    }
    Path("scenario.yaml").write_text(json.dumps(scenario))


def simulated(server, cpu, seconds, rates):
    write_scenario(server, seconds, rates)
    output(FAULTLINE, "run", "scenario.yaml", "--set", "programs.server.cpu=" + cpu, "--out", "out")
    return results(Path("out/hosts/merged.log").read_text())


def collapse(rows):
    return next((f"{rate}/s" for rate, _, share in rows if share < 0.5), "none")


def compare(name, server):
    write_scenario(server, 20, [8])
    costs = json.loads(output(FAULTLINE, "calibrate", "scenario.yaml", "--json"))["programs"][0]
    capacity = 1e9 / costs["requests"][0]["meanNanos"]
    print(name, costs["cpu"])
    rates = [capacity * it for it in LATENCY_LOADS]
    for one, other in zip(real(server, 12, rates), simulated(server, costs["cpu"], 12, rates), strict=True):
        print(f"  median at {one[0]}/s: real {one[1] * 1000:.1f} ms, simulated {other[1] * 1000:.1f} ms")
    rates = [capacity * it for it in RAMP]
    print(f"  collapse: real {collapse(real(server, 5, rates))},", end=" ")
    print(f"simulated {collapse(simulated(server, costs['cpu'], 5, rates))}", flush=True)


with tempfile.TemporaryDirectory() as directory:
    shutil.copytree(Path(__file__).parent, directory, dirs_exist_ok=True)
    os.chdir(directory)
    for each in sys.argv[2:] or SERVERS:
        compare(each, SERVERS[each])
