"""Four applications on redis-py, which check every value that they read. Their database is in this process.

A write that got no reply is in doubt: it may take effect at any later time, as when a frozen machine resumes.
"""

from __future__ import annotations

import itertools
import json
import logging
import random
import threading
import time
from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial

import redis
from redis.backoff import NoBackoff
from redis.retry import Retry

from ..report import say
from .deployment import HOSTS, Deployment
from .ledger import Ledger

LOG = logging.getLogger(__name__)
TIMEOUT_S = 1
RETURN_HOME_S = 45
STALE_S = 3  # the shield's window, and one load
DRAIN_S = 30
ROWS = 1_000_000
SESSIONS_EACH = 200
WORDS = "red green blue small large steel wood glass lamp chair table shelf new used sale".split()


def value_of(key: str, version: int) -> str:
    """Returns about 1 KB of JSON that depends on nothing else."""
    dice = random.Random(f"{key} {version}")
    offers = [
        {"title": " ".join(dice.choices(WORDS, k=4)), "price": dice.randrange(10_000), "currency": "EUR"}
        for _ in range(dice.randint(3, 24))
    ]
    return f"{version} {json.dumps({'key': key, 'offers': offers})}"


class Client:
    """Uses its home machine, and the next one for a while after an error."""

    def __init__(self, deployment: Deployment, home: int, timeout_s: float = TIMEOUT_S) -> None:
        options = {"ssl": True, "ssl_ca_certs": str(deployment.certificate), "password": deployment.password}
        options |= {"socket_timeout": timeout_s, "retry": Retry(NoBackoff(), 0), "decode_responses": True}
        self.machines = [redis.Redis(host, **options) for host in HOSTS]
        self.home = self.at = home % len(HOSTS)
        self.moved = 0.0

    def __enter__(self) -> redis.Redis:
        if time.monotonic() - self.moved > RETURN_HOME_S:
            self.at = self.home
        return self.machines[self.at]

    def __exit__(self, _kind, error, _trace) -> None:
        if isinstance(error, redis.RedisError):
            LOG.info("%s: %s: %s", HOSTS[self.at], type(error).__name__, error)
            self.at, self.moved = (self.at + 1) % len(HOSTS), time.monotonic()


class Application:
    def __init__(self, ledger: Ledger) -> None:
        self.ledger = ledger

    def version_in(self, key: str, value: str) -> int:
        """Checks every byte of a value."""
        self.ledger.count("values checked")
        version = int(value.partition(" ")[0])
        if value != value_of(key, version):
            self.ledger.violation(f"{key} has a value that nobody wrote: {value[:80]!r}")
        return version


class CacheAside(Application):
    def __init__(self, ledger: Ledger) -> None:
        super().__init__(ledger)
        self.weights = list(itertools.accumulate((rank + 1) ** -0.9 for rank in range(ROWS)))
        self.versions: dict[str, int] = {}
        self.invalidations: dict[tuple[str, int], float] = {}  # when they were acknowledged
        self.in_doubt: set[tuple[str, int]] = set()
        self.changed: str | None = None

    def _key(self) -> str:
        return f"row:{random.choices(range(ROWS), cum_weights=self.weights)[0]}"

    def read(self, client: Client) -> None:
        key, began = self._key(), time.monotonic()
        with client as cache:
            value = cache.get(key)
            if value is None:
                self.ledger.count("database loads")
                version = self.versions.get(key, 0)
                try:
                    cache.set(key, value_of(key, version), ex=3600)
                except redis.RedisError:
                    self.in_doubt.add((key, version))
                    raise
                return
        read = key, self.version_in(key, value)
        acknowledged = self.invalidations.get(read, began)
        if began - acknowledged <= STALE_S:
            return
        if read in self.in_doubt:
            self.ledger.count("stale reads after a SET that had timed out")
        else:
            self.ledger.missed_write(f"{key} is stale despite its DEL", acknowledged)

    def change(self, client: Client) -> None:
        """Changes a row, unless the last one still has to be invalidated."""
        if self.changed is None:
            self.changed = self._key()
            self.versions[self.changed] = self.versions.get(self.changed, 0) + 1
        with client as cache:
            cache.delete(self.changed)
        self.invalidations[self.changed, self.versions[self.changed] - 1] = time.monotonic()
        self.changed = None


