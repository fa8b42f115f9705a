"""The moments in which a core was taken away, mostly by a virtual machine's host. A request that meets one waits, whatever
the server does.

Run as a program, this module is the spinner of `awake`.
"""

import bisect
import itertools
import json
import os
import select
import subprocess
import sys
import time
from contextlib import contextmanager, suppress
from pathlib import Path

GAP_S = 0.0002


class Gaps:
    """Finds times in which none of some clocks of CPU time went on."""

    def __init__(self, *clocks):
        self.clocks = clocks
        self.found = []
        self.wall, self.used = self._read()

    def _read(self):
        used = sum(map(time.clock_gettime, self.clocks))
        return time.perf_counter(), used

    def look(self):
        """Notes a gap if at least half of the time since the last look went elsewhere."""
        wall, used = self._read()
        passed = wall - self.wall
        if passed > GAP_S and passed - (used - self.used) > max(GAP_S, passed / 2):
            self.found.append((self.wall, wall))
        self.wall, self.used = wall, used


@contextmanager
def awake(core, *pids):
    """Keeps a core from sleeping, by a process that gives way to all others. Yields a list, which at the end has the gaps
    in which neither that process nor those named ran.

    A virtual core that sleeps between two requests must wait for its host each time, often for milliseconds.
    """
    found = []
    command = [sys.executable, "-I", __file__, str(core), *map(str, pids)]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as spinner:
        spinner.stdout.readline()
        yield found
        found += map(tuple, json.loads(spinner.communicate()[0]))


def apart_from(gaps, requests):
    """Of requests, each a start and an end, those that did not start in a gap, or in as long a time after it.

    Their ends do not count. Otherwise a server's own long stall would go with any gap that falls into it.
    """
    gaps = sorted(gaps)
    starts = [start for start, _ in gaps]
    ends = list(itertools.accumulate((2 * end - start for start, end in gaps), max))

    def is_clear(start):
        begun = bisect.bisect(starts, start + GAP_S)
        return begun == 0 or ends[begun - 1] < start

    return [request for request in requests if is_clear(request[0])]


def _spin(core, *pids):
    """Spins until the standard input is closed."""
    os.sched_setaffinity(0, {core})
    os.sched_setscheduler(0, os.SCHED_IDLE, os.sched_param(0))
    # Linux may first share a core among sessions. Within the server's session, a spinner upsets the order of its threads.
    os.setsid()
    with suppress(OSError):
        Path("/proc/self/autogroup").write_text("19")
    print(flush=True)
    gaps = Gaps(time.CLOCK_THREAD_CPUTIME_ID, *(~pid << 3 | 2 for pid in pids))  # Linux's clocks of whole processes
    while not select.select([sys.stdin], [], [], 0)[0]:
        for _ in range(1000):
            gaps.look()
    print(json.dumps(gaps.found))


if __name__ == "__main__":
    _spin(*map(int, sys.argv[1:]))
