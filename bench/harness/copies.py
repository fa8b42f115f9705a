"""Full copies and snapshots of incompressible values: GB per CPU second, and what the busiest serial thread allows."""

import os
import statistics
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path

from harness.report import machine, say, table
from harness.resp import Connection
from harness.server import Server

VALUE_BYTES = 1024
BATCH = 1024
ROUNDS = 3  # a primary of Torc makes a replica wait for its fourth copy
POLL_S = 0.05
COMPILER = "CompilerThre"  # its time does not grow with the data
WORKERS = ("torc-copy-", "torc-lane-")  # a larger machine has more of them
HEADS = ["s", "GB per CPU second", "without compilers", "busiest serial thread", "its seconds", "its ceiling, GB/s"]


def fill(server, megabytes):
    with Connection(server.port) as connection:
        for batch in range(megabytes):
            values = os.urandom(BATCH * VALUE_BYTES)
            connection.socket.sendall(
                b"".join(
                    b"*3\r\n$3\r\nSET\r\n$16\r\nkey:%012d\r\n$%d\r\n%b\r\n"
                    % (batch * BATCH + i, VALUE_BYTES, values[i * VALUE_BYTES : (i + 1) * VALUE_BYTES])
                    for i in range(BATCH)
                )
            )
            if connection.input.read(len(b"+OK\r\n") * BATCH) != b"+OK\r\n" * BATCH:
                raise SystemExit(f"{server.name} refuses a SET")


class Meter:
    """CPU time of a server's threads and children from now on. One that ends counts until the last look."""

    def __init__(self, server):
        self.server = server
        self.threads = {}
        self.children = set()
        self.look()
        self.before = dict(self.threads)
        self.before_s = server.cpu_s()

    def look(self):
        pid = self.server.process.pid
        tasks = list(Path(f"/proc/{pid}/task").iterdir())
        with suppress(OSError):  # not every kernel lists children
            self.children.update(Path(f"/proc/{pid}/task/{pid}/children").read_text().split())
        tasks += [Path("/proc", child) for child in self.children]
        for task in tasks:
            with suppress(OSError):  # it has just ended
                seconds = int((task / "schedstat").read_text().split()[0]) / 1e9
                self.threads[task.name] = seconds, (task / "comm").read_text().strip()

    def result(self):
        """Seconds of all threads, and the seconds of each by its name, the busiest first."""
        self.look()
        used = [(now - self.before.get(task, (0,))[0], name) for task, (now, name) in self.threads.items()]
        children_s = sum(self.threads.get(child, (0,))[0] for child in self.children - self.before.keys())
        return self.server.cpu_s() - self.before_s + children_s, sorted(used, reverse=True)


def measure(servers, begin, is_done):
    """Returns the wall time and a meter's result for each server."""
    meters = [Meter(server) for server in servers]
    began = time.monotonic()
    with ThreadPoolExecutor(1) as caller:
        call = caller.submit(begin)  # SAVE answers only at its end
        while not call.done() or not is_done():
            for meter in meters:
                meter.look()
            time.sleep(POLL_S)
        call.result()
    wall_s = time.monotonic() - began
    results = [(wall_s, *meter.result()) for meter in meters]
    for server, (_, total_s, threads) in zip(servers, results):
        busiest = ", ".join(f"{name} {seconds:.2f}" for seconds, name in threads[:8])
        say(f"{server.name}: {wall_s:.2f} s, processor {total_s:.2f} s: {busiest}")
    return results


def full_copy(kind, primary, settings):
    with Server(kind, settings, None) as replica:
        return measure(
            [primary, replica],
            lambda: replica.call("REPLICAOF", "127.0.0.1", str(primary.port)),
            lambda: "connected" in replica.call("ROLE"),
        )


def snapshot(server, command, is_running):
    idle = f"{is_running}:0"
    return measure([server], lambda: server.call(command), lambda: idle in server.call("INFO", "persistence"))[0]


def is_serial(thread):
    return COMPILER not in thread and not thread.startswith(WORKERS)


def row(name, rounds, megabytes):
    gigabytes = megabytes * BATCH * VALUE_BYTES / 1e9
    wall_s, total_s = (statistics.median(each[i] for each in rounds) for i in (0, 1))
    serial_s, thread = statistics.median_low(
        next(each for each in threads if is_serial(each[1])) for *_, threads in rounds
    )
    warm_s = statistics.median(sum_s - sum(s for s, its in each if COMPILER in its) for _, sum_s, each in rounds)
    rates = (f"{gigabytes / seconds:.2f}" for seconds in (total_s, warm_s))
    return [name, f"{wall_s:.2f}", *rates, thread, f"{serial_s:.2f}", f"{gigabytes / serial_s:.1f}"]


def print_copies(chosen, megabytes, loops):
    """Each round has a new replica, whose code is not compiled yet and whose memory is untouched."""
    rows = []
    for kind in chosen:
        settings = {"repl-diskless-sync-delay": "0"}
        settings |= {"event-loops": loops} if kind.is_torc and loops else {}
        settings |= {} if kind.is_torc else {"repl-diskless-load": "swapdb"}
        with Server(kind, settings, None) as primary:
            fill(primary, megabytes)
            sides = zip(*(full_copy(kind, primary, settings) for _ in range(ROUNDS)))
            rows += [row(f"{kind.name}, {side}", each, megabytes) for side, each in zip(("primary", "replica"), sides)]
    print(f"Full copy of {megabytes} MB in incompressible values of 1 KB, on the same cores; median of three rounds:\n")
    print(table(["", *HEADS], rows))
    print(f"\n{machine(chosen)}")


def print_snapshots(chosen, megabytes, loops):
    rows = []
    for kind in chosen:
        with Server(kind, {"event-loops": loops} if kind.is_torc and loops else {}, None) as server:
            fill(server, megabytes)
            for command, is_running in (
                ("BGSAVE", "rdb_bgsave_in_progress"),
                ("SAVE", "rdb_bgsave_in_progress"),
                ("BGREWRITEAOF", "aof_rewrite_in_progress"),
            ):
                rounds = [snapshot(server, command, is_running) for _ in range(ROUNDS)]
                rows.append(row(f"{kind.name}, {command}", rounds, megabytes))
    print(f"Snapshots of {megabytes} MB in incompressible values of 1 KB; median of three rounds:\n")
    print(table(["", *HEADS], rows))
    print(f"\n{machine(chosen)}")
