"""`bench/production --up`: what the production workload costs on three machines, counting every process."""

from __future__ import annotations

import os
import tempfile
import time
from collections.abc import Iterable
from contextlib import ExitStack, suppress
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from statistics import mean, median

from .compilers import Stopwatch, await_compilers, warm_up
from .machines import call, cluster, memory_mb, start_haproxy, start_with_sentinels, until, with_children
from .paced import WAIT, Client
from .production import (
    CONNECTIONS,
    DEPTH,
    FILL_KEYS,
    FULL_CACHE,
    LAST_WRITES_S,
    CacheAside,
    Workload,
    pipelines,
    process_time_s,
)
from .report import machine, medians, say, table
from .resp import Connection, ServerError
from .server import KINDS, Kind, kinds
from .tls import Certificate

TITLES = {"valkey": "Valkey with Sentinel", "up": "torc up", "separate": "torc up, separate proxy"}
ROUTES = ("to the primary's machine", "through another machine")
MODES = {1: "single request", DEPTH: f"request in pipelines of {DEPTH}"}
HAPROXY = Kind("haproxy", "haproxy", {})
SHORT_ROUNDS = 3
CYCLE_REQUESTS_MAX = 10_000_000


@dataclass(frozen=True)
class Size:
    keys: int
    requests: int  # single requests per round; the other loads are multiples of it
    warm_up_s: float
    idle_s: float
    is_full: bool = False  # with journal rewrites and Torc's own JIT warm-up

    def round_requests(self, depth: int) -> int:
        return self.requests * (1 if depth == 1 else 8)


SIZES = {
    "full": Size(FILL_KEYS, 20_000, 120, 30, is_full=True),
    "short": Size(FILL_KEYS, 4_000, 40, 5),
    "smoke": Size(1_000, 100, 0.1, 0.5),
}


