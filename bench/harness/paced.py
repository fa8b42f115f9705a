"""A client that sends prepared requests at an even pace, whatever the server does, and times each from when it was due.

It never sleeps, so it needs a core of its own. Unlike a JVM it has no first minutes itself.
"""

import collections
import gc
import select
import socket
import ssl
import time
from contextlib import contextmanager

from .gaps import Gaps
from .resp import ServerError, command

PATIENCE_S = 60
WAIT = command("WAIT", 2, 0)  # may follow a request of `play`, which then ends with WAIT's reply


def _fail(error):
    raise ServerError(error)


def reply_end(data, at, on_error=_fail):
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
            on_error(data[at + 1 : end].decode("utf-8", "replace"))
        at = end + 2
    return at if at <= len(data) else -1


class _Link:
    def __init__(self, port, tls, login, on_error):
        self.on_error = on_error
        self.socket = socket.create_connection(("127.0.0.1", port))
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if tls:
            self.socket = tls.wrap_socket(self.socket, server_hostname="localhost")
        if login:
            self.socket.sendall(command("AUTH", *login))
            reply_end(self.socket.recv(1 << 10), 0)
        if tls:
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
        while at < len(data) and (end := reply_end(data, at, self.on_error)) > 0:
            answered.append(self.waiting.popleft())
            at = end
        self.rest = data[at:]
        return answered


class Client:
    """Connections that stay open between rounds. `login` is a user name and a password."""

    def __init__(self, port, connections, tls=None, login=None, on_error=_fail):
        self.links = [_Link(port, tls, login, on_error) for _ in range(connections)]
        self.by_descriptor = {link.socket.fileno(): link for link in self.links}
        self.sockets = select.epoll()
        for descriptor in self.by_descriptor:
            self.sockets.register(descriptor, select.EPOLLIN)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.sockets.close()
        for link in self.links:
            link.socket.close()

    def play(self, requests, per_second, spin=True):
        """When each request was due and when it was answered; and the gaps of the client's core.

        Without `spin` the client leaves its core to others, and is less exact.
        """
        times = [None] * len(requests)
        sent = answered = 0
        clock = time.perf_counter
        with _without_collections():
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
                    link = self.links[sent % len(self.links)]
                    link.waiting.extend([None, sent] if requests[sent].endswith(WAIT) else [sent])
                    link.socket.sendall(requests[sent])
                    sent += 1
                for descriptor, _ in self.sockets.poll(0 if spin or due else 0.001, len(self.links)):
                    for number in self.by_descriptor[descriptor].receive():
                        if number is not None:
                            times[number] = start + number / per_second, clock()
                            answered += 1
        return times, gaps.found

    def saturate(self, batches, depth):
        """Keeps one pipeline of `depth` requests in flight on each connection. Returns each one's start and end."""
        left, starts, times = iter(batches), {}, []

        def send(link):
            if batch := next(left, None):
                starts[link] = time.perf_counter()
                link.waiting.extend(range(depth))
                link.socket.sendall(batch)

        with _without_collections():
            for link in self.links:
                send(link)
            while len(times) < len(batches):
                if not (events := self.sockets.poll(PATIENCE_S, len(self.links))):
                    raise ServerError(f"no reply after {PATIENCE_S} s")
                for descriptor, _ in events:
                    link = self.by_descriptor[descriptor]
                    if link.receive() and not link.waiting:
                        times.append((starts[link], time.perf_counter()))
                        send(link)
        return times


@contextmanager
def _without_collections():
    gc.disable()
    try:
        yield
    finally:
        gc.enable()


def play(port, requests, per_second, connections, spin=True, tls=None):
    """Runs `Client.play` on new connections."""
    with Client(port, connections, tls) as client:
        return client.play(requests, per_second, spin)
