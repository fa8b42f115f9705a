"""`bench/production --up`: what the production workload costs on three machines, counting every process."""

from __future__ import annotations

import os
import tempfile
import time
from contextlib import ExitStack, suppress
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from statistics import mean, median

from .compilers import Stopwatch, await_compilers, warm_up
from .machines import call, cluster, memory_mb, start_haproxy, start_with_sentinels, until, with_children
from .paced import Client
from .production import CONNECTIONS, DEPTH, FILL_KEYS, FULL_CACHE, LAST_WRITES_S, Workload, pipelines, process_time_s
from .report import machine, medians, say, table
from .resp import Connection, ServerError
from .server import KINDS, Kind, kinds
from .tls import Certificate

TITLES = {"valkey": "Valkey with Sentinel", "up": "torc up", "separate": "torc up, separate proxy"}
ROUTES = ("primary's machine", "another machine")
MODES = {1: "single", DEPTH: f"pipelines of {DEPTH}"}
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
            flags = [f"--node={line}" for line in lines] + (["--proxy=sessions false"] if name == "separate" else [])
            self._start_torc(stack, flags, certificate)
        self.admins = [stack.enter_context(self.connect(port, self.admin_password)) for port in self.nodes]
        until("the JIT warm-up", lambda: all(info.get("warm") != "0" for info in self.infos("server")), 1)

    def _start_valkey(self, stack: ExitStack, lines: list[str], certificate: Certificate | None) -> None:
        home = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        self.password = self.admin_password = os.urandom(16).hex()
        lines = [*lines, "appendonly yes", 'save ""']
        servers, sentinels = start_with_sentinels(stack, KINDS["valkey"], home, lines, self.password, certificate)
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
        self.workload = Workload()
        self.rejected_writes = 0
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

    def _round_requests(self, depth: int) -> int:
        return self.size.requests * (1 if depth == 1 else 8)

    def round_cpu_us(self, port: int, depth: int) -> float:
        requests = self.workload.requests(self._round_requests(depth))
        batches = pipelines(requests)
        before = self.target.cpu_s()
        if depth == 1:
            self.clients[port].play(requests, self.rate)
        else:
            self.clients[port].saturate(batches, depth)
        return (self.target.settle() - before) * 1e6 / len(requests)

    def cycle_cpu_us(self, port: int, depth: int) -> float:
        """Measures from the end of a journal rewrite until every node has finished the next one."""
        self.fill()  # the previous cycle may have outlasted the TTL
        for admin in self.target.admins:
            until("a rewrite", partial(admin.call, "BGREWRITEAOF"))
        self.target.settle()
        before, rounds = self.target.rewrites(), []
        for _ in range(CYCLE_REQUESTS_MAX // self._round_requests(depth)):
            rounds.append(self.round_cpu_us(port, depth))
            if all(now > then for now, then in zip(self.target.rewrites(), before)):
                return mean(rounds)
        raise SystemExit(f"a node has not rewritten its journal within {CYCLE_REQUESTS_MAX:,} requests")

    def cpu_us(self, port: int, depth: int) -> float:
        if self.size.is_full:
            return self.cycle_cpu_us(port, depth)
        return median(self.round_cpu_us(port, depth) for _ in range(SHORT_ROUNDS))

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


def _measure(stack: ExitStack, target: ThreeMachines, size: Size, chosen) -> dict[str, str]:
    column = {}

    def record(row: str, value: float) -> None:
        column[row] = f"{value:.1f}"
        say(f"  {row}: {column[row]}")

    time.sleep(size.idle_s)  # the JVM returns its compilers' memory every five seconds
    empty_mb = mean(memory_mb(pids)[0] for pids in target.machines)
    loads = Loads(stack, target, size, chosen.rate)
    loads.fill()
    say("  warming up")
    warm_up(target, loads.warm_up_round, size.warm_up_s)
    target.pin(int(chosen.server_core))  # only now, so that the compilers could use every core
    stack.callback(os.sched_setaffinity, 0, os.sched_getaffinity(0))
    os.sched_setaffinity(0, {int(chosen.client_core)})
    routes = dict(zip(ROUTES, target.routes))
    watch = Stopwatch(target)
    for depth, mode in MODES.items():
        for route, port in routes.items():
            record(f"CPU µs, {mode}, {route}", loads.cpu_us(port, depth))
    record("JIT compilers' share of that CPU time, %", 100 * watch.read()[1])
    for route, port in routes.items():
        record(f"latency µs, blocking client, {route}", loads.blocking_us(port))
    for route, port in routes.items():
        latency, cpu = loads.connecting_us(port)
        record(f"latency µs, connection per request, {route}", latency)
        record(f"CPU µs, connection per request, {route}", cpu)
    await_compilers(target)
    before = {pid: process_time_s(pid) for pids in target.machines for pid in pids}
    time.sleep(size.idle_s)
    used_s = sum(process_time_s(pid) - start for pid, start in before.items())
    record("idle CPU per machine, % of a core", 100 * used_s / size.idle_s / len(target.machines))
    record("idle memory per empty machine, MB", empty_mb)
    if loads.rejected_writes:
        print(f"{TITLES[target.name]} rejected {loads.rejected_writes:,} writes with OOM.\n")
    return column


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
    columns = {}
    for name in names:
        say(TITLES[name])
        with ExitStack() as stack:
            certificate = stack.enter_context(Certificate()) if chosen.tls else None
            columns[TITLES[name]] = _measure(stack, ThreeMachines(stack, name, size, certificate), size, chosen)
    method = "one journal cycle each" if size.is_full else f"{medians(SHORT_ROUNDS)} without journal rewrites"
    print(f"CPU time per request over all processes, {method}; {chosen.rate:,} single requests per second:\n")
    rows = [[row, *(column[row] for column in columns.values())] for row in columns[TITLES[names[0]]]]
    print(table(["three machines with TLS" if chosen.tls else "three machines", *columns], rows))