class Sessions(Application):
    """Each request updates a session, and the next one reads it on another machine."""

    def __init__(self, ledger: Ledger) -> None:
        super().__init__(ledger)
        self.known: dict[int, tuple[str, int]] = {}

    def request(self, writer: Client, reader: Client) -> None:
        user = random.randrange(SESSIONS_EACH)
        # A session whose write is in doubt is abandoned.
        key, version = self.known.pop(user, (f"session:{random.getrandbits(64)}", 0))
        with writer as cache:
            cache.pipeline().hset(key, "data", value_of(key, version)).expire(key, 600).execute()
        acknowledged = time.monotonic()
        self.known[user] = key, version + 1
        with reader as cache:
            value = cache.hget(key, "data")
            # A transaction runs at the primary, which tells a stale miss from an eviction.
            is_gone = value is None and cache.pipeline().exists(key).execute() == [0]
        if is_gone:
            self.ledger.count("sessions that were evicted or lost")
        elif value is None or self.version_in(key, value) != version:
            self.ledger.missed_write(f"{key} lacks its update", acknowledged)


class Queue(Application):
    """Every acknowledged job runs at least once, and a worker finds the payload of each job that it takes."""

    def __init__(self, ledger: Ledger) -> None:
        super().__init__(ledger)
        self.numbers = itertools.count()
        self.enqueued: dict[str, float] = {}  # when they were acknowledged
        self.done: set[str] = set()

    def enqueue(self, client: Client) -> None:
        key = f"job:{next(self.numbers)}"
        with client as cache:
            # A hash without a TTL is state, whereas a string could be evicted.
            cache.pipeline().hset(key, "payload", value_of(key, 0)).lpush("jobs", key).execute()
        self.enqueued[key] = time.monotonic()

    def work(self, client: Client) -> None:
        taken = f"jobs:{client.home}"
        with client as cache:
            key = cache.lindex(taken, 0) or cache.blmove("jobs", taken, TIMEOUT_S / 2, "RIGHT", "LEFT")
            if key is None:
                return
            seen = time.monotonic()
            value = cache.hget(key, "payload")
            if key in self.done:
                self.ledger.count("jobs that were delivered again")
            elif value is None:
                self.ledger.missed_write(f"{key} has no payload", self.enqueued.get(key, seen))
            else:
                self.version_in(key, value)
            self.done.add(key)
            cache.pipeline().lrem(taken, 0, key).delete(key).execute()

    def drain(self) -> None:
        deadline = time.monotonic() + DRAIN_S
        while (left := self.enqueued.keys() - self.done.copy()) and time.monotonic() < deadline:
            time.sleep(0.5)
        for key in left:
            self.ledger.missed_write(f"{key} never ran", self.enqueued[key])


class Messages(Application):
    """While a subscriber stays connected, it gets each acknowledged message once and in order."""

    def __init__(self, ledger: Ledger) -> None:
        super().__init__(ledger)
        self.published: dict[str, list[tuple[float, float] | None]] = defaultdict(list)

    def publish(self, client: Client) -> None:
        channel, sent = f"news:{client.home}", time.monotonic()
        history = self.published[channel]
        history.append(None)
        with client as cache:
            cache.publish(channel, value_of(channel, len(history) - 1))
        history[-1] = sent, time.monotonic()

    def subscribe(self, client: Client, stopped: threading.Event) -> None:
        last: dict[str, int] = {}
        with client as cache, cache.pubsub() as subscription:
            subscription.psubscribe("news:*")
            while not stopped.is_set():
                message = subscription.get_message(timeout=TIMEOUT_S)
                if message and message["type"] == "pmessage":
                    self._check(message["channel"], message["data"], last)
                elif message:
                    last.clear()  # a confirmation, possibly after redis-py has reconnected

    def _check(self, channel: str, data: str, last: dict[str, int]) -> None:
        number, history = self.version_in(channel, data), self.published[channel]
        if channel not in last and history[number] is None and number < len(history) - 1:
            return  # in doubt, so it may predate the subscription
        previous = last.get(channel, number - 1)
        if number <= previous and history[number]:
            self.ledger.violation(f"message {number} of {channel} came after {previous}")
        for times in filter(None, history[previous + 1 : number]):
            self.ledger.missed_message(f"a subscriber missed a message of {channel}", *times)
        last[channel] = max(number, previous)


