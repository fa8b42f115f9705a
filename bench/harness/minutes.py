"""The load and the measurements of bench/first-minutes. Its requests owe nothing to what Torc rehearses."""

import hashlib
import os
import random
import statistics
import time
from dataclasses import dataclass
from functools import cached_property, partial

from . import client, paced
from .figures import LESS, Figures
from .gaps import apart_from, awake
from .host import Host
from .report import percentile, say, table
from .resp import command
from .server import Kind, Server

RATE = 10_000
CONNECTIONS = 16
PHASE_S = 3
IDLE_S = 30
FULL_LOAD_S = (1, 5, 10, 15)
KEYS = 100_000
PHASES = ["GET, SET", "TTLs", "hashes", "sorted sets", "lists", "scripts, streams", "eviction", "snapshot", "then", "last"]
STATES = {
    "started": "just started",
    "idle": f"after {IDLE_S} s without a client",
    "warm": "after its JIT warm-up",
    "promoted": "a promoted replica that had replicated this load",
    "served": "after it had served this load once",
}

WINDOW = """
local hits = redis.call('INCR', KEYS[1])
if hits == 1 then redis.call('PEXPIRE', KEYS[1], ARGV[1]) end
if hits > tonumber(ARGV[2]) then return {0, redis.call('PTTL', KEYS[1])} end
return {1, tonumber(ARGV[2]) - hits}
"""
CART = """
local cart = redis.call('GET', KEYS[1])
cart = cart and cjson.decode(cart) or {items = {}, total = 0}
if #cart.items >= 8 then cart.items = {} end
table.insert(cart.items, {sku = string.upper(ARGV[1]), price = ARGV[2] / 100})
cart.total = 0
for _, item in ipairs(cart.items) do cart.total = cart.total + item.price end
redis.call('SETEX', KEYS[1], 600, cjson.encode(cart))
return string.format('%.2f', cart.total)
"""


def _digest(script):
    return hashlib.sha1(script.encode()).hexdigest()


# What each phase adds: weights and commands. K is a key's number, N a smaller number, M a member, V a value.
MIXES = {
    "shop": [
        [(30, "GET item:K"), (10, "SET item:K V")],
        [(5, "SET token:K V PX 2500"), (2, "EXPIRE item:K 300"), (2, "TTL item:K")],
        [(5, "HSET user:N M V"), (5, "HGET user:N M"), (1, "HGETALL user:N")],
        [(4, "ZADD board K player:K"), (2, "ZINCRBY rank:N 1 M"), (2, "ZREVRANGE board 0 9 WITHSCORES")],
        [(3, "LPUSH feed:N V"), (2, "RPOP feed:N"), (1, "LRANGE feed:N 0 9")],
        [(5, f"EVALSHA {_digest(WINDOW)} 1 rate:N 1000 5"), (4, "XADD log MAXLEN ~ 5000 * what M data V")],
    ],
    "social": [
        [(10, "MGET post:K post:K post:K post:K"), (10, "SETNX post:K V"), (5, "INCRBY views:K 3"), (3, "DEL post:K")],
        [(5, "PSETEX seen:K 1500 V"), (4, "GETEX post:K EX 90"), (2, "EXISTS seen:K")],
        [(4, "HINCRBY likes:N M 1"), (4, "HMGET likes:N M M M"), (4, "SADD friends:N K"), (2, "SISMEMBER friends:N K")],
        [(4, "ZADD wall:N K.5 M"), (2, "ZRANGEBYSCORE wall:N (K +inf LIMIT 0 5"), (2, "ZRANK wall:N M")],
        [(3, "RPUSH inbox V"), (3, "LMOVE inbox work LEFT RIGHT"), (3, "LPOP work"), (2, "PFADD visitors K")],
        [(4, f"EVALSHA {_digest(CART)} 1 cart:N M K"), (3, "XADD chat:N * text V"), (2, "XREVRANGE chat:N + - COUNT 3")],
    ],
}


class Load:
    """All requests of the phases, encoded, with the commands that begin eviction and the snapshot among them."""

    def __init__(self, mix, value_bytes, certificate=None):
        self.certificate = certificate
        self.random = random.Random(7)
        self.values = [self.random.randbytes(value_bytes).hex()[:value_bytes] for _ in range(1000)]
        self.requests = []
        lines = []
        for phase, added in enumerate(MIXES[mix] + [[]] * (len(PHASES) - len(MIXES[mix]))):
            lines += added
            chosen = self.random.choices([line for _, line in lines], [weight for weight, _ in lines], k=RATE * PHASE_S)
            self.requests += [command(*map(self._fill, line.split())) for line in chosen]
            if PHASES[phase] == "snapshot":
                self.requests[phase * RATE * PHASE_S] = command("BGSAVE")

    def _fill(self, word):
        if word == "V":
            return self.random.choice(self.values)
        if word == "M":
            return f"field{self.random.randrange(10)}"
        if word.endswith(":N"):
            return f"{word[:-1]}{self.random.randrange(2000)}"
        return word if word.isalpha() and word != "K" else word.replace("K", str(self.random.randrange(KEYS)))

    def start(self, kind, core, rehearses=False):
        return Server(kind, self.certificate and self.certificate.settings(), core, rehearses=rehearses)

    def play(self, server, spin=True):
        """For each phase, when its requests were due and when they were answered; and the gaps of the client's core."""
        server.call("CONFIG", "SET", "maxmemory", "0", "maxmemory-policy", "allkeys-lru")
        for script in (WINDOW, CART):
            server.call("SCRIPT", "LOAD", script)
        tls = self.certificate and self.certificate.client
        port = int(server.call("CONFIG", "GET", "tls-port")[1]) if tls else server.port
        each = RATE * PHASE_S
        full = PHASES.index("eviction") * each
        before, gaps = paced.play(port, self.requests[:full], RATE, CONNECTIONS, spin, tls)
        # Memory is full from here on, whatever this server takes for the data.
        server.call("CONFIG", "SET", "maxmemory", server.info()["used_memory"])
        after, more_gaps = paced.play(port, self.requests[full:], RATE, CONNECTIONS, spin, tls)
        if server.info()["evicted_keys"] == "0":
            raise SystemExit(f"{server.name} evicted nothing")
        times = before + after
        return [times[at : at + each] for at in range(0, len(times), each)], gaps + more_gaps


