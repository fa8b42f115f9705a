"""Commands that change or read a small part of a value, or overwrite it, and so gain least from compression."""

import json
from collections.abc import Callable
from typing import NamedTuple

from .resp import command


class Case(NamedTuple):
    title: str
    value_bytes: int
    create: Callable[[bytes, int], bytes]  # takes a key and its number
    repeat: Callable[[bytes, int], bytes]  # takes a key and the number of the repetition


def cases(texts: list[bytes]) -> list[Case]:
    """`texts` are real values."""
    corpus = b"".join(texts[:40_000])

    def text(number: int, size: int) -> bytes:
        start = number * size % (len(corpus) - size)
        return corpus[start : start + size]

    def string(size: int) -> Callable[[bytes, int], bytes]:
        return lambda key, number: command("SET", key, text(number, size))

    def fields(count: int, size: int) -> Callable[[bytes, int], bytes]:
        def create(key: bytes, number: int) -> bytes:
            words = [word for i in range(count) for word in (f"f{i}", text(number * count + i, size))]
            return command("HSET", key, *words) + command("EXPIRE", key, 3600)

        return create

    def document(size: int) -> Callable[[bytes, int], bytes]:
        def create(key: bytes, number: int) -> bytes:
            value = json.dumps({"n": 0, "text": text(number, size).decode("ascii", "ignore")})
            return command("JSON.SET", key, "$", value) + command("EXPIRE", key, 3600)

        return create

    large, small = fields(500, 500), fields(10, 150)
    return [
        Case(
            "HSET in a hash of 250 KB", 250_000, large, lambda key, i: command("HSET", key, f"f{i % 500}", text(i, 500))
        ),
        Case("HGET in a hash of 250 KB", 250_000, large, lambda key, i: command("HGET", key, f"f{i % 500}")),
        Case("HSET in a hash of 1.5 KB", 1_500, small, lambda key, i: command("HSET", key, "seen", 10**12 + i)),
        Case("HGET in a hash of 1.5 KB", 1_500, small, lambda key, i: command("HGET", key, f"f{i % 10}")),
        Case("SETBIT in 1 MB", 10**6, string(10**6), lambda key, i: command("SETBIT", key, i * 61 % 10**6, i % 2)),
        Case("GETBIT in 1 MB", 10**6, string(10**6), lambda key, i: command("GETBIT", key, i * 61 % 10**6)),
        Case("APPEND to 100 KB", 10**5, string(10**5), lambda key, _: command("APPEND", key, "x")),
        Case(
            "JSON.NUMINCRBY in 80 KB", 80_000, document(80_000), lambda key, _: command("JSON.NUMINCRBY", key, "$.n", 1)
        ),
        Case("JSON.NUMINCRBY in 1 KB", 1_000, document(1_000), lambda key, _: command("JSON.NUMINCRBY", key, "$.n", 1)),
        Case("SET over 1 KB", 1_000, string(1_000), string(1_000)),
        Case("SET over 30 KB", 30_000, string(30_000), string(30_000)),
        Case("GET of 30 KB", 30_000, string(30_000), lambda key, _: command("GET", key)),
    ]
