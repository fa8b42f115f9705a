"""Three hosts in network namespaces without a route out, and `torc up` on them. The caller is process 1 of SANDBOX."""

from __future__ import annotations

import os
import re
import subprocess
from pathlib import Path

from .machines import until

SANDBOX = ["unshare", "--net", "--pid", "--fork", "--kill-child", "--mount-proc"]
HOSTS = ("10.77.0.2", "10.77.0.3", "10.77.0.4")


def sh(script: str) -> None:
    subprocess.run(["sh", "-ec", script], check=True)


def create_hosts() -> None:
    if os.getpid() != 1 or len(Path("/proc/net/route").read_text().splitlines()) > 1:
        raise SystemExit("the hosts can be created only inside the sandbox")
    sh("mount -t tmpfs none /run; ip link set lo up; ip link add bridge0 up type bridge")
    sh("ip address add 10.77.0.1/24 dev bridge0; nft add table bridge soak")
    # Only traffic between hosts is forwarded, so clients still reach an isolated machine.
    sh("nft add chain bridge soak cuts '{ type filter hook forward priority 0; }'")
    for number, host in enumerate(HOSTS):
        sh(f"ip netns add {host}; ip link add to{number} type veth peer name eth0 netns {host}")
        sh(f"ip link set to{number} master bridge0 up")
        for words in ("link set lo up", f"address add {host}/24 dev eth0", "link set eth0 up"):
            sh(f"nsenter --net=/run/netns/{host} ip {words}")


def on(host: str, *words: str) -> list[str]:
    return ["nsenter", f"--net=/run/netns/{host}", *words]


class Cluster:
    """A running cluster. Its processes end with the sandbox."""

    def __init__(self, home: Path, launcher: Path, options: str) -> None:
        self.home = home
        self.launchers = dict.fromkeys(HOSTS, launcher)
        self.processes: dict[str, subprocess.Popen] = {}
        (home / "secret").write_text(os.urandom(32).hex())
        for host in HOSTS:
            (home / f"{host}.options").write_text(
                f"--peers {','.join(HOSTS)} --secret-file '{home}/secret' --dir '{home / host}' --memory 2gb\n{options}"
            )
            self._start(host)
        self.await_ok()
        self.password = (home / HOSTS[0] / "password").read_text().strip()

    def _command(self, host: str, *words: str) -> list[str]:
        environment = ["env", "TORC_NO_BUILD=1", "TORC_CORES=1", f"TORC_CONFIG={self.home}/{host}.options"]
        return on(host, *environment, str(self.launchers[host]), *words)

    def _tool(self, *words: str) -> list[str]:
        """An operator's JVM must not take CPU time from the clients."""
        return ["nice", *self._command(HOSTS[0], "cluster", *words)]

    def _start(self, host: str) -> None:
        with open(self.home / f"{host}.log", "a") as log:
            command = self._command(host, "up")
            self.processes[host] = subprocess.Popen(command, stdout=log, stderr=log, start_new_session=True)

    def await_ok(self) -> None:
        """Waits until any machine may fail, and notes the primary."""

        def primary() -> re.Match | None:
            for host, process in self.processes.items():
                if process.poll() is not None:
                    raise SystemExit(f"torc up has exited; see {self.home}/{host}.log")
            status = subprocess.run(self._tool("status"), capture_output=True, text=True)
            (self.home / "status").write_text(status.stdout + status.stderr)
            return re.search(r"(?m)^\W*shard-1\W+ok\b.*?(10\.77\.0\.\d)", status.stdout)

        self.primary = until(f"an ok in {self.home}/status", primary, 5)[1]

    def operate(self, *words: str) -> None:
        subprocess.run(self._tool(*words), check=True, stdout=subprocess.DEVNULL)

    def configure(self, setting: str) -> None:
        self.operate("config", "set", *setting.split(maxsplit=1))
