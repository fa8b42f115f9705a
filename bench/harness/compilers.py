"""CPU time of a server, and the share of the JVM's compilers. Code is warm if that share is next to none."""

import time
from contextlib import suppress
from pathlib import Path
from statistics import median_low

WARM_SHARE = 0.02
LOOK_S = 0.05
PAUSE_S_MAX = 3


class Stopwatch:
    """Counts the CPU time of all threads of a server, or of its `pids`, from now on, in the scheduler's nanoseconds."""

    def __init__(self, server):
        self.tasks = [Path(f"/proc/{pid}/task") for pid in getattr(server, "pids", None) or [server.process.pid]]
        self.before = self._times_ns()

    def _times_ns(self):
        times = {}
        for thread in [thread for task in self.tasks for thread in task.iterdir()]:
            with suppress(OSError):  # the thread has ended
                compiles = (thread / "comm").read_text().startswith(("C1 ", "C2 "))
                times[thread.name, compiles] = int((thread / "schedstat").read_text().split()[0])
        return times

    def read(self):
        """The microseconds so far, and the compilers' share of them."""
        used = {thread: ns - self.before.get(thread, 0) for thread, ns in self._times_ns().items()}
        total = sum(used.values())
        return total / 1e3, sum(ns for (_, compiles), ns in used.items() if compiles) / max(total, 1)


def await_compilers(server):
    """Leaves the server's core to its compilers until they are idle. Under load they get only a tenth of it."""
    for _ in range(round(PAUSE_S_MAX / LOOK_S)):
        watch = Stopwatch(server)
        time.sleep(LOOK_S)
        micros, compiling = watch.read()
        if micros * compiling < WARM_SHARE * LOOK_S * 1e6:
            return


def warm_up(server, one_round, seconds):
    """Repeats a round until the server's compilers are idle during it, or the time is over. Redis plays one round."""
    deadline = time.monotonic() + seconds
    while time.monotonic() < deadline:
        watch = Stopwatch(server)
        one_round()
        if watch.read()[1] < WARM_SHARE:
            return
        await_compilers(server)


def warm_median(figures):
    """The median of those (µs, share) with idle compilers. If there is none, the figure with the least share."""
    warm = [figure for figure in figures if figure[1] < WARM_SHARE]
    return median_low(warm) if warm else min(figures, key=lambda figure: figure[1])


def warmth(shares):
    """A sentence about the compilers' shares of the figures in a table."""
    most = max(shares)
    verdict = "The code is warm" if most < WARM_SHARE else "The code is not quite warm, so try a longer --warm-up"
    return f"{verdict}: JIT compilation accounts for at most {100 * most:.1f}% of any CPU time in the table."