@dataclass
class Result:
    kind: Kind
    state: str
    phases: list
    gaps: list
    cpu_s: float

    @cached_property
    def name(self):
        return f"Torc, {STATES[self.state]}" if self.kind.is_torc else self.kind.version().capitalize()

    def latencies(self, with_gaps=True):
        """Milliseconds for each phase, of all requests or of those that met no gap."""
        phases = self.phases if with_gaps else [apart_from(self.gaps, phase) for phase in self.phases]
        return [[1e3 * (answered - due) for due, answered in phase] for phase in phases]

    def p99s(self, with_gaps=True):
        return [percentile(phase, 99) for phase in self.latencies(with_gaps)]


def measure_all(kinds, states, load, chosen):
    os.sched_setaffinity(0, {int(chosen.client_core)})
    turns = [(kind, state) for state in states for kind in kinds if kind.is_torc]
    turns += [(kind, "started") for kind in kinds if not kind.is_torc]
    results = []
    for kind, state in turns:
        say(f"{kind.name}, {STATES[state]}")
        host = Host(chosen.most_stolen)
        results.append(Result(kind, state, *host.undisturbed(partial(_measure, kind, state, load, host, chosen))))
    return results


def _measure(kind, state, load, host, chosen):
    with load.start(kind, chosen.server_core, rehearses=True) as server:
        _prepare(server, state, load, chosen.client_core)
        before_s = server.cpu_s()
        with awake(chosen.server_core, server.process.pid) as gaps:
            phases, clients_gaps = host.part(lambda: load.play(server))
        return phases, gaps + clients_gaps, server.cpu_s() - before_s


def _prepare(server, state, load, client_core):
    if state == "idle":
        time.sleep(IDLE_S)
    elif state == "warm":
        server.await_warm()
    elif state == "served":
        load.play(server)
        server.call("FLUSHALL")
    elif state == "promoted":
        with load.start(server.kind, client_core) as primary:
            server.call("REPLICAOF", "127.0.0.1", primary.port)
            while server.info()["master_link_status"] != "up":
                time.sleep(0.05)
            load.play(primary, spin=False)
        server.call("REPLICAOF", "NO", "ONE")


def summary(results):
    heads = ["server", "p99 of the median phase, ms", "p99 of the worst phase, ms", "requests outside VM stalls, %"]
    heads += ["p99 of the median phase without stalls, ms", "p99 of the worst phase without stalls, ms", "CPU time, s"]
    rows = []
    for r in results:
        share = sum(map(len, r.latencies(with_gaps=False))) / sum(map(len, r.phases))
        clear = _median_and_worst(r.p99s(with_gaps=False))
        rows.append([r.name, *_median_and_worst(r.p99s()), f"{100 * share:.0f}", *clear, f"{r.cpu_s:.1f}"])
    return table(heads, rows)


def _median_and_worst(p99s):
    return f"{statistics.median(p99s):.2f}", f"{max(p99s):.2f}"


def print_figures(results):
    """A phase counts as a turn, so the median phase is compared. The worst one is too much a matter of chance."""
    figures = Figures()
    for r in results:
        figures.add(r.kind, f"p99 in ms without gaps, median phase, {STATES[r.state]}", LESS, r.p99s(with_gaps=False))
    figures.print()


def full_load(kinds, chosen):
    """A table of what servers manage whose core is never free from their first PONG on."""
    rows = []
    for kind in kinds:
        say(f"{kind.name} under full load")
        with Server(kind, cores=chosen.server_core, rehearses=True) as server:
            start, requests, rounds = time.monotonic(), 100_000, []
            while (second := time.monotonic() - start) < FULL_LOAD_S[-1] + 1:
                test = "get" if len(rounds) % 2 else "set"
                seen = client.redis_benchmark(server.port, test, requests, 64, KEYS, cores=chosen.client_core)
                rounds.append((second, seen))
                requests = int(seen.per_second / 2)
        rates = [[seen.per_second for second, seen in rounds if second < at + 1][-2:] for at in FULL_LOAD_S]
        longest = max(seen.longest for _, seen in rounds)
        rows.append([kind.name, *(f"{statistics.mean(rate) / 1e3:,.0f}" for rate in rates), f"{longest:.0f} ms"])
    return table(["thousand requests per second", *(f"after {at} s" for at in FULL_LOAD_S), "longest wait"], rows)


def by_phase(results):
    rows = [[r.name, *(f"{p99:.2f}" for p99 in r.p99s(with_gaps=False))] for r in results]
    return table(["p99 in ms without VM stalls", *PHASES], rows)
