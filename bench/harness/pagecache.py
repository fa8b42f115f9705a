"""Files and the page cache: how much of them is in it, dropping them from it, and how fast the disk reads without it."""

import ctypes
import mmap
import os
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

READ_BYTES = 2**22
READERS = 8


def files_below(directory):
    return [path for path in sorted(Path(directory).rglob("*")) if path.is_file() and path.stat().st_size]


def size_bytes(directory):
    return sum(path.stat().st_size for path in files_below(directory))


def cached_share(directory):
    """The share of the files' bytes that is in the page cache, from 0 to 1."""
    cached = pages = 0
    for path in files_below(directory):
        with path.open("rb") as file, mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_COPY) as view:
            flags = ctypes.create_string_buffer(-(-len(view) // mmap.PAGESIZE))
            address = ctypes.addressof(ctypes.c_char.from_buffer(view))
            if ctypes.CDLL(None).mincore(ctypes.c_void_p(address), ctypes.c_size_t(len(view)), flags) != 0:
                raise SystemExit(f"mincore of {path} failed")
            cached += len(flags) - flags.raw.count(0)
            pages += len(flags)
    return cached / pages


def drop_files(directory):
    """Takes the files out of the page cache. Needs no privileges."""
    for path in files_below(directory):
        with path.open("rb") as file:
            os.fdatasync(file.fileno())
            os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)


def disk_seconds(directory):
    """Reads the files by direct reads, several at a time, and does nothing with them: seconds."""
    pieces = [(path, offset) for path in files_below(directory) for offset in range(0, path.stat().st_size, READ_BYTES)]

    def read(reader):
        with mmap.mmap(-1, READ_BYTES) as buffer:
            for path, offset in pieces[reader::READERS]:
                descriptor = os.open(path, os.O_RDONLY | os.O_DIRECT)
                try:
                    os.preadv(descriptor, [buffer], offset)
                finally:
                    os.close(descriptor)

    begun = time.monotonic()
    with ThreadPoolExecutor(READERS) as pool:
        list(pool.map(read, range(READERS)))
    return time.monotonic() - begun
