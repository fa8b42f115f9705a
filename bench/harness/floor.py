"""The floor as a kind of server: bench/floor.c, which stores nothing. No real server can be much cheaper."""

import shlex
import shutil
import subprocess
import sys

from .server import ROOT, Kind

SOURCE = ROOT / "bench/floor.c"
PROGRAM = ROOT / ".torc/floor"
NAME = "floor"


class Floor(Kind):
    def __init__(self, pause_us):
        super().__init__(NAME, shlex.quote(str(PROGRAM)), {})
        self.pause_us = pause_us

    def arguments(self, port, directory, settings):
        return [str(port), str(self.pause_us)]

    def version(self):
        return f"a floor that pauses {self.pause_us} µs"


def floor(pause_us):
    """The floor, compiled if need be. None without a C compiler."""
    if not PROGRAM.exists() or PROGRAM.stat().st_mtime < SOURCE.stat().st_mtime:
        if shutil.which("cc") is None:
            print(f"left out: {NAME} (cc not found; Debian: gcc and libc6-dev)", file=sys.stderr)
            return None
        PROGRAM.parent.mkdir(exist_ok=True)
        if subprocess.run(["cc", "-O2", "-o", PROGRAM, SOURCE], check=False).returncode != 0:
            sys.exit(f"cc could not compile {SOURCE} (leave {NAME} out of --servers)")
    return Floor(pause_us)
