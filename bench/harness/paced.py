"""A client that sends prepared requests at an even pace, whatever the server does, and times each from when it was due.

It never sleeps, so it needs a core of its own. Unlike a JVM it has no first minutes itself.
"""

import collections
import gc
import select
import socket
import ssl
import time

from .gaps import Gaps
from .resp import ServerError

PATIENCE_S = 60


def reply_end(data, at):
    """Where the RESP2 reply that begins at a place ends; -1 if it is incomplete."""
    left = 1
    while left:
        end = data.find(b"\r\n", at)
        if end < 0:
            return -1
        kind = data[at]
        left -= 1
        if kind == 36:  # $
            length = int(data[at + 1 : end])
            end += length + 2 if length >= 0 else 0
        elif kind == 42:  # *
            left += max(0, int(data[at + 1 : end]))
        elif kind == 45:  # -
            raise ServerError(data[at + 1 : end].decode("utf-8", "replace"))
        at = end + 2
    return at if at <= len(data) else -1


class _Link:
    def __init__(self, port, tls):
        self.socket = socket.create_connection(("127.0.0.1", port))
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if tls:
            self.socket = tls.wrap_socket(self.socket, server_hostname="localhost")
            self.socket.setblocking(False)
        self.waiting = collections.deque()
        self.rest = b""

    def receive(self):
        """The numbers of the requests whose replies have come."""
        try:
            more = self.socket.recv(1 << 16)
        except ssl.SSLWantReadError:  # a session ticket, or half a record
            return []
        if not more:
            raise ConnectionError("the server closed a connection")
        data, at, answered = self.rest + more, 0, []
        while at < len(data) and (end := reply_end(data, at)) > 0:
            answered.append(self.waiting.popleft())
            at = end
        self.rest = data[at:]
        return answered


def play(port, requests, per_second, connections, spin=True, tls=None):
    """When each request was due and when it was answered; and the gaps of the client's core.

    Without `spin` the client leaves its core to others, and is less exact.
    """
    links = [_Link(port, tls) for _ in range(connections)]
    by_descriptor = {link.socket.fileno(): link for link in links}
    times = [None] * len(requests)
    sent = answered = 0
    clock = time.perf_counter
    gc.disable()
    try:
        with select.epoll() as sockets:
            for descriptor in by_descriptor:
                sockets.register(descriptor, select.EPOLLIN)
            gaps = Gaps(time.CLOCK_THREAD_CPUTIME_ID)
            start = clock()
            deadline = start + len(requests) / per_second + PATIENCE_S
            while answered < len(requests):
                gaps.look()
                now = gaps.wall
                if now > deadline:
                    raise ServerError(f"{sent - answered} requests have no reply after {PATIENCE_S} s")
                due = sent < len(requests) and now >= start + sent / per_second
                if due:
                    link = links[sent % connections]
                    link.waiting.append(sent)
                    link.socket.sendall(requests[sent])
                    sent += 1
                for descriptor, _ in sockets.poll(0 if spin or due else 0.001, connections):
                    for number in by_descriptor[descriptor].receive():
                        times[number] = start + number / per_second, clock()
                        answered += 1
    finally:
        gc.enable()
        for link in links:
            link.socket.close()
    return times, gaps.found
