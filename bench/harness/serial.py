"""The part `serial` of bench/cores: the work that more event loops do not share, and the ceiling that follows.

A serial part is a thread of which a server has only one, a word that all loops write in turn, or a pause of the JVM.
"""

import re
import statistics
import subprocess
import tempfile
import time
from collections import Counter
from contextlib import ExitStack
from dataclasses import dataclass
from os import environ
from pathlib import Path

from . import client, cpus
from .generators import KEY, VALUE, benchmark, send
from .report import say, table
from .server import ROOT, Server

WRITER, SENDER, LINK, OTHER, IN_TURN, PAUSES = PARTS = (
    "journal writer",
    "replication sender",
    "replica link thread",
    "busiest other thread",
    "shared counter",
    "JVM pauses",
)
NAMED_THREADS = {"torc-journal": WRITER, "torc-replica-": SENDER, "torc-primary-": LINK}
LANE = "torc-lane-"
LANES_MAX = 16  # CatchUp.WORKERS_MAX
# Loops and lanes are many. The JIT compilers come to an end. The collector's time counts as pauses.
NOT_SERIAL = ("torc-loop", LANE, "C1 Compiler", "C2 Compiler", "GC Thread", "VM Thread")

KEYS = 100_000
PIPELINE = 64
CONNECTIONS = 8
PATIENCE_S = 60
SCRIPT = "local t = {} for i = 1, 20 do t[i] = {i, 'x' .. i} end return redis.call('GET', KEYS[1])"

JOURNAL = {"appendonly": "yes", "auto-aof-rewrite-percentage": 0}
# The backlog holds a whole round, because the replica stands still meanwhile.
BACKLOG = {"repl-backlog-size": "256mb", "client-output-buffer-limit": "replica 0 0 0", "repl-diskless-sync-delay": 0}
FULL = {"maxmemory": "64mb", "maxmemory-policy": "volatile-cache"}


@dataclass(frozen=True)
class Load:
    """requests: of one round. turns: how many words that all loops share a request writes, at most."""

    title: str
    words: tuple[str, ...]
    requests: int
    keys: int = KEYS
    turns: int = 0


@dataclass(frozen=True)
class Setup:
    """A server and its loads. threads: the serial parts that it must have. cores: its TORC_CORES."""

    settings: dict
    loads: tuple[Load, ...]
    threads: tuple[str, ...] = ()
    cores: str = ""