class ThreeMachines:
    """A running deployment, which `stack` stops. `nodes` and `routes` are ports, with the primary's first."""

    def __init__(self, stack: ExitStack, name: str, size: Size, certificate: Certificate | None) -> None:
        self.name = name
        self.tls = certificate and certificate.client
        settings = FULL_CACHE | ({} if size.is_full else {"auto-aof-rewrite-percentage": 0})
        lines = [f"{setting} {value}" for setting, value in settings.items()]
        if name == "valkey":
            self._start_valkey(stack, lines, certificate)
        else:
            flags = [f"--node={line}" for line in lines if not line.startswith("maxmemory-policy")]
            flags += ["--proxy=sessions false"] if name == "separate" else []
            self._start_torc(stack, flags, certificate)
        self.admins = [stack.enter_context(self.connect(port, self.admin_password)) for port in self.nodes]
        until("the JIT warm-up", lambda: all(info.get("warm") != "0" for info in self.infos("server")), 1)

    def _start_valkey(self, stack: ExitStack, lines: list[str], certificate: Certificate | None) -> None:
        home = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        self.password = self.admin_password = os.urandom(16).hex()
        lines = [*lines, "appendonly yes", 'save ""']
        of_links = certificate or stack.enter_context(Certificate())
        kind = KINDS["valkey"]
        servers, sentinels = start_with_sentinels(stack, kind, home, lines, self.password, certificate, of_links)
        self.nodes = list(servers)
        port, pid = start_haproxy(stack, HAPROXY, home, self.nodes[0])
        self.routes = [self.nodes[0], port]
        self.machines = list(zip(servers.values(), sentinels.values()))
        self.pids = [*servers.values(), *sentinels.values(), pid]

    def _start_torc(self, stack: ExitStack, flags: list[str], certificate: Certificate | None) -> None:
        supervisors, directory = stack.enter_context(cluster(flags, certificate))
        self.password = (directory / "password").read_text().strip()
        self.admin_password = (directory / "admin-password").read_text().strip()

        def has_both_replicas(port: int) -> bool:
            info = call(port + 1, "INFO", "replication", password=self.admin_password, tls=self.tls)
            return info.count("state=online") == 2

        primary = until("the replicas", lambda: next(filter(has_both_replicas, supervisors), None))
        ports = sorted(supervisors, key=lambda port: port != primary)
        for port in ports:
            until("the proxies", partial(call, port, "SET", "first", "1", password=self.password, tls=self.tls))
        self.nodes, self.routes = [port + 1 for port in ports], ports[:2]
        self.machines = [with_children(pid) for pid in supervisors.values()]
        self.pids = [pid for pids in self.machines for pid in pids]

    def connect(self, port: int, password: str = "") -> Connection:
        connection = Connection(port, tls=self.tls)
        connection.call("AUTH", password or self.password)
        return connection

    def infos(self, *sections: str) -> list[dict[str, str]]:
        texts = [admin.call("INFO", *sections) for admin in self.admins]
        return [dict(line.split(":", 1) for line in text.splitlines() if ":" in line) for text in texts]

    def rewrites(self) -> list[int]:
        return [int(info["aof_rewrites"]) for info in self.infos("persistence")]

    def pin(self, core: int) -> None:
        for pid in self.pids:
            for thread in os.listdir(f"/proc/{pid}/task"):
                with suppress(ProcessLookupError):
                    os.sched_setaffinity(int(thread), {core})

    def cpu_s(self) -> float:
        return sum(process_time_s(pid) for pid in self.pids)

    def settle(self) -> float:
        """Waits for replication and rewrites. Returns the CPU time before the last INFO commands."""

        def settled_cpu_s() -> float | None:
            used, infos = self.cpu_s(), self.infos("replication", "persistence")
            if infos[0]["role"] != "master":
                raise SystemExit("the primary has changed, so the routes are wrong; run again on an idle machine")
            offsets = [int(info["master_repl_offset"]) for info in infos]
            is_rewriting = any(info["aof_rewrite_in_progress"] != "0" for info in infos)
            return None if is_rewriting or min(offsets) < offsets[0] else used

        time.sleep(LAST_WRITES_S)
        return until("replication and rewrites", settled_cpu_s, 0.05)


