"""The parts `curve` and `hot` of bench/cores: requests per second with 1, 2, 4 … event loops."""

import statistics
import sys
from contextlib import ExitStack
from dataclasses import astuple

from . import cpus
from .generators import KEY, VALUE, Stretch, benchmark, stretch
from .report import counted, human, medians, say, table
from .serial import handover_ns
from .server import Server

LOADS = {"GET": ("GET", KEY), "SET": ("SET", KEY, VALUE)}
IO_THREADS_MAX = 128
EVENT_LOOPS_MAX = 1024

# A generator that is busy for this share of the time holds the server back.
SATURATED = 0.9

CPU_HEADS = ["server CPUs", "load generator CPUs"]
LIMIT_LEGEND = "A rate marked ≥ was limited by the load generators, so the server may be faster."
SHARED_LEGEND = (
    "Where the load generators share the server's CPUs, they take much of its time, so the row shows no speedup."
)


def rate(measured, split):
    """Million requests per second as a cell, with a mark if the generators were the limit."""
    is_held_back = not split.is_shared and measured.generators_busy >= SATURATED
    return f"{'≥ ' if is_held_back else ''}{measured.per_second / 1e6:.2f}"


def held_ns(one_key):
    """For how long a GET holds its lock, from a stretch in which two loops read one key.

    The chance that one loop finds the lock taken is the share of the time for which the other holds it.
    """
    return one_key.lock_waits_a_request / (one_key.per_second / 2) * 1e9


def curve(measured, cores, chosen):
    rows = {name: [] for name in LOADS}
    splits = _splits(cores)
    for split in splits:
        with ExitStack() as stack:
            servers = [stack.enter_context(_server(kind, split)) for kind in measured]
            for server in servers:
                server.fill(chosen.keys, len(VALUE))
            for name, words in LOADS.items():
                say(f"{name}, {counted(split.loops, 'loop')}")

                def play(server, seconds, words=words, split=split):
                    command = benchmark(server.port, words, chosen.keys, chosen.pipeline, split.connections_each)
                    generators = [(cpu, command) for cpu in split.generators]
                    return stretch(server, generators, split.connections_each * len(generators), seconds)

                for server in servers:
                    play(server, chosen.warm_up_seconds if server.kind.is_torc else 0.1)
                results = _in_turns(play, servers, chosen)
                title, cpus = f"{name}, {counted(split.loops, 'event loop')}", split.describe()
                rates = [rate(each, split) for each in results]
                rows[name].append([f"{title}: million requests per second", *cpus, *rates])
                rows[name].append([f"{title}: CPU µs per request", *cpus, *(f"{each.cpu_us:.2f}" for each in results)])
    print(
        f"Requests for {human(chosen.keys)} keys, P={chosen.pipeline}, {medians(chosen.rounds)}.\n"
        "The other servers have as many `io-threads` as Torc has event loops.\n"
    )
    shown = [row for each in rows.values() for row in each]
    print(table(["measurement", *CPU_HEADS, *(kind.name for kind in measured)], shown))
    print(f"\n{_limit_legend(shown)}{SHARED_LEGEND}\n")


def hot(torc, cores, chosen):
    rows, ceiling = [], ""
    for split in _splits(cores):
        say(f"one key, {counted(split.loops, 'loop')}")
        with _server(torc, split) as server:
            server.fill(split.loops, len(VALUE))

            def play(keys, seconds, server=server, split=split):
                generators = [
                    (split.generators[i % len(split.generators)], _flood(server.port, i % keys))
                    for i in range(split.loops)
                ]
                return stretch(server, generators, split.loops, seconds)

            play(1, chosen.warm_up_seconds)
            own, one = _in_turns(play, (split.loops, 1), chosen)
        cells = [cell for each in (own, one) for cell in (rate(each, split), f"{each.lock_waits_a_request * 100:.1f}")]
        rows.append([str(split.loops), *split.describe(), *cells])
        if split.loops == 2:
            held, handover = held_ns(one), handover_ns(split.server)
            ceiling = (
                f"The rate of lock waits with two event loops implies that a GET holds the lock for {held:.0f} ns. "
                f"Passing the lock to\nanother core takes {handover:.0f} ns, "
                f"so the computed ceiling for one key is {1e3 / (held + handover):.1f} million GETs per second.\n"
            )
    print(f"GETs in long pipelines, with one connection per event loop; {medians(chosen.rounds)}.\n")
    units = ("million GETs per second", "lock waits per 100 GETs")
    heads = [f"{keys}, {unit}" for keys in ("separate keys", "same key") for unit in units]
    print(table(["event loops", *CPU_HEADS, *heads], rows))
    sharing = "These load generators need little CPU time, so sharing the server's CPUs costs little."
    print(f"\n{_limit_legend(rows)}{sharing}\n\n{ceiling}")


def _limit_legend(rows):
    """Returns the line that explains ≥, or nothing if no cell has that mark."""
    return f"{LIMIT_LEGEND}\n" if any(cell.startswith("≥") for row in rows for cell in row) else ""


def _splits(cores):
    return [split for split in cpus.splits(cores) if split.loops <= EVENT_LOOPS_MAX]


def _server(kind, split):
    threads = {"event-loops": split.loops} if kind.is_torc else {"io-threads": min(split.loops, IO_THREADS_MAX)}
    return Server(kind, threads, cpus.listed(split.server))


def _flood(port, key):
    return [sys.executable, "-B", "-m", "harness.flood", str(port), f"key:{key:012d}"]


def _in_turns(play, players, chosen):
    """Calls `play` for each of the players in turn, round after round. Returns each player's medians."""
    rounds = [[astuple(play(player, chosen.seconds)) for player in players] for _ in range(chosen.rounds)]
    return [Stretch(*map(statistics.median, zip(*its_rounds))) for its_rounds in zip(*rounds)]
