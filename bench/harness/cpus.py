"""The CPUs that a benchmark may use, and how a server and its load generators share them.

A CPU is what taskset counts. A core is a tuple of CPUs: several with hyper-threads, otherwise one.
"""

from dataclasses import dataclass
from itertools import chain, zip_longest
from pathlib import Path

# redis-benchmark needs about as much time for a request as a fast server.
GENERATORS_A_LOOP = 2
CONNECTIONS_A_LOOP = 16
CONNECTIONS_MIN = 48


@dataclass(frozen=True)
class Split:
    """The CPUs of a server with one event loop on each, and those of its load generators, one process on each."""

    server: tuple[int, ...]
    generators: tuple[int, ...]
    uses_hyper_threads: bool

    @property
    def loops(self):
        return len(self.server)

    @property
    def is_shared(self):
        return not set(self.server).isdisjoint(self.generators)

    @property
    def connections_each(self):
        """The number of connections of each generator."""
        return -(-max(CONNECTIONS_MIN, CONNECTIONS_A_LOOP * self.loops) // len(self.generators))

    def describe(self):
        """Returns two table cells: the server's CPUs and the load generators' CPUs."""
        if self.is_shared:
            return str(self.loops), "shared"
        return f"{self.loops}{' hyper-threads' if self.uses_hyper_threads else ''}", str(len(self.generators))


def listed(cpus):
    """CPUs as a list for taskset."""
    return ",".join(map(str, cpus))


def usable_cores(root=Path("/")):
    """The cores that this process may keep busy, socket by socket. `root` is the folder of proc and sys.

    Under a control group's quota these are only as many CPUs as it pays for, so that nothing is throttled.
    """
    status = (root / "proc/self/status").read_text().splitlines()
    allowed = _numbers(next(line for line in status if line.startswith("Cpus_allowed_list:")).split()[1])
    by_place = {}
    for cpu in allowed:
        topology = root / f"sys/devices/system/cpu/cpu{cpu}/topology"
        socket = int(_text(topology / "physical_package_id") or 0)
        first_sibling = min(_numbers(_text(topology / "thread_siblings_list") or str(cpu)))
        by_place.setdefault((socket, first_sibling), []).append(cpu)
    cores = [by_place[place] for place in sorted(by_place)]
    paid = _spread(cores)[: max(1, int(min([len(allowed), *_quotas(root)])))]
    return [kept for core in cores if (kept := tuple(cpu for cpu in core if cpu in paid))]


def splits(cores):
    """A split for 1, 2, 4 … loops, for half of the cores, and for all CPUs."""
    size = sum(map(len, cores))
    counts = {2**power for power in range(size.bit_length())} | {max(1, len(cores) // 2), size}
    return [split(cores, loops) for loops in sorted(counts)]


def split(cores, loops):
    """Gives the server whole cores from the first socket on, and the generators others from the last socket back.

    Up to half of the cores, each loop has a core to itself. Beyond that the server uses hyper-threads too. If it leaves
    no core free, the generators run on its CPUs.
    """
    if 2 * loops <= len(cores):
        server = [core[0] for core in cores[:loops]]
    else:
        server = list(chain(*cores))[:loops]
    free = [core for core in cores if set(core).isdisjoint(server)]
    generators = _spread(free[::-1])[: GENERATORS_A_LOOP * loops] or server
    return Split(tuple(server), tuple(generators), uses_hyper_threads=len(cores) - len(free) < loops)


def _spread(cores):
    """All CPUs of the cores: first one of each core, then their hyper-threads."""
    return [cpu for cpu in chain(*zip_longest(*cores)) if cpu is not None]


def _quotas(root):
    """The CPUs' worth of time that the process's control groups and their parents allow, in version 1 or 2."""
    for line in _text(root / "proc/self/cgroup").splitlines():
        _, controllers, path = line.split(":", 2)
        if controllers and "cpu" not in controllers.split(","):
            continue
        top, group = root / "sys/fs/cgroup" / ("cpu" if controllers else ""), Path(path.lstrip("/"))
        for folder in (top / each for each in (group, *group.parents)):
            files = ("cpu.cfs_quota_us", "cpu.cfs_period_us") if controllers else ("cpu.max",)
            words = " ".join(_text(folder / file) for file in files).split()
            if words and words[0].isdigit():
                yield int(words[0]) / int(words[1])


def _numbers(text):
    """The numbers of a list such as 0-3,8."""
    ranges = (part.split("-") for part in text.split(","))
    return [number for ends in ranges for number in range(int(ends[0]), int(ends[-1]) + 1)]


def _text(file):
    return file.read_text().strip() if file.is_file() else ""
