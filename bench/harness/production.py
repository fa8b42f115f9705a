"""The production workload, and the server setups that it runs on."""

import itertools
import os
import random
import subprocess
import tempfile
import time
from collections.abc import Callable
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path

from .paced import Client
from .resp import ServerError, command
from .server import ROOT, Kind, Server, cpu_s, die_with_parent, free_port
from .tls import Certificate

KEYS = 1_000_000
ZIPF = 0.9
CONNECTIONS = 50
DEPTH = 16
FULL_CACHE = {"maxmemory": "200mb", "maxmemory-policy": "allkeys-lru"}
FILL_KEYS = 240_000
GET = b"*2\r\n$3\r\nGET\r\n$16\r\nkey:%012d\r\n"
PATIENCE_S = 120
LAST_WRITES_S = 0.035  # for a round's last writes to reach the replica and the AOF


class Workload:
    """Nine GETs per SETEX, on Zipf-distributed keys, with random values of 200 to 1,800 bytes."""

    def __init__(self) -> None:
        self.dice = random.Random(1)
        self.weights = list(itertools.accumulate((rank + 1) ** -ZIPF for rank in range(KEYS)))

    def _write(self, rank: int) -> bytes:
        return command(b"SETEX", b"key:%012d" % rank, b"600", self.dice.randbytes(self.dice.randint(200, 1800)))

    def fill(self, keys: int = FILL_KEYS) -> list[bytes]:
        return [self._write(rank) for rank in reversed(range(keys))]

    def requests(self, count: int) -> list[bytes]:
        return [
            self._write(rank) if self.dice.random() < 0.1 else GET % rank
            for rank in self.dice.choices(range(KEYS), cum_weights=self.weights, k=count)
        ]


class CacheAside(Workload):
    """Reads of cached keys, and 10% fills, each after a miss. Its hit ratio does not depend on the eviction policy."""

    def __init__(self, cached_keys: int) -> None:
        super().__init__()
        self.weights = self.weights[:cached_keys]
        self.absent = itertools.count(KEYS)

    def requests(self, count: int) -> list[bytes]:
        requests = []
        for rank in self.dice.choices(range(len(self.weights)), cum_weights=self.weights, k=count):
            if self.dice.random() < 1 / 9:
                missed = next(self.absent)
                requests += [GET % missed, self._write(missed)]
            else:
                requests.append(GET % rank)
        return requests[:count]


def pipelines(requests: list[bytes]) -> list[bytes]:
    return [b"".join(requests[i : i + DEPTH]) for i in range(0, len(requests) - DEPTH + 1, DEPTH)]


@dataclass(frozen=True)
class Setup:
    title: str
    replicated: bool = False  # also turns on the AOF, and a restricted user
    tls: bool = False
    clustered: bool = False


SETUPS = {
    "plain": Setup("plain server"),
    "replica": Setup("ACL user, AOF, replication (primary)", replicated=True),
    "tls": Setup("TLS only", tls=True),
    "cluster": Setup(
        "cluster with ACL user, AOF, replication, TLS (primary)", replicated=True, tls=True, clustered=True
    ),
}


