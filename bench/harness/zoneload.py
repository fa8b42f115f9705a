"""The paced applications of `bench/zones`, which check every read.

An application is a generator. It yields a pipeline of commands, and receives their replies.
"""

from __future__ import annotations

import itertools
import math
import random
import select
import socket
import time
from collections import Counter, deque
from collections.abc import Callable, Generator
from dataclasses import dataclass, field

from .paced import PATIENCE_S, reply_end
from .production import DEPTH, ZIPF
from .resp import ServerError, command

BATCH = 100
Program = Generator[list[tuple], list[bytes], None]
clock = time.perf_counter


class Applications:
    """Each value begins with the number of its write.

    A read is stale if its value was acknowledged before another write began, and that one before the read began.
    A miss is stale if the key later turns out to have a value that was acknowledged before the read began.
    """

    def __init__(self, keys: int) -> None:
        self.dice = random.Random(1)
        self.weights = list(itertools.accumulate((rank + 1) ** -ZIPF for rank in range(keys)))
        self.acknowledged_at = [0.0]
        self.overwritten_at: Counter[bytes] = Counter()
        self.missed_at: dict[bytes, float] = {}
        self.count = self.stale = 0

    def keys(self, count: int) -> list[bytes]:
        return [key(rank) for rank in self.dice.choices(range(len(self.weights)), cum_weights=self.weights, k=count)]

    def write(self, name: bytes, number: int = 0) -> tuple:
        return b"SETEX", name, b"3600", (b"%d " % number).ljust(self.dice.randint(200, 1800), b"x")

    def production(self, depth: int = 1, writes: float = 0.1, names: list[bytes] | None = None) -> Program:
        requests, began = [], clock()
        for name in names or self.keys(depth):
            if self.dice.random() < writes:
                requests.append(self.write(name, len(self.acknowledged_at)))
                self.acknowledged_at.append(math.inf)
            else:
                requests.append((b"GET", name))
        limits = [self.overwritten_at[request[1]] for request in requests]
        replies = yield requests
        for request, reply, limit in zip(requests, replies, limits, strict=True):
            if request[0] != b"GET":
                self.acknowledged_at[int(request[3].split()[0])] = clock()
                self.overwritten_at[request[1]] = max(began, self.overwritten_at[request[1]])
            elif reply != b"$-1\r\n":
                self.stale += self.acknowledged_at[int(reply.split()[1])] < limit
            elif limit:
                self.missed_at[request[1]] = began

    def check_misses(self, get: Callable[[bytes], str | None]) -> None:
        """Rereads the keys that were missed after a write. Those that were evicted cannot have come back."""
        while self.missed_at:
            name, began = self.missed_at.popitem()
            if value := get(name):
                self.stale += self.acknowledged_at[int(value.split()[0])] < began

    def pipelines(self) -> Program:
        return self.production(DEPTH)

    def job_queue(self) -> Program:
        yield [(b"LPUSH", b"queue", *self.keys(1))]
        yield [(b"RPOP", b"queue")]

    def hot_counter(self) -> Program:
        (reply,) = yield [(b"INCR", b"counter")]
        least = self.count = max(self.count, int(reply[1:]))
        (reply,) = yield [(b"GET", b"counter")]
        self.stale += reply == b"$-1\r\n" or int(reply.split()[1]) < least

    def renewed_sessions(self) -> Program:
        names = self.keys(1)
        yield from self.production(writes=0, names=names)
        yield [(b"EXPIRE", *names, b"3600")]

    def bulk_load(self) -> Program:
        yield [self.write(b"bulk:%d" % number) for number in range(BATCH)]


def key(rank: int) -> bytes:
    return b"key:%012d" % rank


@dataclass
class Tally:
    """Latencies are per pipeline, which counts as a write if it contains one."""

    read_s: list[float] = field(default_factory=list)
    write_s: list[float] = field(default_factory=list)
    requests: int = 0
    reads: int = 0
    remote_reads: int = 0  # by clients outside the primary's zone
    separate_reads: int = 0  # those of them that the client itself sent to a replica
    seconds: float = 0


class Client:
    """A blocking client, as in a connection pool."""

    def __init__(self, reader: socket.socket, writer: socket.socket, is_remote: bool) -> None:
        self.reader, self.writer, self.is_remote = reader, writer, is_remote
        self.rest = b""

    def start(self, program: Program, tally: Tally) -> None:
        self.program, self.tally = program, tally
        self._send(next(program))

    def _send(self, requests: list[tuple]) -> None:
        reads = sum(request[0] == b"GET" for request in requests)
        self.expected, self.replies, tally = len(requests), [], self.tally
        self.link, self.times = (self.reader, tally.read_s) if reads == len(requests) else (self.writer, tally.write_s)
        tally.requests += len(requests)
        tally.reads += reads
        if self.is_remote:
            tally.remote_reads += reads
            tally.separate_reads += reads * (self.link is not self.writer)
        data = b"".join(command(*words) for words in requests)
        self.sent_at = clock()
        self.link.sendall(data)

    def receive(self) -> bool:
        """Returns whether the program has ended."""
        if not (more := self.link.recv(1 << 16)):
            raise ConnectionError("the server closed a connection")
        data, at = self.rest + more, 0
        while at < len(data) and (end := reply_end(data, at)) > 0:
            self.replies.append(data[at:end])
            at = end
        self.rest = data[at:]
        if len(self.replies) == self.expected:
            self.times.append(clock() - self.sent_at)
            try:
                self._send(self.program.send(self.replies))
            except StopIteration:
                return True
        return False


def play(zones: list[list[Client]], application: Callable[[], Program], per_second: int, seconds: float) -> Tally:
    """Starts programs at an even pace, in each zone in turn. The pace drops while a zone has no idle client."""
    pools = [deque(clients) for clients in zones]
    owners = {link.fileno(): (c, pool) for pool in pools for c in pool for link in (c.reader, c.writer)}
    tally, start, total = Tally(), clock(), math.ceil(per_second * seconds)
    started = ended = 0
    with select.epoll() as sockets:
        for descriptor in owners:
            sockets.register(descriptor, select.EPOLLIN)
        while ended < total:
            if clock() > start + seconds + PATIENCE_S:
                raise ServerError(f"only {ended:,} of {total:,} programs have ended")
            pool = pools[started % len(pools)]
            wait_s = start + started / per_second - clock() if pool and started < total else 1
            if wait_s <= 0:
                pool.popleft().start(application(), tally)
                started += 1
            else:
                select.select([sockets], [], [], wait_s)  # epoll's own timeout counts whole milliseconds
            for descriptor, _ in sockets.poll(0, len(owners)):
                client, pool = owners[descriptor]
                if client.receive():
                    pool.append(client)
                    ended += 1
    tally.seconds = clock() - start
    return tally
