"""Measures the processor time of native programs, in simulations and on loopback.

Several launchers take turns, so that builds can be compared. The time includes every descendant.
Stops are counted in one more run under `perf stat`, which needs access to tracepoints.
"""

import argparse
import ctypes
import json
import os
from pathlib import Path
import resource
import shutil
import signal
import statistics
import subprocess
import tempfile
import time

SECONDS = 30
PR_SET_CHILD_SUBREAPER = 36
NOBODY = 65534
LOAD = f"/usr/bin/python3 load.py {SECONDS} http://$HOST1:"
CONSUL = (
    "exec consul agent -server -bootstrap-expect=3 -node=$NAME -data-dir=$NAME -bind=$BIND -client=$BIND"
    " -retry-join=$HOST1 -hcl 'disable_update_check=true performance { raft_multiplier=1 }'"
)
ETCD = (
    "exec etcd --name $NAME --listen-client-urls http://$BIND:12379 --listen-peer-urls http://$BIND:12380"
    " --advertise-client-urls http://$OWN:12379 --initial-advertise-peer-urls http://$OWN:12380"
    " --initial-cluster host1=http://$HOST1:12380,host2=http://$HOST2:12380,host3=http://$HOST3:12380"
)
POSTGRES = 'PATH=$(ls -d /usr/lib/postgresql/*/bin | tail -n 1):$PATH; export PGPORT=15432 PGUSER=bench; '

# The command of each server, and that of the load.
WORKLOADS = {
    "empty": ([], "true"),
    "consul": ([CONSUL] * 3, LOAD + "8500/v1/kv/key PUT"),
    "etcd": ([ETCD] * 3, LOAD + "12379/v3/kv/put POST"),
    "postgres": (
        [
            POSTGRES + "initdb -U bench -A trust --no-sync data && echo host all all all trust >>data/pg_hba.conf"
            " && exec postgres -D data -h $BIND -k ''"
        ],
        POSTGRES + "export PGHOST=$HOST1 PGDATABASE=postgres; sleep 5;"
        f" pgbench -qi && pgbench --client 4 --rate 100 --time {SECONDS}",
    ),
    "node": (["exec node service.js $BIND"], LOAD + "18080/items POST"),
    "django": (["exec /usr/bin/gunicorn --bind $BIND:18080 service:application"], LOAD + "18080/items POST"),
}


def used():
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def await_descendants():
    try:
        while True:
            os.wait()
    except ChildProcessError:
        pass


def seconds(command):
    """The processor time of a command of Faultline, which must reach a verdict."""
    before = used()
    done = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    await_descendants()
    if done.returncode > 3:
        raise SystemExit(done.stdout + done.stderr)
    return used() - before


def stops(command):
    """The supervisor waits once for each stop."""
    with tempfile.NamedTemporaryFile("r") as counts:
        seconds(["perf", "stat", "-x,", "-o", counts.name, "-e", "syscalls:sys_enter_wait4", *command])
        return int(counts.read().splitlines()[-1].split(",")[0])


def hosts(workload, address):
    """The name, command and environment of each host. The last one is the load."""
    servers, load = WORKLOADS[workload]
    known = {f"HOST{number}": address(number) for number in range(1, len(servers) + 1)}
    for number, command in enumerate([*servers, load], 1):
        yield f"host{number}", command, {**known, "NAME": f"host{number}", "OWN": address(number)}


def on_loopback(workload):
    before = used()
    user = {"user": NOBODY, "group": NOBODY} if os.geteuid() == 0 else {}  # PostgreSQL refuses root.
    with tempfile.TemporaryDirectory() as directory:
        shutil.copytree(".", directory, dirs_exist_ok=True)
        os.chmod(directory, 0o777)
        *servers, load = [
            subprocess.Popen(
                ["timeout", str(2 * SECONDS), "sh", "-c", command],
                cwd=directory,
                env={"PATH": os.environ["PATH"], "BIND": own["OWN"], **own},
                stdout=subprocess.DEVNULL,
                stderr=subprocess.DEVNULL,
                **user,
            )
            for _, command, own in hosts(workload, lambda number: f"127.0.0.{number}")
        ]
        code = load.wait()
        for server in servers:
            server.send_signal(signal.SIGINT)
        await_descendants()
    if code != 0:
        raise SystemExit(f"the load of {workload} has failed on loopback, with exit code {code}")
    return used() - before


