"""For tools that carry writes from one server to another: their processes, a steady writer, and the delay."""

import os
import subprocess
import tempfile
import threading
import time
from pathlib import Path

from .resp import Connection, command
from .server import CLOCK_TICKS, KINDS, ROOT, die_with_parent

VALUE = "x" * 100
KEYS = 100_000


class Program:
    """A process of our own that is no server. As a context manager it stops itself."""

    def __init__(self, words, name):
        self.log = tempfile.NamedTemporaryFile(prefix=f"bench-{name}-", suffix=".log", delete=False)
        self.process = subprocess.Popen(
            words,
            cwd=ROOT,
            stdin=subprocess.DEVNULL,
            stdout=self.log,
            stderr=subprocess.STDOUT,
            start_new_session=True,
            preexec_fn=die_with_parent,
        )

    def cpu_s(self):
        fields = Path(f"/proc/{self.process.pid}/stat").read_text().rsplit(")", 1)[1].split()
        return (int(fields[11]) + int(fields[12])) / CLOCK_TICKS

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.terminate()
        try:
            self.process.wait(20)
        except subprocess.TimeoutExpired:
            self.process.kill()
            self.process.wait()
        self.log.close()
        os.unlink(self.log.name)


def tool(name, *arguments, before=(), kind=KINDS["torc"]):
    """Starts `torc NAME` of a build, behind words such as `taskset -c 0`."""
    words = kind.command
    return Program([*before, *words[: words.index("server")], name, *arguments], name)


class Writer:
    """Writes keys by turns, at a fixed rate, until it is stopped."""

    def __init__(self, server, rate):
        self.written = 0
        self.stopped = threading.Event()
        self.thread = threading.Thread(target=self.run, args=(server, rate))
        self.thread.start()

    def run(self, server, rate):
        began = time.monotonic()
        with Connection(server.port) as connection:
            while not self.stopped.is_set():
                due = int((time.monotonic() - began) * rate) - self.written
                if due > 0:
                    keys = range(self.written, self.written + due)
                    connection.socket.sendall(b"".join(command("SET", f"key:{i % KEYS}", VALUE) for i in keys))
                    for _ in keys:
                        connection.reply()
                    self.written += due
                time.sleep(0.005)

    def stop(self):
        self.stopped.set()
        self.thread.join()


def see(writer, reader, value, patience_s=300):
    """Milliseconds until a write shows at the reader."""
    began = time.monotonic()
    writer.call("SET", "stamp", value)
    while reader.call("GET", "stamp") != value:
        if time.monotonic() - began > patience_s:
            raise SystemExit(f"the reader has not got '{value}' in {patience_s} s")
        time.sleep(0.001)
    return (time.monotonic() - began) * 1e3
