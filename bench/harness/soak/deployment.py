"""Three `torc up` machines in network namespaces, and their faults. The caller is process 1 of a sandbox."""

from __future__ import annotations

import os
import random
import re
import signal
import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from pathlib import Path

from ..machines import memory_mb, until, with_children
from ..report import say
from .ledger import Fault, Ledger

HOSTS = ("10.77.0.2", "10.77.0.3", "10.77.0.4")
LONG_LIVED = HOSTS[-1]
OUTAGE_S = 30
SAMPLE_S = 5


def _sh(script: str) -> None:
    subprocess.run(["sh", "-ec", script], check=True)


def _create_hosts() -> None:
    if os.getpid() != 1 or len(Path("/proc/net/route").read_text().splitlines()) > 1:
        raise SystemExit("the hosts can be created only inside the sandbox")
    _sh("mount -t tmpfs none /run; ip link set lo up; ip link add bridge0 up type bridge")
    _sh("ip address add 10.77.0.1/24 dev bridge0; nft add table bridge soak")
    # Only traffic between hosts is forwarded, so clients still reach an isolated machine.
    _sh("nft add chain bridge soak cuts '{ type filter hook forward priority 0; }'")
    for number, host in enumerate(HOSTS):
        _sh(f"ip netns add {host}; ip link add to{number} type veth peer name eth0 netns {host}")
        _sh(f"ip link set to{number} master bridge0 up")
        for words in ("link set lo up", f"address add {host}/24 dev eth0", "link set eth0 up"):
            _sh(f"nsenter --net=/run/netns/{host} ip {words}")


class Deployment:
    """A running cluster. Its processes end with the sandbox."""

    def __init__(self, home: Path, launcher: Path, megabytes: int, ledger: Ledger) -> None:
        self.home, self.ledger = home, ledger
        self.launchers = dict.fromkeys(HOSTS, launcher)
        self.processes: dict[str, subprocess.Popen] = {}
        self.certificate = home / "cert"
        _create_hosts()
        words = "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=soak -keyout key -out cert -addext".split()
        names = "subjectAltName=" + ",".join(f"IP:{host}" for host in HOSTS)
        subprocess.run([*words, names], cwd=home, check=True, capture_output=True)
        (home / "secret").write_text(os.urandom(32).hex())
        for host in HOSTS:
            (home / f"{host}.options").write_text(
                f"--peers {','.join(HOSTS)} --secret-file '{home}/secret' --dir '{home / host}' --memory 2gb\n"
                f"--tls-cert '{home}/cert' --tls-key '{home}/key' --tls-ca '{home}/cert' --node 'shield row:*'\n"
                # Jobs have no TTL, so they are never evicted.
                f"--node 'maxmemory {megabytes}mb' --node 'maxmemory-policy volatile-lfu'\n"
            )
            self._start(host)
        self._await_ok()
        self.password = (home / HOSTS[0] / "password").read_text().strip()

    def _command(self, host: str, *words: str) -> list[str]:
        environment = ["env", "TORC_NO_BUILD=1", "TORC_CORES=1", f"TORC_CONFIG={self.home}/{host}.options"]
        return ["nsenter", f"--net=/run/netns/{host}", *environment, str(self.launchers[host]), *words]

    def _start(self, host: str) -> None:
        with open(self.home / f"{host}.log", "a") as log:
            command = self._command(host, "up")
            self.processes[host] = subprocess.Popen(command, stdout=log, stderr=log, start_new_session=True)

    def _await_ok(self) -> None:
        """Waits until any machine may fail, and notes the primary."""

        def primary() -> re.Match | None:
            for host, process in self.processes.items():
                if process.poll() is not None:
                    raise SystemExit(f"torc up has exited; see {self.home}/{host}.log")
            status = subprocess.run(self._command(HOSTS[0], "cluster", "status"), capture_output=True, text=True)
            (self.home / "status").write_text(status.stdout + status.stderr)
            return re.search(r"(?m)^\W*shard-1\W+ok\b.*?(10\.77\.0\.\d)", status.stdout)

        self.primary = until(f"an ok in {self.home}/status", primary, 5)[1]

    def configure(self, setting: str) -> None:
        command = self._command(HOSTS[0], "cluster", "config", "set", *setting.split(maxsplit=1))
        subprocess.run(command, check=True, stdout=subprocess.DEVNULL)

    def upgrade(self, launcher: Path) -> None:
        for host in HOSTS:
            self.launchers[host] = launcher
            self._restart(host, "upgrade")
            self._await_ok()

    def faults(self, dice: random.Random) -> Iterator[Callable[[], None]]:
        """Yields faults without end. Each group of four has every kind."""
        kinds = [self._kill, self._restart, self._freeze, self._isolate]
        while True:
            for kind in dice.sample(kinds, len(kinds)):
                hosts = [host for host in HOSTS if host != LONG_LIVED or kind in (self._freeze, self._isolate)]
                host = self.primary if self.primary in hosts and dice.random() < 0.5 else dice.choice(hosts)
                yield partial(self._inject, kind, host)

    def _inject(self, kind: Callable[[str], None], host: str) -> None:
        kind(host)
        self._await_ok()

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
            _sh(";".join(f"nft add rule bridge soak cuts ip {end} {host} drop" for end in ("saddr", "daddr")))
        _sh("nft flush chain bridge soak cuts")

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
            "resident memory, MB": memory_mb(pids)[0],
            "file descriptors": sum(len(os.listdir(f"/proc/{pid}/fd")) for pid in pids),
            "threads": sum(len(os.listdir(f"/proc/{pid}/task")) for pid in pids),
            "disk use, MB": int(disk.split()[0]),
        }
