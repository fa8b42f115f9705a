"""The cases of `bench/commands`: what the lines of commands.cases mean, and the data that they run on."""

from __future__ import annotations

import hashlib
import json
import random
import shlex
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import cache, cached_property
from pathlib import Path

Word = str | bytes | int | float
Command = list[Word]

LIMIT = "local n = redis.call('incr', KEYS[1]) if n == 1 then redis.call('expire', KEYS[1], ARGV[1]) end return n"
READ = "return redis.call('get', KEYS[1])"
LIBRARY = f"""#!lua name=bench
redis.register_function('limit', function(KEYS, ARGV) {LIMIT} end)
redis.register_function{{function_name='read', callback=function(KEYS) {READ} end, flags={{'no-writes'}}}}"""
DEFINITIONS: list[Command] = [
    ["SCRIPT", "LOAD", LIMIT],
    ["SCRIPT", "LOAD", READ],
    ["FUNCTION", "LOAD", "REPLACE", LIBRARY],
]
PLAIN_KEYS = 1_000


@dataclass(frozen=True)
class Size:
    name: str
    copies: int  # of each key, so that requests spread over several
    elements: int
    at_once: int  # elements or keys in one request
    value_bytes: int
    bitmap_bytes: int


SMALL = Size("small", 100, 10, 2, 100, 128)
LARGE = Size("large", 1, 10_000, 100, 30_000, 1 << 20)


def member(i: int) -> str:
    return f"member:{i:06d}"


def position(i: int) -> list[Word]:
    """A place within about 100 km."""
    chance = random.Random(i)
    return [f"{8 + chance.random():.6f}", f"{47 + chance.random():.6f}"]


@cache
def noise(length: int, seed: int) -> bytes:
    return random.Random(seed).randbytes(length)


def text(length: int, seed: int = 0) -> str:
    return noise(length, seed).hex()[:length]


