"""A PostgreSQL of this machine's installation as a child process, and enough of its protocol to run statements."""

import glob
import os
import shutil
import signal
import socket
import struct
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from .server import free_port

SETTINGS = {
    "listen_addresses": "127.0.0.1",
    "unix_socket_directories": "",
    "wal_level": "logical",
    "max_slot_wal_keep_size": "10GB",
    "max_wal_size": "2GB",
    "fsync": "off",
}
PROTOCOL_3 = 3 << 16


def program(name):
    """The path of one of PostgreSQL's programs. Debian keeps most of them outside the PATH."""
    folders = [os.environ.get("PATH", ""), *sorted(glob.glob("/usr/lib/postgresql/*/bin"), reverse=True)]
    return shutil.which(name, path=os.pathsep.join(folders)) or sys.exit(f"no {name} (Debian: apt install postgresql)")


class SqlError(Exception):
    """PostgreSQL answered with an error."""


class Session:
    """A connection that runs statements and ignores their rows. As a context manager it closes itself."""

    def __init__(self, port):
        self.socket = socket.create_connection(("127.0.0.1", port), 600)
        self.input = self.socket.makefile("rb")
        try:
            self._send(b"", struct.pack("!i", PROTOCOL_3) + b"user\0postgres\0\0")
        except BaseException:
            self.__exit__()
            raise

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.input.close()
        self.socket.close()

    def run(self, sql):
        """Returns when the statements are committed."""
        self._send(b"Q", sql.encode() + b"\0")

    def _send(self, kind, body):
        self.socket.sendall(kind + struct.pack("!i", len(body) + 4) + body)
        while kind != b"Z":
            head = self.input.read(5)
            if len(head) < 5:
                raise ConnectionError("PostgreSQL closed the connection")
            kind, length = struct.unpack("!ci", head)
            reply = self.input.read(length - 4)
            if kind == b"E":
                raise SqlError(reply.replace(b"\0", b" ").decode("utf-8", "replace"))


class Postgres:
    """An empty database that can be followed. As a context manager it stops itself and deletes its files.

    cores: a list for taskset, or None to run anywhere.
    """

    def __init__(self, cores=None):
        initdb, postgres = program("initdb"), program("postgres")
        self.port = free_port()
        self.url = f"postgresql://postgres@127.0.0.1:{self.port}/postgres"
        self.directory = Path(tempfile.mkdtemp(prefix="bench-postgres-"))
        self.process = None
        words = ["setpriv", "--pdeathsig", "QUIT"]  # even a killed script leaves no database running
        if os.geteuid() == 0:  # PostgreSQL refuses to run as root
            shutil.chown(self.directory, "nobody")
            words += ["--reuid", "nobody", "--regid", "65534", "--clear-groups"]
        words += ["taskset", "-c", cores] if cores else []
        settings = [f"--{name}={value}" for name, value in (SETTINGS | {"port": self.port}).items()]
        try:
            self._launch(
                [*words, initdb, "-D", "data", "-U", "postgres", "-A", "trust", "-E", "UTF8", "--locale=C", "-N"]
            )
            self.process.wait()
            self._launch([*words, postgres, "-D", "data", *settings])
            self._await_start()
        except BaseException:
            self.__exit__()
            raise

    def _launch(self, words):
        with open(self.directory / "log", "ab") as log:
            self.process = subprocess.Popen(
                words, cwd=self.directory, stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True
            )

    def _await_start(self):
        deadline = time.monotonic() + 120
        while self.process.poll() is None and time.monotonic() < deadline:
            try:
                return self.run("SELECT")
            except (OSError, SqlError):
                time.sleep(0.05)
        raise SystemExit("PostgreSQL did not start:\n" + (self.directory / "log").read_text(errors="replace")[-2000:])

    def __enter__(self):
        return self

    def __exit__(self, *_):
        if self.process:
            self.process.send_signal(signal.SIGQUIT)  # ends all its processes without a checkpoint
            self.process.wait()
        shutil.rmtree(self.directory, ignore_errors=True)

    def run(self, sql):
        """Statements on a connection of their own."""
        with Session(self.port) as session:
            session.run(sql)

    @staticmethod
    def version():
        return "PostgreSQL " + subprocess.check_output([program("postgres"), "--version"], text=True).split()[2]