def write_scenario(workload, file):
    path = ":".join([str(Path(it).parent) for it in map(shutil.which, ["consul", "node"]) if it] + ["/usr/bin"])
    programs = {
        name: {
            "command": ["sh", "-c", command.replace("$", "$$")],
            "environment": {"PATH": path, "BIND": "0.0.0.0", **own},
            "directory": os.getcwd(),
        }
        for name, command, own in hosts(workload, lambda number: f"host{number}")
    }
    # The launcher recognises programs by a key at the beginning of a line.
    document = {
        "apiVersion": "faultline/v2",
        "name": workload,
        "programs": programs,
        "phases": {"chaos": f"{SECONDS + 7}s"},
        "expect": {"observed": [{"program-exited": {"code": 0}}]},
    }
    file.write_text("".join(f"{key}: {json.dumps(value)}\n" for key, value in document.items()))


def spread(values):
    return f"{statistics.median(values):.2f} s ({min(values):.2f} to {max(values):.2f})"


def in_turn(launchers, rounds, measure):
    """The first round fills the caches."""
    all_rounds = [[measure(launcher) for launcher in launchers] for _ in range(rounds + 1)]
    return dict(zip(launchers, zip(*all_rounds[1:])))


def compare_runs(options, scenario, out):
    def run(launcher):
        return [launcher, "run", str(scenario), "--out", str(out / "run")]

    for launcher, times in in_turn(options.launcher, options.rounds, lambda it: seconds(run(it))).items():
        count = stops(run(launcher))
        each = 1e6 * statistics.median(times) / count
        print(f"{scenario.name}  {launcher}  {spread(times)}  {count} stops, {each:.0f} µs each with the start", flush=True)


def family_seconds(pid):
    """The processor time of a running process and its descendants (proc_pid_stat(5))."""
    process = Path("/proc", str(pid))
    try:
        ticks = sum(map(int, (process / "stat").read_text().rpartition(")")[2].split()[11:15]))
        children = " ".join(it.read_text() for it in process.glob("task/*/children")).split()
    except (FileNotFoundError, ProcessLookupError):
        return 0
    return ticks / os.sysconf("SC_CLK_TCK") + sum(map(family_seconds, children))


def further_seeds(launcher, scenario, count, out):
    """The processor time between the ends of the runs of one search. Its last run is not counted."""
    command = [launcher, "search", str(scenario), "--seeds", f"1..{count + 2}", "--out", str(out)]
    command += ["--jobs", "1", "--recheck", "0%"]
    log = out / "runs.ndjson"
    ends = []
    with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as search:
        while search.poll() is None and len(ends) <= count:
            if log.exists() and len(log.read_text().splitlines()) > len(ends):
                ends.append(family_seconds(search.pid))
            time.sleep(0.02)
        search.terminate()
    await_descendants()
    shutil.rmtree(out)
    return [after - before for before, after in zip(ends, ends[1:])]


def compare_seeds(options, scenario, out):
    for launcher in options.launcher:
        times = further_seeds(launcher, scenario, options.seeds, out / "search")
        print(f"{scenario.name}  {launcher}  {spread(times)} for each of {len(times)} further seeds", flush=True)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("workloads", nargs="*", default=list(WORKLOADS), help="built-in names, or scenario files")
    parser.add_argument("--launcher", action="append", required=True, type=os.path.abspath)
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--seeds", type=int, help="measures this many further seeds of a search instead of a run")
    options = parser.parse_args()
    ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    files = {it: Path(it).absolute() for it in options.workloads if it not in WORKLOADS}
    os.chdir(Path(__file__).parent)
    for workload in options.workloads:
        with tempfile.TemporaryDirectory() as directory:
            out = Path(directory)
            scenario = files.get(workload, out / f"{workload}.yaml")
            if workload in WORKLOADS:
                write_scenario(workload, scenario)
                print(f"{scenario.name}  loopback  {on_loopback(workload):.2f} s", flush=True)
            (compare_seeds if options.seeds else compare_runs)(options, scenario, out)


main()
