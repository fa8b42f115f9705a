"""A MariaDB of this machine's installation as a child process, and enough of its protocol to run statements."""

import getpass
import os
import shutil
import socket
import struct
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from .server import free_port

SETTINGS = {
    "bind-address": "127.0.0.1",
    "server-id": 1,
    "log-bin": "binlog",
    "binlog-format": "ROW",
    "binlog-row-metadata": "FULL",
    "innodb-flush-log-at-trx-commit": 0,
}
PROTOCOL_41_WITH_PASSWORD = 0x8200
UTF8MB4 = 45
QUERY = b"\x03"
ERROR = 0xFF


def program(name):
    path = os.pathsep.join([os.environ.get("PATH", ""), "/usr/sbin"])
    return shutil.which(name, path=path) or sys.exit(f"no {name} (Debian: apt install mariadb-server)")


class SqlError(Exception):
    """MariaDB answered with an error."""


class Session:
    """A connection of root that runs statements which return no rows. As a context manager it closes itself."""

    def __init__(self, port):
        self.socket = socket.create_connection(("127.0.0.1", port), 600)
        self.input = self.socket.makefile("rb")
        try:
            self._receive()
            self._send(1, struct.pack("<IIB23x", PROTOCOL_41_WITH_PASSWORD, 1 << 24, UTF8MB4) + b"root\0\0")
        except BaseException:
            self.__exit__()
            raise

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.input.close()
        self.socket.close()

    def run(self, sql):
        """Returns when the statement is committed."""
        self._send(0, QUERY + sql.encode())

    def _send(self, number, body):
        self.socket.sendall(struct.pack("<I", len(body) | number << 24) + body)
        self._receive()

    def _receive(self):
        head = self.input.read(4)
        if len(head) < 4:
            raise ConnectionError("MariaDB closed the connection")
        reply = self.input.read(int.from_bytes(head[:3], "little"))
        if reply[0] == ERROR:
            raise SqlError(reply[3:].decode("utf-8", "replace"))


class Mariadb:
    """An empty database that can be followed. As a context manager it stops itself and deletes its files."""

    def __init__(self):
        install, server = program("mariadb-install-db"), program("mariadbd")
        self.port = free_port()
        self.url = f"mariadb://root@127.0.0.1:{self.port}/shop"
        self.directory = Path(tempfile.mkdtemp(prefix="bench-mariadb-"))
        self.process = None
        place = ["--no-defaults", f"--user={getpass.getuser()}", f"--datadir={self.directory / 'data'}"]
        own = {"port": self.port, "socket": self.directory / "socket"}
        try:
            self._launch([install, *place, "--auth-root-authentication-method=normal", "--skip-test-db"])
            self.process.wait()
            self._launch([server, *place, *(f"--{name}={value}" for name, value in (SETTINGS | own).items())])
            self._await_start()
        except BaseException:
            self.__exit__()
            raise

    def _launch(self, words):
        words = ["setpriv", "--pdeathsig", "KILL", *words]  # even a killed script leaves no database running
        with open(self.directory / "log", "ab") as log:
            self.process = subprocess.Popen(
                words, stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True
            )

    def _await_start(self):
        deadline = time.monotonic() + 120
        while self.process.poll() is None and time.monotonic() < deadline:
            try:
                with Session(self.port) as session:
                    return session.run("CREATE DATABASE shop")
            except OSError:
                time.sleep(0.05)
        raise SystemExit("MariaDB did not start:\n" + (self.directory / "log").read_text(errors="replace")[-2000:])

    def __enter__(self):
        return self

    def __exit__(self, *_):
        if self.process:
            self.process.kill()
            self.process.wait()
        shutil.rmtree(self.directory, ignore_errors=True)

    def session(self):
        session = Session(self.port)
        session.run("USE shop")
        return session

    def run(self, sql):
        """A statement on a connection of its own."""
        with self.session() as session:
            session.run(sql)

    def client(self, sql):
        """The command line of a program that runs a statement."""
        place = ["--host=127.0.0.1", f"--port={self.port}", "--user=root"]
        return [program("mariadb"), "--no-defaults", *place, f"--execute={sql}", "shop"]

    @staticmethod
    def version():
        return (
            "MariaDB " + subprocess.check_output([program("mariadbd"), "--version"], text=True).split()[2].split("-")[0]
        )
