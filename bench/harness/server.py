"""Servers as child processes: found, started on free ports of 127.0.0.1, pinned to cores, measured, and always stopped."""

import ctypes
import os
import shlex
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
from contextlib import contextmanager
from pathlib import Path

from .resp import Connection, ServerError, fill_keys

ROOT = Path(__file__).resolve().parents[2]
CLOCK_TICKS = os.sysconf("SC_CLK_TCK")
PR_SET_PDEATHSIG = 1


class Kind:
    """A server program.

    command: the words that start it, from the environment variable of its name in capitals, where set.
    settings: those it always runs with here; in redis-server's manner a setting is a flag.
    """

    in_tables = True

    def __init__(self, name, command, settings):
        self.name = name
        self.command = shlex.split(os.environ.get(name.upper(), command))
        self.settings = settings

    @property
    def is_torc(self):
        """Today's build or a release: a JVM that needs a warm-up, and knows Torc's settings."""
        return self.name == "torc"

    @property
    def memcached(self):
        return self.name == "memcached"

    def arguments(self, port, directory, settings):
        """The words after its command, for a server on this port of 127.0.0.1."""
        if self.memcached:
            merged = {"p": port, "l": "127.0.0.1", "t": "1", "m": "16384", "c": "20000"} | settings
            user = ["-u", "root"] if os.geteuid() == 0 else []
            return [word for name, value in merged.items() for word in (f"-{name}", str(value))] + user
        merged = self.settings | {"port": port, "bind": "127.0.0.1", "dir": directory} | settings
        return [word for name, value in merged.items() for word in (f"--{name}", str(value))]

    def found(self):
        return shutil.which(self.command[0], path=f"{ROOT}:{os.environ.get('PATH', '')}") is not None

    def version(self):
        if self.name == "torc":
            words = self.command[:-1] + ["--version"] if self.command[-1] == "server" else self.command + ["--version"]
        else:
            words = self.command + (["-V"] if self.memcached else ["--version"])
        try:
            text = subprocess.run(words, cwd=ROOT, capture_output=True, text=True, timeout=300, check=False).stdout
        except (OSError, subprocess.TimeoutExpired):
            return self.name
        first = text.strip().splitlines()[0] if text.strip() else ""
        for word in first.replace("v=", "").split():
            if word[:1].isdigit():
                return f"{self.name} {word}"
        return self.name


def _installed(folder, program):
    """The newer program that `scripts/install-programs` installs, or else the one on the PATH."""
    newer = ROOT / ".torc" / folder / "bin" / program
    return shlex.quote(str(newer)) if newer.exists() else program


# No limit, as redis-server has it by default; Torc would take one from the machine, and evict.
QUIET = {"save": "", "appendonly": "no", "maxmemory": "0"}
KINDS = {
    # Most scripts store one repeated byte, which would compress to nothing. Those with realistic values set "auto".
    "torc": Kind("torc", "./torc server", QUIET | {"event-loops": "1", "compression": "no"}),
    "redis": Kind("redis", _installed("newer-redis", "redis-server"), QUIET),
    "valkey": Kind("valkey", _installed("valkey", "valkey-server"), QUIET),
    "memcached": Kind("memcached", "memcached", {}),
}


def kinds(names):
    """Those of the named kinds (a text with commas) that are installed; says which are not."""
    chosen = []
    for name in names.replace(" ", "").split(","):
        if name not in KINDS:
            sys.exit(f"server '{name}' (expected: {', '.join(KINDS)})")
        if KINDS[name].found():
            if KINDS[name].command[0] == "./torc":
                # Otherwise the first server would train the start-up cache beside the measurement.
                subprocess.run(["./torc", "train"], cwd=ROOT, check=True)
            chosen.append(KINDS[name])
        else:
            print(f"left out: {name} ({KINDS[name].command[0]} not found; set {name.upper()}=…)", file=sys.stderr)
    if not chosen:
        sys.exit("no server to measure")
    return chosen


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


def die_with_parent():
    """Runs in the child, before the server: even a killed script leaves no server behind."""
    ctypes.CDLL(None).prctl(PR_SET_PDEATHSIG, signal.SIGTERM)