class Loads:
    """The clients of one deployment. Methods take the port of a route."""

    def __init__(self, stack: ExitStack, target: ThreeMachines, size: Size, rate: int) -> None:
        self.target, self.size, self.rate = target, size, rate
        self.workload = CacheAside(size.keys // 3)
        self.overwrites = Workload()
        self.rejected_writes = 0
        self.rewrites_before: list[int] = []
        self.clients = {
            port: stack.enter_context(Client(port, CONNECTIONS, target.tls, [target.password], self._on_error))
            for port in target.routes
        }

    def _on_error(self, error: str) -> None:
        """Valkey counts its buffers as used memory, so it can reject writes although it may evict."""
        if self.target.name != "valkey" or not error.startswith("OOM "):
            raise ServerError(f"{self.target.name}: {error}")
        self.rejected_writes += 1

    def fill(self) -> None:
        self.clients[self.target.routes[0]].saturate(pipelines(self.workload.fill(self.size.keys)), DEPTH)
        self.target.settle()

    def warm_up_round(self) -> None:
        for port, client in self.clients.items():
            client.saturate(self.workload.requests(2 * self.size.requests), 1)
            for depth in MODES:
                self.round_cpu_us(port, depth)
            self.blocking_us(port)
            self.connecting_us(port)
        for waits in (False, True):
            self.overwriting_cpu_us(waits)

    def round_cpu_us(self, port: int, depth: int) -> float:
        return self._cpu_us(port, depth, self.workload.requests(self.size.round_requests(depth)))

    def overwriting_cpu_us(self, waits: bool) -> float:
        """Single requests whose writes mostly replace a value. With `waits`, each write is followed by WAIT."""
        requests = self.overwrites.requests(self.size.requests)
        if waits:
            requests = [request + WAIT if b"SETEX" in request[:16] else request for request in requests]
        return self._cpu_us(self.target.routes[0], 1, requests)

    def _cpu_us(self, port: int, depth: int, requests: list[bytes]) -> float:
        batches = pipelines(requests)
        before = self.target.cpu_s()
        if depth == 1:
            self.clients[port].play(requests, self.rate)
        else:
            self.clients[port].saturate(batches, depth)
        return (self.target.settle() - before) * 1e6 / len(requests)

    def begin_cycle(self) -> None:
        """Rewrites the journals. The cycle is over when every node has finished its next rewrite."""
        self.fill()  # the previous cycle may have outlasted the TTL
        for admin in self.target.admins:
            until("a rewrite", partial(admin.call, "BGREWRITEAOF"))
        self.target.settle()
        self.rewrites_before = self.target.rewrites()

    def is_cycle_over(self) -> bool:
        return all(now > then for now, then in zip(self.target.rewrites(), self.rewrites_before))

    def blocking_us(self, port: int) -> float:
        with self.target.connect(port) as connection:
            return _median_us(partial(_exchange, connection), self.workload.requests(self.size.requests // 2))

    def connecting_us(self, port: int) -> tuple[float, float]:
        """Returns the latency and the CPU time of a request on a new connection."""

        def send(request: bytes) -> None:
            with self.target.connect(port) as connection:
                _exchange(connection, request)

        requests = self.workload.requests(self.size.requests // 10)
        before = self.target.cpu_s()
        latency = _median_us(send, requests)
        return latency, (self.target.settle() - before) * 1e6 / len(requests)


def _exchange(connection: Connection, request: bytes) -> None:
    """Unlike `Connection.reply`, does not decode a value, which is slow for random bytes."""
    connection.socket.sendall(request)
    line = connection.input.readline()
    if not line.startswith((b"$", b"+")):
        raise SystemExit(f"unexpected reply: {line!r}")
    if line.startswith(b"$") and (length := int(line[1:])) >= 0:
        connection.input.read(length + 2)


def _median_us(send, requests: list[bytes]) -> float:
    times = []
    for request in requests:
        start = time.perf_counter()
        send(request)
        times.append(time.perf_counter() - start)
    return median(times) * 1e6


def _cpu_us(deployments: list[Loads], size: Size, route: int, depth: int) -> list[float]:
    """The deployments take turns at the rounds, so that a change in the machine's speed affects all alike."""
    rounds: dict[Loads, list[float]] = {loads: [] for loads in deployments}

    def play(players: list[Loads]) -> None:
        for loads in players:
            rounds[loads].append(loads.round_cpu_us(loads.target.routes[route], depth))

    if not size.is_full:
        for _ in range(SHORT_ROUNDS):
            play(deployments)
        return [median(each) for each in rounds.values()]
    for loads in deployments:
        loads.begin_cycle()
    unfinished = deployments
    for _ in range(CYCLE_REQUESTS_MAX // size.round_requests(depth)):
        play(unfinished)
        if not (unfinished := [loads for loads in unfinished if not loads.is_cycle_over()]):
            return [mean(each) for each in rounds.values()]
    raise SystemExit(f"a node has not rewritten its journal within {CYCLE_REQUESTS_MAX:,} requests")


def _idle_percent(targets: list[ThreeMachines], seconds: float) -> list[float]:
    def machine_cpu_s(target: ThreeMachines) -> float:
        return mean(sum(map(process_time_s, pids)) for pids in target.machines)

    for target in targets:
        await_compilers(target)
    before = [machine_cpu_s(target) for target in targets]
    time.sleep(seconds)
    return [100 * (machine_cpu_s(target) - start) / seconds for target, start in zip(targets, before)]


def _measure(stack: ExitStack, targets: list[ThreeMachines], size: Size, chosen) -> list[list[str]]:
    rows = []

    def record(title: str, values: Iterable[float]) -> None:
        rows.append([title, *(f"{value:.1f}" for value in values)])
        say(f"  {title}: {', '.join(rows[-1][1:])}")

    time.sleep(size.idle_s)  # the JVM returns its compilers' memory every five seconds
    empty_mb = [mean(memory_mb(pids)[0] for pids in target.machines) for target in targets]
    deployments = [Loads(stack, target, size, chosen.rate) for target in targets]
    for loads in deployments:
        say(f"warming up {TITLES[loads.target.name]}")
        loads.fill()
        warm_up(loads.target, loads.warm_up_round, size.warm_up_s)
        loads.target.pin(int(chosen.server_core))  # only now, so that the compilers could use every core
    os.sched_setaffinity(0, {int(chosen.client_core)})
    watches = [Stopwatch(target) for target in targets]
    for depth, mode in MODES.items():
        for route, name in enumerate(ROUTES):
            record(f"CPU µs per {mode}, {name}", _cpu_us(deployments, size, route, depth))
    for waits in (False, True):
        rounds = [[loads.overwriting_cpu_us(waits) for loads in deployments] for _ in range(SHORT_ROUNDS)]
        record(f"CPU µs per single request with overwrites{' and WAIT' if waits else ''}", map(median, zip(*rounds)))
    shares = (100 * watch.read()[1] for watch in watches)
    record("JIT compilers' share of CPU time, single and pipelined requests, %", shares)
    for route, name in enumerate(ROUTES):
        latencies = (loads.blocking_us(loads.target.routes[route]) for loads in deployments)
        record(f"median latency in µs, blocking client, {name}", latencies)
    for route, name in enumerate(ROUTES):
        latencies, cpu_times = zip(*(loads.connecting_us(loads.target.routes[route]) for loads in deployments))
        record(f"median latency in µs, new connection per request, {name}", latencies)
        record(f"CPU µs per request on a new connection, {name}", cpu_times)
    record("idle CPU per machine, % of a core", _idle_percent(targets, size.idle_s))
    record("idle memory per empty machine, MB", empty_mb)
    for loads in deployments:
        if loads.rejected_writes:
            print(f"{TITLES[loads.target.name]} rejected {loads.rejected_writes:,} writes with OOM.\n")
    return rows


def add_options(parser) -> None:
    group = parser.add_argument_group("three machines")
    group.add_argument("--up", nargs="?", const="full", choices=SIZES, help="measure `torc up` beside Valkey instead")
    group.add_argument("--deployments", nargs="+", choices=TITLES, help="(default: all)")
    group.add_argument("--tls", action="store_true", help="encrypt all connections")


def run(chosen) -> None:
    size, names = SIZES[chosen.up], chosen.deployments or list(TITLES)
    if "valkey" in names and not (KINDS["valkey"].found() and HAPROXY.found()):
        raise SystemExit("Valkey or HAProxy is missing: run scripts/install-programs, or set VALKEY and HAPROXY")
    print(machine(kinds(",".join(sorted({"valkey" if name == "valkey" else "torc" for name in names})))) + "\n")
    os.environ.setdefault("TORC_CORES", "1")
    os.environ.setdefault("TORC_REHEARSAL", "yes" if size.is_full else "no")
    with ExitStack() as stack:
        certificate = stack.enter_context(Certificate()) if chosen.tls else None
        say("starting")
        rows = _measure(stack, [ThreeMachines(stack, name, size, certificate) for name in names], size, chosen)
    cycle = "means over a full journal cycle, from one AOF rewrite to the end of the next"
    method = cycle if size.is_full else f"{medians(SHORT_ROUNDS)} without journal rewrites"
    print(f"CPU time covers all processes. Single requests arrive at {chosen.rate:,} per second.")
    print(f"The first four rows are {method}.\n")
    print(table(["three machines with TLS" if chosen.tls else "three machines", *map(TITLES.get, names)], rows))
