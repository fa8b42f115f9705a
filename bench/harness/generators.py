"""Load from many processes at once, and what a server does under it in a stretch of time.

Each generator is a process with one thread. The threads of one redis-benchmark would take turns at its random numbers.
"""

import subprocess
import time
from contextlib import ExitStack
from dataclasses import dataclass

from . import client
from .server import ROOT, cpu_s, die_with_parent

KEY = "key:__rand_int__"
VALUE = "x" * 100
ENDLESS = 2_000_000_000
CONNECT_S = 60
SETTLE_S = 0.1


@dataclass(frozen=True)
class Stretch:
    """What a server did under a steady load.

    generators_busy: the share of their CPUs' time that the generators used, from 0 to 1.
    """

    per_second: float
    cpu_us: float
    lock_waits_a_request: float
    generators_busy: float


def benchmark(port, words, keys, pipeline, connections, requests=ENDLESS):
    """The command line of a redis-benchmark that sends one command."""
    options = ["-p", port, "-c", connections, "-P", pipeline, "-n", requests, "-r", keys, "-q"]
    return [str(word) for word in (*client.REDIS_BENCHMARK, *options, *words)]


def send(command, cpus):
    """Runs a generator to its end, on a list of CPUs for taskset."""
    done = subprocess.run(["taskset", "-c", cpus, *command], capture_output=True, text=True, timeout=120, check=False)
    if done.returncode != 0:
        raise SystemExit(f"the load generator failed: {done.stderr[-1500:]}")


def stretch(server, generators, connections, seconds):
    """Starts the generators, measures once all their connections are open, and ends them.

    generators: pairs of a CPU and a command line.
    """
    _await_connections(server, lambda count: count == 0, [])
    with ExitStack() as stack:
        processes = [_start(stack, cpu, command) for cpu, command in generators]
        _await_connections(server, lambda count: count >= connections, processes)
        time.sleep(SETTLE_S)
        before = _counters(server, processes)
        time.sleep(seconds)
        after = _counters(server, processes)
    wall_s, requests, waits, server_s, generators_s = (end - begin for begin, end in zip(before, after))
    cpus = len({cpu for cpu, _ in generators})
    return Stretch(requests / wall_s, server_s / requests * 1e6, waits / requests, generators_s / wall_s / cpus)


def _start(stack, cpu, command):
    process = subprocess.Popen(
        ["taskset", "-c", str(cpu), *command],
        cwd=ROOT / "bench",
        stdout=subprocess.DEVNULL,
        stderr=subprocess.PIPE,
        text=True,
        preexec_fn=die_with_parent,
    )
    stack.enter_context(process)
    stack.callback(process.kill)
    return process


def _require_running(processes):
    for process in processes:
        if process.poll() is not None:
            raise SystemExit(f"a load generator has ended: {process.stderr.read()[-1500:]}")


def _await_connections(server, is_reached, processes):
    deadline = time.monotonic() + CONNECT_S
    while not is_reached(count := int(server.info()["connected_clients"]) - 1):
        _require_running(processes)
        if time.monotonic() > deadline:
            raise SystemExit(f"{server.name} still has {count} connections after {CONNECT_S} s")
        time.sleep(0.05)


def _counters(server, processes):
    info = server.info()
    now_s, server_s = time.monotonic(), server.cpu_s()
    _require_running(processes)
    generators_s = sum(cpu_s(process.pid) for process in processes)
    return now_s, int(info["total_commands_processed"]), int(info.get("lock_waits", 0)), server_s, generators_s
