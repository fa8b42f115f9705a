"""The write pause when a machine loses power. SIGSTOP stands in for that, because it closes no connection."""

import os
import signal
import time
import urllib.request
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from random import random

from harness.machines import TIMEOUT_MS, call, start_with_sentinels, until, with_children
from harness.server import Kind

ATTEMPT_S = 0.1
ADMIN_DISTANCE = 10_000
# By whether the lost machine has the primary, the active manager and ZooKeeper's leader.
PLACEMENTS = {
    (True, False, False): "the primary",
    (True, True, False): "the primary and the active manager",
    (True, False, True): "the primary and ZooKeeper's leader",
    (True, True, True): "the primary, the active manager and ZooKeeper's leader",
    (False, False, True): "a replica and ZooKeeper's leader",
}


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
        return with_children(self.supervisors[port])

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
        servers, sentinels = start_with_sentinels(stack, valkey, home)

        def write():
            _, port = call(list(sentinels)[1], "SENTINEL", "GET-MASTER-ADDR-BY-NAME", "main")
            return call(int(port), "SET", "key", "1", timeout_s=ATTEMPT_S)

        return pause_s([next(iter(pids.values())) for pids in (servers, sentinels)], write)
