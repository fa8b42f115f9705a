"""Starts a cluster without replicas by `torc cluster try`."""

import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import IO

from .server import ROOT, Kind, free_port


@dataclass
class Cluster:
    command: list[str]  # the words of `torc cluster`
    ports: list[int]
    managers: str
    output: IO[str]  # what `torc cluster try` prints after the managers' address


@contextmanager
def cluster(kind: Kind, shards: int) -> Iterator[Cluster]:
    command = [*kind.command[: kind.command.index("server")], "cluster"]
    first = 10_000 + free_port() % 10_000  # managers take the ports 10,000 above
    words = [*command, "try", "--shards", str(shards), "--replicas", "0", "--port", str(first)]
    with subprocess.Popen(words, cwd=ROOT, stdout=subprocess.PIPE, text=True) as process:
        try:
            managers = next((line.split("=")[1].strip() for line in process.stdout if "TORC_MANAGERS=" in line), None)
            if managers is None:
                raise SystemExit("the cluster did not start")
            yield Cluster(command, list(range(first, first + shards)), managers, process.stdout)
        finally:
            process.terminate()
            process.communicate()
