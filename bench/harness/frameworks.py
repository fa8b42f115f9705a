"""The small applications of bench/frameworks: built, started, and called. Its README has their protocol."""

import asyncio
import os
import shutil
import subprocess
from contextlib import asynccontextmanager, contextmanager
from functools import cache
from pathlib import Path

from .server import ROOT, die_with_parent

FOLDER = ROOT / "bench/frameworks"
DEBIANS_PYTHON = "/usr/bin/python3"

# The rules that docs/shield.md names.
PATTERNS = {
    "Django": ":1:product:*",
    "Rails": "shop:product/*",
    "Laravel": "laravel_database_laravel_cache:product.*",
    "Node": "product:*",
    "Spring": "products::*",
    "@CachePut": "products::*",
    "bentocache": "bentocache:product:*",
    "Keyv": "product:*",
    "dogpile": "product:*",
    "Symfony": "shop:product.*",
    "cachified": "product:*",
    "dedupe": "shop~product:*",
    "MediaWiki": "WANCache:shop:product:*v",
    "cacheops": "as:*",
    "Beaker": "beaker_cache:shop:product:*",
}

NODE_LIBRARIES = {"Node": "ioredis"} | {name: name.lower() for name in ("bentocache", "Keyv", "cachified", "dedupe")}


@cache
def build(name, folder):
    """Fetches or compiles into a folder what an application needs, and returns the words that start it."""
    if name in NODE_LIBRARIES:
        for file in ("package.json", "package-lock.json"):
            shutil.copy(FOLDER / file, folder)
        if not Path(folder, "node_modules").exists():
            subprocess.run(["npm", "ci", "--silent", "--ignore-scripts", "--prefer-offline"], cwd=folder, check=True)
        return ["node", shutil.copy(FOLDER / "with_node.js", folder), NODE_LIBRARIES[name]]
    if name == "MediaWiki":
        # Installing the packages would start a web server.
        subprocess.run(["apt-get", "download", "-qq", "mediawiki", "mediawiki-classes"], cwd=folder, check=True)
        for package in Path(folder).glob("mediawiki*.deb"):
            subprocess.run(["dpkg", "-x", package, folder], check=True)
        return ["php", FOLDER / "with_mediawiki.php", Path(folder, "usr/share/mediawiki")]
    if name == "@CachePut":
        return build("Spring", folder)
    if name == "Spring":
        jdk = subprocess.check_output(["./torc", "--jdk"], cwd=ROOT, text=True).strip()
        jars = Path(folder, "classpath")
        maven = ["./mvnw", "-B", "-q", "-f", "bench/java", "dependency:build-classpath", f"-Dmdep.outputFile={jars}"]
        subprocess.run(maven, cwd=ROOT, env=os.environ | {"JAVA_HOME": jdk}, check=True)
        path = f"{folder}:{jars.read_text()}"
        subprocess.run([f"{jdk}/bin/javac", "-cp", path, "-d", folder, FOLDER / "WithSpring.java"], check=True)
        # With the second compiler at work, the first seconds would measure that.
        flags = ["-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED", "-Dslf4j.internal.verbosity=ERROR"]
        return [f"{jdk}/bin/java", *flags, "-cp", path, "WithSpring"]
    return {
        "Django": [DEBIANS_PYTHON, "-B", FOLDER / "with_django.py"],
        "Rails": ["ruby", FOLDER / "with_rails.rb"],
        "Laravel": ["php", FOLDER / "with_laravel.php"],
        "dogpile": [DEBIANS_PYTHON, "-B", FOLDER / "with_dogpile.py"],
        "Symfony": ["php", FOLDER / "with_symfony.php"],
        "cacheops": [DEBIANS_PYTHON, "-B", FOLDER / "with_cacheops.py"],
        "Beaker": [DEBIANS_PYTHON, "-B", FOLDER / "with_beaker.py"],
        "FETCH": [DEBIANS_PYTHON, "-B", FOLDER / "with_fetch.py"],
    }[name]


@contextmanager
def application(words, cache_port, cores):
    """Runs an application, and gives its port."""
    line = ["taskset", "-c", cores, *words, str(cache_port)]
    with subprocess.Popen(line, stdout=subprocess.PIPE, text=True, preexec_fn=die_with_parent) as process:
        try:
            port = process.stdout.readline().strip()
            if not port.isdigit():
                raise SystemExit(
                    f"{words[-1]} did not start. `scripts/install-programs` installs what it needs.\n{port}"
                )
            yield int(port)
        finally:
            process.terminate()


class Worker:
    """A thread, process or task of an application. It serves one request at a time."""

    def __init__(self, reader, writer, writes_through):
        self.writes_through = writes_through
        self.reader = reader
        self.writer = writer

    async def _ask(self, line):
        self.writer.write(f"{line}\n".encode())
        reply = await self.reader.readline()
        if not reply:
            raise ConnectionError("the application's worker has ended")
        return reply.decode().rstrip("\n")

    async def get(self, product, ttl_s, query):
        """Returns a product. After a miss, the coroutine `query(product)` gives its row."""
        reply = await self._ask(f"get {product} {ttl_s}")
        if reply == "load":
            reply = await self._ask(await query(product))
        return reply.removeprefix("value ")

    async def delete(self, product):
        await self._ask(f"delete {product}")

    async def announce(self, product, row):
        """Tells the cache that a row has changed."""
        await self._ask(f"put {product} {row}" if self.writes_through else f"delete {product}")


@asynccontextmanager
async def workers(port, count, writes_through):
    opened = [Worker(*await asyncio.open_connection("127.0.0.1", port), writes_through) for _ in range(count)]
    try:
        yield opened
    finally:
        for worker in opened:
            worker.writer.close()