@cache
def document(size: Size) -> str:
    items = [{"id": i, "name": member(i), "price": i * 1.25} for i in range(max(2, size.elements // 10))]
    return json.dumps({"name": "Ann", "visits": 7, "active": True, "tags": [1, 2, 3], "items": items})


def each(indexes: range | list[int], words: Callable[[int], list[Word]]) -> list[Word]:
    return [word for i in indexes for word in words(i)]


def fill(kind: str, key: str, size: Size) -> list[Command]:
    """The commands that create a key. A kind that ends in 2 has half of its elements in common with the plain kind."""
    first = size.elements // 2 if kind.endswith("2") else 0
    indexes = range(first, first + size.elements)
    match kind.removesuffix("2"):
        case "new":
            return []
        case "number":
            return [["SET", key, 1_000]]
        case "string":
            return [["SET", key, text(size.value_bytes)]]
        case "text":
            return [["SET", key, text(min(size.value_bytes // 5, 500), first)]]
        case "bitmap":
            return [["SET", key, noise(size.bitmap_bytes, first)]]
        case "sparse":
            return [["SETBIT", key, size.bitmap_bytes * 8 - 1, 1]]
        case "hash":
            return [["HSET", key, *each(indexes, lambda i: [member(i), text(20, i % 100)])]]
        case "list":
            return [["RPUSH", key, *map(member, indexes)]]
        case "numbers":
            return [["RPUSH", key, *(i * 7919 % 10_007 for i in indexes)]]
        case "set":
            return [["SADD", key, *map(member, indexes)]]
        case "integers":
            return [["SADD", key, *indexes]]
        case "zset":
            return [["ZADD", key, *each(indexes, lambda i: [i * 1.5, member(i)])]]
        case "words":
            return [["ZADD", key, *each(indexes, lambda i: [0, member(i)])]]
        case "places":
            return [["GEOADD", key, *each(indexes, lambda i: [*position(i), member(i)])]]
        case "hll":
            return [["PFADD", key, *map(member, indexes)]]
        case "bloom":
            return [["BF.RESERVE", key, 0.01, size.elements], ["BF.MADD", key, *map(member, indexes)]]
        case "json":
            return [["JSON.SET", key, "$", document(size)]]
        case "stream":
            return [
                *(["XADD", key, f"{i + 1}-1", "event", text(20, i % 100)] for i in indexes),
                ["XGROUP", "CREATE", key, "group", 0],
                ["XREADGROUP", "GROUP", "group", "worker", "STREAMS", key, ">"],
            ]
    raise ValueError(f"no key is called @{kind}")


def argument(name: str, size: Size, seed: int, indexes: list[int]) -> list[Word]:
    """What `%name` stands for in a request that is about the elements with these indexes."""
    one = indexes[0]
    match name:
        case "size":
            return [size.elements]
        case "count":
            return [size.at_once]
        case "last-of-count":
            return [size.at_once - 1]
        case "index":
            return [one]
        case "word":
            return [text(20, seed % 100)]
        case "value":
            return [text(size.value_bytes, seed % 10)]
        case "stored":
            return [text(size.value_bytes)]
        case "document":
            return [document(size)]
        case "member":
            return [member(one)]
        case "from":
            return ["[" + member(one)]
        case "members":
            return [member(i) for i in indexes]
        case "fields-values":
            return each(indexes, lambda i: [member(i), text(20, (i + seed) % 100)])
        case "score":
            return [one * 1.5]
        case "any-score":
            return [round(random.Random(-seed).uniform(0, size.elements * 1.5), 3)]
        case "scored":
            return each(indexes, lambda i: [i * 1.5, member(i)])
        case "first-scored":
            return each(range(size.at_once), lambda i: [i * 1.5, member(i)])
        case "position":
            return position(seed)
        case "id":
            return [f"{one + 1}-1"]
        case "ids":
            return [f"{i + 1}-1" for i in indexes]
        case "keys":
            return [f"key:{(i * 31 + seed) % PLAIN_KEYS}" for i in indexes]
        case "keys-values":
            return each(indexes, lambda i: [f"key:{(i * 31 + seed) % PLAIN_KEYS}", text(100, i % 100)])
        case "script" | "reading-script":
            return [hashlib.sha1((LIMIT if name == "script" else READ).encode()).hexdigest()]
    raise ValueError(f"no argument is called %{name}")


@dataclass(frozen=True)
class Case:
    line: str
    size: Size

    @cached_property
    def steps(self) -> list[list[str]]:
        return [shlex.split(step) for step in self.line.split(" | ")[0].split(" ; ")]

    def data(self) -> Iterator[Command]:
        words = set(shlex.split(self.line))
        for kind in sorted(word[1:] for word in words if word.startswith("@")):
            for copy in range(self.size.copies):
                yield from fill(kind, f"{kind}:{copy}", self.size)
        if words & {"%keys", "%keys-values"}:
            yield ["MSET", *each(range(PLAIN_KEYS), lambda i: [f"key:{i}", text(100, i % 100)])]

    def commands(self, seed: int, dump: bytes) -> list[Command]:
        """One run of the case. `dump` is what the server's DUMP returns for a hash."""
        indexes = random.Random(seed).sample(range(self.size.elements), self.size.at_once)

        def expand(word: str) -> list[Word]:
            if word.startswith("@"):
                return [f"{word[1:]}:{seed % self.size.copies}"]
            if word == "%dump":
                return [dump]
            return argument(word[1:], self.size, seed, indexes) if word.startswith("%") else [word]

        return [[part for word in step for part in expand(word)] for step in self.steps]


def read(file: str, sizes: tuple[Size, Size]) -> Iterator[Case]:
    for line in Path(__file__).with_name(file).read_text().splitlines():
        if line and line[0] not in "#-":
            yield Case(line, sizes[0])
            sized = {word for word in shlex.split(line) if word[0] in "@%"} - {"@new", "@number", "%word", "%script"}
            if sized:
                yield Case(line, sizes[1])
