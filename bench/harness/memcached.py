"""The requests of `bench/commands --through memcached`."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from .cases import Command

END = b"mg end-of-the-batch k\r\n"
END_REPLY = b"EN kend-of-the-batch\r\n"
ERRORS = (b"ERROR", b"CLIENT_ERROR", b"SERVER_ERROR")
VALUE_POSITIONS = dict.fromkeys(["add", "append", "cas", "prepend", "replace", "set"], 4) | {"ms": 2}


def request(words: Command) -> bytes:
    line, value = [str(word) for word in words], ""
    if at := VALUE_POSITIONS.get(line[0]):
        line[at], value = str(len(line[at])), f"{line[at]}\r\n"
    return f"{' '.join(line)}\r\n{value}".encode()


def sets(commands: Iterable[Command]) -> Iterator[Command]:
    """Translates SET and MSET."""
    for _, *pairs in commands:
        for key, value in zip(pairs[::2], pairs[1::2]):
            yield ["set", key, 0, 0, value]
