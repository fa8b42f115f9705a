"""The write pause when a machine loses power. SIGSTOP stands in for that, because it closes no connection."""

import os
import signal
import subprocess
import time
import urllib.request
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from random import random

from harness.resp import Connection, ServerError
from harness.server import Kind, die_with_parent, free_port

PATIENCE_S = 120
ATTEMPT_S = 0.1
ADMIN_DISTANCE = 10_000
TIMEOUT_MS = 3000
# By whether the lost machine has the primary, the active manager and ZooKeeper's leader.
PLACEMENTS = {
    (True, False, False): "the primary",
    (True, True, False): "the primary and the active manager",
    (True, False, True): "the primary and ZooKeeper's leader",
    (True, True, True): "the primary, the active manager and ZooKeeper's leader",
    (False, False, True): "a replica and ZooKeeper's leader",
}


def until(what: str, condition: Callable[[], object], pause_s: float = 0.2):
    deadline = time.monotonic() + PATIENCE_S
    while time.monotonic() < deadline:
        with suppress(OSError, ServerError):
            if result := condition():
                return result
        time.sleep(pause_s)
    raise SystemExit(f"timed out waiting for {what}")


def call(port: int, *words: str, password: str = "", timeout_s: float = 2):
    with Connection(port, timeout_s) as connection:
        if password:
            connection.call("AUTH", password)
        return connection.call(*words)


@contextmanager
def frozen(pids: list[int]) -> Iterator[None]:
    with ExitStack() as stack:
        for pid in pids:
            os.kill(pid, signal.SIGSTOP)
            stack.callback(os.kill, pid, signal.SIGCONT)
        yield


def pause_s(pids: list[int], write: Callable[[], object]) -> float:
    """Freezes the processes, and returns the longest time between two acknowledged writes."""
    until("a write", write)
    time.sleep(1 + random())  # the pause depends on the time since the last heartbeat
    with frozen(pids):
        start = last = time.monotonic()
        longest = 0.0
        while last - start < TIMEOUT_MS / 1000 + 1:
            until("a write", write, 0.01)
            now = time.monotonic()
            longest, last = max(longest, now - last), now
            time.sleep(0.01)
    return longest


class Machines:
    """Three running `torc up`, with their supervisors' process IDs by port."""

    def __init__(self, supervisors: dict[int, int], directory: Path):
        self.supervisors = supervisors
        self.password = (directory / "password").read_text().strip()
        self.admin_password = (directory / "admin-password").read_text().strip()

    def pauses(self, rounds: int) -> dict[str, list[float]]:
        """Managers cannot be given their roles, so this takes each placement as the elections produce it."""
        found = {placement: [] for placement in PLACEMENTS}
        for _ in range(8 * rounds * len(found)):
            if all(len(times) >= rounds for times in found.values()):
                return {PLACEMENTS[placement]: times for placement, times in found.items()}
            active, leader = until("all managers", self._roles)
            choices = [
                (placement, port)
                for placement in found
                for port in self.supervisors
                if placement[1:] == (port == active, port == leader) and len(found[placement]) < rounds
            ]
            if choices:
                placement, lost = min(choices)
                found[placement].append(self._lose(lost, placement[0]))
            else:
                # A short pause tends to move only the leader, and a long one to make the leader active.
                with frozen(self._processes(active)):
                    time.sleep(1.7 if active == leader else 3.5)
                time.sleep(1)
        raise SystemExit("the elections did not produce every placement")

    def _lose(self, lost: int, has_primary: bool) -> float:
        other = next(port for port in self.supervisors if port != lost)
        until("the handover", lambda: self._promote(lost if has_primary else other), 1)
        return pause_s(
            self._processes(lost),
            lambda: call(other, "SET", "key", "1", password=self.password, timeout_s=ATTEMPT_S),
        )

    def _processes(self, port: int) -> list[int]:
        supervisor = self.supervisors[port]
        return [supervisor, *map(int, subprocess.check_output(["pgrep", "-P", str(supervisor)]).split())]

    def _promote(self, port: int) -> bool:
        info = call(port + 1, "INFO", "replication", password=self.admin_password)
        if "role:master" not in info:
            call(port + 1, "CLUSTER", "FAILOVER", password=self.admin_password)
        return info.count("state=online") == 2

    def _roles(self) -> tuple[int, int] | None:
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        pages = {}
        for port in self.supervisors:
            with opener.open(f"http://127.0.0.1:{port + ADMIN_DISTANCE}/metrics", timeout=10) as page:
                pages[port] = page.read().decode()
        ready, active, leader = (
            [port for port, text in pages.items() if f"\ntorc_manager_{name} 1" in text]
            for name in ("ready", "active", "zookeeper_leader")
        )
        return (active[0], leader[0]) if (len(ready), len(active), len(leader)) == (3, 1, 1) else None


def sentinel_pause_s(valkey: Kind, home: Path) -> float:
    """Starts three servers with a Sentinel each, and loses the primary with its Sentinel."""
    with ExitStack() as stack:

        def start(lines: list[str], *flags: str) -> tuple[int, int]:
            port = free_port()
            directory = home / f"valkey-{port}"
            directory.mkdir(exist_ok=True)
            file = directory / "valkey.conf"
            file.write_text("\n".join([f"port {port}", "bind 127.0.0.1", f"dir {directory}", *lines, ""]))
            words = [*valkey.command, file, *flags]
            process = subprocess.Popen(words, stdout=subprocess.DEVNULL, preexec_fn=die_with_parent)
            stack.enter_context(process)
            stack.callback(process.kill)
            until("Valkey", lambda: call(port, "PING"))
            return port, process.pid

        primary, primary_pid = start(["repl-diskless-sync-delay 0"])
        for _ in range(2):
            start([f"replicaof 127.0.0.1 {primary}"])
        until("the replicas", lambda: call(primary, "INFO", "replication").count("state=online") == 2)
        settings = [
            f"sentinel monitor main 127.0.0.1 {primary} 2",
            f"sentinel down-after-milliseconds main {TIMEOUT_MS}",
            f"sentinel failover-timeout main {2 * TIMEOUT_MS}",
        ]
        ports, pids = zip(*(start(settings, "--sentinel") for _ in range(3)), strict=True)
        until("the Sentinels", lambda: all("slaves=2,sentinels=3" in call(port, "INFO", "sentinel") for port in ports))

        def write():
            _, port = call(ports[1], "SENTINEL", "GET-MASTER-ADDR-BY-NAME", "main")
            return call(int(port), "SET", "key", "1", timeout_s=ATTEMPT_S)

        return pause_s([primary_pid, pids[0]], write)
