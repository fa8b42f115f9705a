"""Real records in the shapes that frameworks store: hashes, sessions, JSON documents and whole pages."""

import functools
import hashlib
import subprocess
import time
import uuid
from collections.abc import Callable

from .resp import command
from .server import KINDS, ROOT, Server

Records = list[tuple[bytes, bytes]]
Writer = Callable[[int, bool], bytes]  # takes the value's number, and whether the server has JSON.SET

SESSIONS = 10_000
RECORDS_PER_PAGE = 500


def _in_format(records: Records, name: bytes) -> list[bytes]:
    return [value for prefix, value in records if prefix.endswith(name + b":")]


class SpringSessions:
    """Hashes that Spring Session has written, each with one record as an attribute. They repeat under other IDs."""

    def __init__(self, records: Records) -> None:
        class_path = ROOT / "tests/acceptance/target/test-class-path"
        if not class_path.exists():
            raise SystemExit("Spring Session is missing; run './torc test RoomsTest' once")
        jdk = subprocess.check_output(["./torc", "--jdk"], cwd=ROOT, text=True).strip()
        java = [
            f"{jdk}/bin/java",
            "-XX:TieredStopAtLevel=1",
            "--enable-native-access=ALL-UNNAMED",
            "-cp",
            class_path.read_text().strip(),
        ]
        with Server(KINDS["redis"], cores=None) as server:
            lines = subprocess.check_output(
                [*java, ROOT / "bench/java/SessionWriter.java", str(server.port)],
                input=b"\n".join(_in_format(records, b"json")[:SESSIONS]),
            ).splitlines()
        rows = [[bytes.fromhex(word.decode()) for word in line.split()[1:]] for line in lines if line[:5] == b"hash "]
        self.hashes = [dict(zip(row[::2], row[1::2])) for row in rows]

    @staticmethod
    @functools.cache
    def _key(number: int) -> str:
        return f"spring:session:sessions:{uuid.UUID(bytes=hashlib.sha256(b'%d' % number).digest()[:16])}"

    def write(self, number: int) -> bytes:
        words = [word for field in self.hashes[number % len(self.hashes)].items() for word in field]
        return command("HMSET", self._key(number), *words) + command("EXPIRE", self._key(number), 1800)

    def request(self, number: int) -> list[bytes]:
        key, now_ms = self._key(number), time.time_ns() // 1_000_000
        accessed = self.hashes[0][b"lastAccessedTime"][:-8] + now_ms.to_bytes(8, "big")  # a serialized Long
        return [
            command("HGETALL", key),
            command("HMSET", key, "lastAccessedTime", accessed),
            command("PEXPIREAT", key, now_ms + 1_800_000),
        ]


def writers(records: Records, sessions: SpringSessions) -> dict[str, Writer]:
    documents, fragments = _in_format(records, b"json"), _in_format(records, b"html")

    def payload(number: int, _: bool) -> bytes:
        """Has the fields of ASP.NET's distributed cache."""
        key, data = f"cache:{number}", records[number % len(records)][1]
        ticks = 639_000_000_000_000_000 + number * 7_919
        return command("HSET", key, "absexp", ticks, "sldexp", -1, "data", data) + command("EXPIRE", key, 3600)

    def document(number: int, has_json: bool) -> bytes:
        key, text = f"document:{number}", documents[number % len(documents)]
        write = command("JSON.SET", key, "$", text) if has_json else command("SET", key, text)
        return write + command("EXPIRE", key, 3600)

    def page(number: int, _: bool) -> bytes:
        first = number * RECORDS_PER_PAGE % (len(fragments) - RECORDS_PER_PAGE)
        return command("SET", f"page:{number}", b"".join(fragments[first : first + RECORDS_PER_PAGE]))

    page_kb = sum(map(len, fragments)) * RECORDS_PER_PAGE // len(fragments) >> 10
    return {
        "hashes with a payload field": payload,
        "Spring Session hashes": lambda number, _: sessions.write(number),
        "JSON documents (strings in other servers)": document,
        f"HTML pages of about {page_kb} KB": page,
    }