def cpu_s(pid):
    """CPU time that a process has used until now: all its threads, user and system."""
    clock = ctypes.c_int()
    if ctypes.CDLL(None).clock_getcpuclockid(pid, ctypes.byref(clock)) != 0:
        raise RuntimeError(f"process {pid} is gone")
    return time.clock_gettime(clock.value)


class Server:
    """A running server of our own. As a context manager it stops itself.

    settings: more settings, by name; they replace those of the kind.
    cores: a list for taskset, or None to run anywhere.
    on_start: called with the server when its process has begun, before it answers.
    rehearses: lets Torc warm itself up, as it does by default. It then takes its core whenever it is idle, until `await_warm`.
    """

    def __init__(
        self, kind, settings=None, cores="0", environment=None, start_timeout_s=600, on_start=None, rehearses=False
    ):
        self.kind = kind
        self.name = kind.name
        self.port = free_port()
        self.log = tempfile.NamedTemporaryFile(prefix=f"bench-{kind.name}-", suffix=".log", delete=False)
        self.directory = tempfile.mkdtemp(prefix=f"bench-{kind.name}-")
        words = ["taskset", "-c", cores] if cores else []
        words += kind.command + kind.arguments(self.port, self.directory, settings or {})
        self.words = words
        self.process = subprocess.Popen(
            words,
            cwd=ROOT,
            stdin=subprocess.DEVNULL,
            stdout=self.log,
            stderr=subprocess.STDOUT,
            env=os.environ | {"TORC_REHEARSAL": "yes" if rehearses else "no"} | (environment or {}),
            start_new_session=True,  # Ctrl-C is for the script, which then stops its servers
            preexec_fn=die_with_parent,
        )
        try:
            if on_start:
                on_start(self)
            self._await_start(start_timeout_s)
        except BaseException:
            self.stop()
            raise

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.stop()

    def _await_start(self, timeout_s):
        deadline = time.monotonic() + timeout_s
        while time.monotonic() < deadline:
            if self.process.poll() is not None:
                break
            try:
                if self.kind.memcached:
                    socket.create_connection(("127.0.0.1", self.port), 1).close()
                else:
                    with Connection(self.port, 5) as connection:
                        connection.call("PING")
                return
            except ServerError as error:
                if not str(error).startswith("LOADING"):
                    return
            except OSError:
                pass
            time.sleep(0.01)
        text = Path(self.log.name).read_text(errors="replace")
        raise SystemExit(f"{self.name} did not start: {shlex.join(self.words)}\n{text[-2000:]}")

    def await_warm(self):
        while self.kind.is_torc and self.info().get("warm") == "0":
            time.sleep(0.5)

    def stop(self):
        """SIGTERM, and SIGKILL when that is not enough; to this process alone."""
        if self.process.poll() is None:
            self.process.terminate()
            try:
                self.process.wait(10)
            except subprocess.TimeoutExpired:
                self.process.kill()
                self.process.wait()
        self.log.close()
        Path(self.log.name).unlink(missing_ok=True)
        shutil.rmtree(self.directory, ignore_errors=True)

    @contextmanager
    def frozen(self):
        """Keeps the process off the cores meanwhile. An idle server still wakes for its timers."""
        self.process.send_signal(signal.SIGSTOP)
        try:
            yield
        finally:
            self.process.send_signal(signal.SIGCONT)

    def cpu_s(self):
        """CPU time used until now by all its threads, user and system."""
        return cpu_s(self.process.pid)

    def fill(self, keys, value_bytes, ttl_s=None):
        """Sets `key:000000000000` and so on."""
        fill_keys(self.port, keys, value_bytes, ttl_s, self.kind.memcached)

    def rss_bytes(self):
        for line in Path(f"/proc/{self.process.pid}/status").read_text().splitlines():
            if line.startswith("VmRSS:"):
                return int(line.split()[1]) * 1024
        raise RuntimeError(f"{self.name} is gone")

    def call(self, *words):
        """A command on a connection of its own, and its reply."""
        with Connection(self.port) as connection:
            return connection.call(*words)

    def info(self, *sections):
        """INFO as a dictionary."""
        lines = self.call("INFO", *sections).splitlines()
        return dict(line.split(":", 1) for line in lines if ":" in line)