class Applications:
    def __init__(self, deployment: Deployment, ledger: Ledger, rate: int) -> None:
        self.client, self.ledger, self.rate = partial(Client, deployment), ledger, rate
        # Prepared now, because the second fill shares the interpreter with the applications.
        self.pages = enumerate(itertools.cycle([value_of(f"page:{number}", 0) for number in range(10_000)]))

    def fill(self, megabytes: int) -> None:
        """Writes pages until a tenth of the cache has been evicted."""
        say("filling the cache")
        with self.client(0, timeout_s=60) as cache:
            stored = cache.dbsize()
            for _ in range(100 * megabytes):
                batch = cache.pipeline(transaction=False)
                for number, page in itertools.islice(self.pages, 100):
                    batch.set(f"page:{number}", page, ex=86_400)
                batch.execute()
                time.sleep(0.02)  # writes that outrun the compressor would evict before the cache is full
                stored += 100
                if stored - cache.dbsize() > 100 * megabytes:
                    return
        raise SystemExit("the cache does not fill up")

    def _attempt(self, operation: Callable[[], None]) -> bool:
        try:
            operation()
            return True
        except redis.ResponseError as error:
            self.ledger.count(f"errors: {type(error).__name__} {str(error).split()[0]}")
        except redis.RedisError as error:
            self.ledger.count(f"errors: {type(error).__name__}")
        except Exception as error:  # a reply that the application cannot even parse
            self.ledger.violation(repr(error))
        return False

    def _pace(self, workload: str, rate: float, operation: Callable[[], None], stopped: threading.Event) -> None:
        """An operation fails unless it is done within the timeout of when it was due. It is tried on two machines."""
        for due in itertools.count(time.monotonic(), 1 / rate):
            if stopped.wait(max(0, due - time.monotonic())):
                return
            succeeded = any(time.monotonic() - due < TIMEOUT_S and self._attempt(operation) for _ in range(2))
            self.ledger.operation(workload, due, succeeded and time.monotonic() - due < TIMEOUT_S)

    def _repeat(self, operation: Callable[[], None], stopped: threading.Event) -> None:
        while not stopped.is_set():
            if not self._attempt(operation):
                stopped.wait(0.1)

    @contextmanager
    def running(self) -> Iterator[None]:
        rows, queue, messages = CacheAside(self.ledger), Queue(self.ledger), Messages(self.ledger)
        produced, consumed, each = threading.Event(), threading.Event(), self.rate / len(HOSTS)
        paced = [("invalidations", self.rate / 50, partial(rows.change, self.client(0)))]
        repeated = []
        for home in range(len(HOSTS)):
            client = partial(self.client, home)
            paced += [("cache-aside reads", each / 4, partial(rows.read, client())) for _ in range(4)]
            paced += [
                ("sessions", each / 10, partial(Sessions(self.ledger).request, client(), self.client(home + 1))),
                ("enqueued jobs", each / 40, partial(queue.enqueue, client())),
                ("published messages", each / 40, partial(messages.publish, client())),
            ]
            repeated += [partial(queue.work, client()), partial(messages.subscribe, client(), consumed)]
        with _threads([partial(self._repeat, operation) for operation in repeated], consumed):
            with _threads([partial(self._pace, *load) for load in paced], produced):
                yield
            queue.drain()


@contextmanager
def _threads(tasks: list[Callable[[threading.Event], None]], stopped: threading.Event) -> Iterator[None]:
    threads = [threading.Thread(target=task, args=[stopped], daemon=True) for task in tasks]
    for thread in threads:
        thread.start()
    try:
        yield
    finally:
        stopped.set()
        for thread in threads:
            thread.join()
