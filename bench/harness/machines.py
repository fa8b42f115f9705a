"""Three machines as three sets of ports on 127.0.0.1: `torc up`, or Valkey with Sentinels."""

from __future__ import annotations

import os
import random
import socket
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from functools import partial
from itertools import product
from pathlib import Path

from .resp import Connection, ServerError
from .server import ROOT, Kind, die_with_parent, free_port
from .tls import Certificate

PORTS_EACH = 6
PORT_DISTANCES = (0, 10_000, 20_000)
PATIENCE_S = 300
TIMEOUT_MS = 3000


def until(what: str, condition: Callable[[], object], pause_s: float = 0.2):
    deadline = time.monotonic() + PATIENCE_S
    while time.monotonic() < deadline:
        with suppress(OSError, ServerError):
            if result := condition():
                return result
        time.sleep(pause_s)
    raise SystemExit(f"timed out waiting for {what}")


def call(port: int, *words: str, password: str = "", timeout_s: float = 2, tls=None):
    with Connection(port, timeout_s, tls) as connection:
        if password:
            connection.call("AUTH", password)
        return connection.call(*words)


def await_reply(port: int, password: Path, words: list[str], expected: str, tls=None) -> None:
    until(
        f"{expected} from port {port}",
        lambda: expected in call(port, *words, password=password.read_text().strip(), timeout_s=60, tls=tls),
        0.1,
    )


def free_ports(count: int) -> int:
    """Also checks the health and Sentinel ports, which stay below the range of outgoing connections."""
    while True:
        first = random.randrange(7_000, 12_000)
        with suppress(OSError), ExitStack() as probes:
            for port, distance in product(range(first, first + count), PORT_DISTANCES):
                probes.enter_context(socket.socket()).bind(("127.0.0.1", port + distance))
            return first


def with_children(pid: int) -> list[int]:
    return [pid, *map(int, subprocess.check_output(["pgrep", "-P", str(pid)]).split())]


def memory_mb(pids: list[int]) -> tuple[int, int]:
    """Returns a machine's memory with shared pages counted once, and the plain sum of the resident sizes."""
    private, shared = [], []
    for pid in pids:
        fields = dict(line.split(":", 1) for line in Path(f"/proc/{pid}/status").read_text().splitlines())
        private.append(int(fields["RssAnon"].split()[0]))
        shared.append(int(fields["RssFile"].split()[0]))
    return (sum(private) + max(shared)) >> 10, (sum(private) + sum(shared)) >> 10


def spawn(stack: ExitStack, words: list) -> subprocess.Popen:
    """`stack` waits for the process, so the caller must add a callback that stops it."""
    return stack.enter_context(subprocess.Popen(words, stdout=subprocess.DEVNULL, preexec_fn=die_with_parent))


@contextmanager
def cluster(flags: Sequence[str] = (), certificate: Certificate | None = None) -> Iterator[tuple[dict[int, int], Path]]:
    """Yields the supervisors' process IDs by port, and the first machine's directory, after the first write."""
    first = free_ports(3 * PORTS_EACH)
    ports = range(first, first + 3 * PORTS_EACH, PORTS_EACH)
    with tempfile.TemporaryDirectory() as name, ExitStack() as stack:
        home = Path(name)
        (home / "secret").write_text(os.urandom(32).hex())
        words = [ROOT / "torc", "up", "--secret-file", home / "secret", "--memory", "4gb", *flags]
        words += ["--peers", ",".join(f"127.0.0.1:{port}" for port in ports)]
        if certificate:
            words += ["--tls-cert", certificate.file, "--tls-key", certificate.key, "--tls-ca", certificate.file]
        supervisors = {}
        for port in ports:
            process = spawn(stack, [*words, "--port", str(port), "--dir", home / str(port)])
            stack.callback(process.terminate)
            supervisors[port] = process.pid
        directory = home / str(first)
        await_reply(first, directory / "password", ["SET", "first", "1"], "OK", certificate and certificate.client)
        yield supervisors, directory


def start_with_sentinels(
    stack: ExitStack,
    kind: Kind,
    home: Path,
    settings: Sequence[str] = (),
    password: str = "",
    certificate: Certificate | None = None,
    link_certificate: Certificate | None = None,
) -> tuple[dict[int, int], dict[int, int]]:
    """Returns the process IDs by port of three servers, the primary first, and of three Sentinels.

    `certificate` encrypts all connections, and `link_certificate` only those between these processes.
    """
    ask = partial(call, password=password, tls=certificate and certificate.client)
    link_ports = {}

    def start(lines: list[str], *flags: str) -> tuple[int, int]:
        port = free_port()
        directory = home / f"{kind.name}-{port}"
        directory.mkdir(exist_ok=True)
        own = {"port": port, "bind": "127.0.0.1", "dir": directory, "requirepass": f'"{password}"'}
        if used := certificate or link_certificate:
            own |= used.settings() | {"tls-ca-cert-file": used.file, "tls-replication": "yes"}
        if certificate:
            own |= {"port": 0, "tls-port": port}
        link_ports[port] = own.get("tls-port", port)
        file = directory / "server.conf"
        file.write_text("\n".join([*(f"{name} {value}" for name, value in own.items()), *lines, ""]))
        process = spawn(stack, [*kind.command, file, *flags])
        stack.callback(process.kill)
        until(kind.name, lambda: ask(port, "INFO", "server"))
        return port, process.pid

    shared = [*settings, "repl-diskless-sync-delay 0", f'masterauth "{password}"']
    primary, pid = start(shared)
    servers = {primary: pid} | dict(start([*shared, f"replicaof 127.0.0.1 {link_ports[primary]}"]) for _ in range(2))
    until("the replicas", lambda: ask(primary, "INFO", "replication").count("state=online") == 2)
    monitoring = [
        f"sentinel monitor main 127.0.0.1 {link_ports[primary]} 2",
        f"sentinel down-after-milliseconds main {TIMEOUT_MS}",
        f"sentinel failover-timeout main {2 * TIMEOUT_MS}",
        *([f"sentinel auth-pass main {password}"] if password else []),
    ]
    sentinels = dict(start(monitoring, "--sentinel") for _ in range(3))
    until("the Sentinels", lambda: all("slaves=2,sentinels=3" in ask(port, "INFO", "sentinel") for port in sentinels))
    return servers, sentinels


def start_haproxy(stack: ExitStack, haproxy: Kind, home: Path, target: int) -> tuple[int, int]:
    """Returns the port and process ID of an HAProxy that forwards TCP to `target`."""
    port = free_port()
    lines = ["global", "nbthread 1", "maxconn 400", "listen cache", "mode tcp", f"bind 127.0.0.1:{port}"]
    lines += ["timeout connect 5s", "timeout client 1h", "timeout server 1h", f"server primary 127.0.0.1:{target}", ""]
    (home / "haproxy.cfg").write_text("\n".join(lines))
    process = spawn(stack, [*haproxy.command, "-db", "-f", home / "haproxy.cfg"])
    stack.callback(process.kill)
    until("HAProxy", lambda: Connection(port)).close()
    return port, process.pid
