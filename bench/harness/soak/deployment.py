"""Three `torc up` machines in network namespaces, and their faults. The caller is process 1 of a sandbox."""

from __future__ import annotations

import itertools
import os
import random
import signal
import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from pathlib import Path

from ..machines import memory_mb, with_children
from ..report import say
from ..sandbox import HOSTS, Cluster, create_hosts, sh
from .ledger import Fault, Ledger

LONG_LIVED = HOSTS[-1]
MEMORY = "resident memory, MB"
OUTAGE_S = 30
SAMPLE_S = 5


class Deployment(Cluster):
    def __init__(self, home: Path, launcher: Path, megabytes: int, ledger: Ledger) -> None:
        self.ledger = ledger
        self.certificate = home / "cert"
        create_hosts()
        words = "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=soak -keyout key -out cert -addext".split()
        names = "subjectAltName=" + ",".join(f"IP:{host}" for host in HOSTS)
        subprocess.run([*words, names], cwd=home, check=True, capture_output=True)
        super().__init__(
            home,
            launcher,
            f"--tls-cert '{home}/cert' --tls-key '{home}/key' --tls-ca '{home}/cert' --node 'shield row:*'\n"
            f"--node 'maxmemory {megabytes}mb'\n",
        )
        # The default of 1.2.0 evicts jobs, so the default applies only after the upgrade.
        self.configure("maxmemory-policy volatile-lfu")

    def upgrade(self, launcher: Path) -> None:
        for host in HOSTS:
            self.launchers[host] = launcher
            self._restart(host, "upgrade")
            self.await_ok()
        self.operate("config", "unset", "maxmemory-policy")

    def faults(self, dice: random.Random) -> Iterator[Callable[[], None]]:
        """Yields faults without end. Each group of eight has every kind, on the primary's machine and on another."""
        cases = list(itertools.product([self._kill, self._restart, self._freeze, self._isolate], [True, False]))
        while True:
            for kind, hits_primary in dice.sample(cases, len(cases)):
                yield partial(self._inject, kind, hits_primary, dice)

    def _inject(self, kind: Callable[[str], None], hits_primary: bool, dice: random.Random) -> None:
        hosts = [host for host in HOSTS if host != LONG_LIVED or kind in (self._freeze, self._isolate)]
        if hits_primary and self.primary not in hosts:
            with self._fault("planned failover", self.primary, is_planned=True):
                self.operate("failover", "shard-1")
            self.rest_until(time.monotonic() + 2 * SAMPLE_S)
            self.await_ok()
        kind(dice.choice([host for host in hosts if (host == self.primary) == hits_primary]))
        self.await_ok()

    @contextmanager
    def _fault(self, kind: str, host: str, is_planned: bool = False) -> Iterator[None]:
        is_primary = host == self.primary
        fault = Fault(f"{kind}, {'primary' if is_primary else 'replica'}", host, is_primary and not is_planned)
        say(f"{fault.kind}: {host}")
        self.ledger.faults.append(fault)
        yield
        fault.in_effect = time.monotonic()
        time.sleep(0 if is_planned else OUTAGE_S)

    def _restart(self, host: str, kind: str = "restart") -> None:
        with self._fault(kind, host, is_planned=True):
            self.processes[host].terminate()
            self.processes[host].wait(300)
        self._start(host)

    def _kill(self, host: str) -> None:
        group = self.processes[host].pid
        with self._fault("kill", host):
            os.killpg(group, signal.SIGKILL)
        self.processes[host].wait()
        with suppress(ChildProcessError):
            while True:
                os.waitpid(-group, 0)  # process 1 inherits the orphans
        self._start(host)

    def _freeze(self, host: str) -> None:
        with self._fault("freeze", host):
            os.killpg(self.processes[host].pid, signal.SIGSTOP)
        os.killpg(self.processes[host].pid, signal.SIGCONT)

    def _isolate(self, host: str) -> None:
        with self._fault("isolate", host):
            sh(";".join(f"nft add rule bridge soak cuts ip {end} {host} drop" for end in ("saddr", "daddr")))
        sh("nft flush chain bridge soak cuts")

    def rest_until(self, end: float) -> None:
        """Samples the machines' resources until then, and at least once."""
        while True:
            for host in HOSTS:
                for resource, value in self._resources(host).items():
                    self.ledger.samples[resource][host].append((time.monotonic(), value))
            if time.monotonic() >= end:
                return
            time.sleep(SAMPLE_S)

    def _resources(self, host: str) -> dict[str, float]:
        pids = with_children(self.processes[host].pid)
        # du still prints the total if a rewrite deletes a file meanwhile.
        disk = subprocess.run(["du", "-sm", self.home / host], capture_output=True, text=True).stdout
        return {
            MEMORY: memory_mb(pids)[0],
            "file descriptors": sum(len(os.listdir(f"/proc/{pid}/fd")) for pid in pids),
            "threads": sum(len(os.listdir(f"/proc/{pid}/task")) for pid in pids),
            "disk use, MB": int(disk.split()[0]),
        }