class Deployment:
    """One kind's primary, its replica if the setup has one, and a connected client. `stack` stops them."""

    def __init__(self, stack: ExitStack, kind: Kind, setup: Setup, core: str, certificate: Certificate) -> None:
        self.kind = kind
        shared = FULL_CACHE | ({"appendonly": "yes", "auto-aof-rewrite-percentage": 0} if setup.replicated else {})
        if kind.name == "torc":
            shared["compression"] = "auto"
        if setup.clustered and kind.is_torc:
            shared["cluster-managers"] = _start_manager(stack, kind, core)
        self.settings = {}
        for _ in range(1 + setup.replicated):
            own = shared | (certificate.settings() if setup.tls else {})
            if not kind.is_torc:
                own["repl-diskless-sync-delay"] = 0
                own |= {"cluster-enabled": "yes", "cluster-port": free_port()} if setup.clustered else {}
            self.settings[stack.enter_context(Server(kind, own, core, rehearses=True))] = own
        self.servers = list(self.settings)
        self.rewrite_s_per_byte: dict[Server, float] = {}
        login = None
        if setup.replicated:
            self._replicate(setup.clustered)
            login = ("shop", "secret")
            _await(
                lambda: self.primary.call("ACL", "SETUSER", "shop", "on", ">secret", "~key:*", "+@all", "-@dangerous")
            )
        port = self.settings[self.primary].get("tls-port", self.primary.port)
        tls = certificate.client if setup.tls else None
        self.rejected_writes = 0
        self.client = stack.enter_context(Client(port, CONNECTIONS, tls, login, self._on_error))

    def _on_error(self, error: str) -> None:
        """Redis 8.8 with a replica sometimes rejects writes during the fill, although it may evict."""
        if self.kind.is_torc or not error.startswith("OOM "):
            raise ServerError(f"{self.kind.name}: {error}")
        self.rejected_writes += 1

    @property
    def primary(self) -> Server:
        return self.servers[0]

    def _replicate(self, clustered: bool) -> None:
        primary, replica = self.servers
        if not clustered:
            replica.call("REPLICAOF", "127.0.0.1", primary.port)
        elif not self.kind.is_torc:
            primary.call("CLUSTER", "ADDSLOTSRANGE", 0, 16383)
            replica.call("CLUSTER", "MEET", "127.0.0.1", primary.port, self.settings[primary]["cluster-port"])
            _await(lambda: replica.call("CLUSTER", "REPLICATE", primary.call("CLUSTER", "MYID")))
        _await(lambda: any(server.info().get("master_link_status") == "up" for server in self.servers))
        self.servers.sort(key=lambda server: server.info()["role"] != "master")
        _await(lambda: self.primary.call("SETEX", "key:ready", 1, ""))

    def measure_rewrite(self) -> None:
        for server in self.servers * 2:  # the first rewrite warms a JVM
            self.settled_cpu_times_s()
            before = cpu_time_s(server)
            server.call("BGREWRITEAOF")
            self.settled_cpu_times_s()
            used_s = cpu_time_s(server) - before
            self.rewrite_s_per_byte[server] = used_s / int(server.info("persistence")["aof_base_size"])

    def owed_rewrite_times_s(self) -> list[float]:
        """By default, a server rewrites one byte for each byte that it has appended."""
        return [
            self.rewrite_s_per_byte.get(server, 0) * int(server.info("persistence").get("aof_current_size", 0))
            for server in self.servers
        ]

    def settled_cpu_times_s(self) -> list[float]:
        """Includes the time to catch up and to finish AOF rewrites, but not that of the last INFO commands."""
        times = []

        def is_settled() -> bool:
            times[:] = map(cpu_time_s, self.servers)
            infos = [server.info("replication", "persistence") for server in self.servers]
            has_caught_up = int(infos[-1]["master_repl_offset"]) >= int(infos[0]["master_repl_offset"])
            return has_caught_up and all(info["aof_rewrite_in_progress"] == "0" for info in infos)

        time.sleep(LAST_WRITES_S)
        _await(is_settled)
        return times


def _start_manager(stack: ExitStack, kind: Kind, core: str) -> str:
    address = f"127.0.0.1:{free_port()}"
    directory = stack.enter_context(tempfile.TemporaryDirectory())
    words = ["taskset", "-c", core, *kind.command[: kind.command.index("server")], "manager", "--id", "1"]
    words += ["--managers", f"{address}:{free_port()}:{free_port()}", "--dir", directory, "--shards", "1"]
    words += ["--replicas", "1", "--node-timeout", "10000"]
    quiet = {"stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}
    stack.callback(stack.enter_context(subprocess.Popen(words, cwd=ROOT, preexec_fn=die_with_parent, **quiet)).kill)
    return address


def _await(condition: Callable[[], object]) -> None:
    """An error reply counts as "not yet"."""
    deadline, problem = time.monotonic() + PATIENCE_S, "a server is not ready"
    while time.monotonic() < deadline:
        try:
            if condition():
                return
        except ServerError as error:
            problem = str(error)
        time.sleep(0.05)
    raise SystemExit(f"after {PATIENCE_S} s: {problem}")


def cpu_time_s(server: Server) -> float:
    return process_time_s(server.process.pid)


def process_time_s(pid: int) -> float:
    """CPU time of all threads and of finished children."""
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return cpu_s(pid) + sum(map(int, fields[13:15])) / os.sysconf("SC_CLK_TCK")
