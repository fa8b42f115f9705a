"""Stacks from the JVM's flight recorder, for costs that are smaller than the difference between two equal servers."""

import subprocess
import tempfile
from collections.abc import Callable
from pathlib import Path

from harness.server import Server

EVENT = "jdk.CPUTimeSample"


def jdk_tool(server: Server, name: str, *arguments: str) -> str:
    """Runs a tool of the server's own JDK, and returns what it prints."""
    tool = Path(f"/proc/{server.process.pid}/exe").resolve().with_name(name)
    if not tool.exists():
        raise SystemExit(f"there is no {tool}: the server must run on a whole JDK")
    return subprocess.run([tool, *arguments], capture_output=True, text=True, check=True, timeout=120).stdout


def stacks_during(server: Server, work: Callable[[], object]) -> list[str]:
    """Returns the server's stacks, one for each 4 ms of CPU time that its Java threads take during the work."""
    process = str(server.process.pid)
    with tempfile.TemporaryDirectory(prefix="bench-profile-") as folder:
        file = f"{folder}/cost.jfr"
        event = [f"+{EVENT}#{option}" for option in ("enabled=true", "stackTrace=true", "throttle=4ms")]
        jdk_tool(server, "jcmd", process, "JFR.start", "name=cost", "settings=none", *event)
        work()
        jdk_tool(server, "jcmd", process, "JFR.stop", "name=cost", f"filename={file}")
        return jdk_tool(server, "jfr", "print", "--events", EVENT, "--stack-depth", "64", file).split(EVENT + " {")[1:]