def _writes(what):
    return (
        Load(f"SET of 100 bytes, {what}", ("SET", KEY, VALUE), 400_000, turns=1),
        Load(f"SET of 2,000 bytes, {what}", ("SET", KEY, 20 * VALUE), 40_000, KEYS // 10, turns=1),
    )


EVAL = ("EVAL", SCRIPT, "1", KEY)
SETUPS = (
    Setup(
        {},
        (
            Load("GET", ("GET", KEY), 400_000),
            Load("INVALIDATE TAG", ("INVALIDATE", "TAG", "tag:__rand_int__"), 400_000, turns=1),
            Load("script that creates 20 Lua tables", EVAL, 40_000),
        ),
    ),
    Setup({}, (Load("script that creates 20 Lua tables, heap sized for 64 cores", EVAL, 40_000),), cores="64"),
    Setup(FULL, (Load("SET into a full cache", ("SET", KEY, VALUE), 200_000, 100_000_000),)),
    Setup(JOURNAL, _writes("journal"), (WRITER,)),
    Setup(JOURNAL | BACKLOG, _writes("journal and replica"), (WRITER, SENDER, LINK)),
)


def part_of(thread):
    """The serial part that a thread is, by its name; None if it is none."""
    if thread.startswith(NOT_SERIAL):
        return None
    return next((part for prefix, part in NAMED_THREADS.items() if thread.startswith(prefix)), OTHER)


def serial_times(threads):
    """The time of each serial part's busiest thread, from a list of the threads' names and times.

    A replica's link waits while its lanes apply, so it also gets their time, as if there were as many as may be.
    """
    parts = {}
    for name, spent in threads:
        if part := part_of(name):
            parts[part] = max(parts.get(part, 0), spent)
    if LINK in parts:
        parts[LINK] += sum(spent for name, spent in threads if name.startswith(LANE)) / LANES_MAX
    return parts


def ceiling(parts_ns):
    """The most requests per second with any number of loops, from each serial part's time for a request.

    The parts work at the same time, so the slowest sets the pace. A pause stops them all, and is added.
    """
    slowest = max((ns for part, ns in parts_ns.items() if part != PAUSES), default=0)
    return 1e9 / (slowest + parts_ns.get(PAUSES, 0))


def handover_ns(pair):
    """The time in which one of two CPUs gets a word that the other has written."""
    jdk = subprocess.run([*client.TORC, "--jdk"], cwd=ROOT, stdout=subprocess.PIPE, text=True, check=True).stdout.strip()
    words = ["taskset", "-c", cpus.listed(pair), f"{jdk}/bin/java", ROOT / "bench/java/Handover.java"]
    return float(subprocess.run(words, stdout=subprocess.PIPE, text=True, check=True, timeout=PATIENCE_S).stdout)


def serial(torc, cores, chosen):
    pair = (cores[0][0], cores[-1][-1])  # as far apart as the machine allows
    handovers, results = [], []
    for setup in SETUPS:
        handovers.append(handover_ns(pair))  # several times, because a virtual machine's host moves its CPUs
        with ExitStack() as stack:
            node = _Node(stack, torc, setup, cpus.listed(pair))
            for load in setup.loads:
                say(load.title)
                node.play(load, chosen.warm_up_seconds)
                all_ns, parts_ns = node.measure(load, chosen.rounds * chosen.seconds)
                if missing := [part for part in setup.threads if not parts_ns.get(part)]:
                    raise SystemExit(f"{load.title}: found no thread for {', '.join(missing)}")
                results.append((load, all_ns, parts_ns))
    handover = statistics.median(handovers)
    rows = [_row(load, all_ns, parts | {IN_TURN: load.turns * handover}) for load, all_ns, parts in results]
    print(
        f"Time per request at P={PIPELINE}, for the whole server and for each serial part.\n"
        "The ceiling is computed from the slowest serial part plus the JVM's pauses.\n"
    )
    times = ["whole server, CPU ns", *(f"{part}, ns" for part in PARTS)]
    print(table(["request", *times, "ceiling, million requests per second"], rows))
    spread = f"range: {min(handovers):.0f} to {max(handovers):.0f} ns"
    print(f"\nTransferring a cache line to another core takes {handover:.0f} ns ({spread}).\n")


def _row(load, all_ns, parts_ns):
    cells = [_cell(parts_ns.get(part)) for part in PARTS]
    return [load.title, f"{all_ns:,.0f}", *cells, f"{ceiling(parts_ns) / 1e6:,.2f}"]


def _cell(ns):
    return f"{ns:,.{0 if ns >= 10 else 1}f}" if ns else ""


class _Node:
    """A server with two loops, and its replica if it is to have one. They share two CPUs with the generator."""

    def __init__(self, stack, torc, setup, pair):
        self.pair = pair
        self.log = Path(stack.enter_context(tempfile.TemporaryDirectory())) / "safepoints.log"
        flags = f"{environ.get('TORC_JAVA_OPTS', '')} -Xlog:safepoint:file={self.log}:uptime:filecount=0"
        settings = setup.settings | {"event-loops": 2}
        self.server = stack.enter_context(
            Server(torc, settings, pair, {"TORC_JAVA_OPTS": flags, "TORC_CORES": setup.cores})
        )
        self.server.fill(KEYS, len(VALUE))
        self.replica = None
        if LINK in setup.threads:
            self.replica = stack.enter_context(Server(torc, settings, pair))
            self.replica.call("REPLICAOF", "127.0.0.1", self.server.port)
            self._await_replica()
        while "maxmemory" in setup.settings and self.server.info()["evicted_keys"] == "0":
            self.play(setup.loads[0], 0)

    def play(self, load, seconds):
        """Plays rounds for so long, and at least one. Returns the number of requests."""
        command = benchmark(self.server.port, load.words, load.keys, PIPELINE, CONNECTIONS, load.requests)
        end, requests = time.monotonic() + seconds, 0
        while requests == 0 or time.monotonic() < end:
            if self.replica:
                # Near its ceiling a replica is behind, and only then does it apply in parallel.
                with self.replica.frozen():
                    send(command, self.pair)
                self._await_replica()
            else:
                send(command, self.pair)
            requests += load.requests
        return requests

    def measure(self, load, seconds):
        """Returns the server's CPU ns for a request, and those of each serial part."""
        cpu_s, threads_ns, paused_ns = self.server.cpu_s(), self._threads_ns(), self._paused_ns()
        requests = self.play(load, seconds)
        parts = serial_times([(name, ns) for (_, name), ns in (self._threads_ns() - threads_ns).items()])
        parts[PAUSES] = self._paused_ns() - paused_ns
        return (self.server.cpu_s() - cpu_s) * 1e9 / requests, {part: ns / requests for part, ns in parts.items()}

    def _threads_ns(self):
        """CPU time of all threads until now, by their id and name."""
        found = Counter()
        for server in filter(None, (self.server, self.replica)):
            for task in Path(f"/proc/{server.process.pid}/task").iterdir():
                try:
                    name = (task / "comm").read_text().strip()
                    found[task.name, name] = int((task / "schedstat").read_text().split()[0])
                except (FileNotFoundError, ProcessLookupError):
                    continue  # the thread has just ended
        return found

    def _paused_ns(self):
        return sum(map(int, re.findall(r"Total: (\d+) ns", self.log.read_text())))

    def _await_replica(self):
        offset, deadline = int(self.server.info()["master_repl_offset"]), time.monotonic() + PATIENCE_S
        while (info := self.replica.info())["master_link_status"] != "up" or int(info["slave_repl_offset"]) < offset:
            if time.monotonic() > deadline:
                raise SystemExit(f"the replica has not caught up after {PATIENCE_S} s")
            time.sleep(0.05)
