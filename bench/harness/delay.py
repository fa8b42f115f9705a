"""Delays and counts the packets between a sandbox's hosts. It uses a TUN device, because some kernels lack netem."""

import fcntl
import multiprocessing
import os
import select
import struct
import time
from collections import deque
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import permutations
from pathlib import Path

from .sandbox import HOSTS, on, sh

DEVICE = "delay0"
TUNSETIFF, IFF_TUN, IFF_NO_PI = 0x400454CA, 0x0001, 0x1000


def start_relay(one_way_s: float) -> None:
    """Follows `create_hosts`."""
    tunnel = os.open("/dev/net/tun", os.O_RDWR)
    fcntl.ioctl(tunnel, TUNSETIFF, struct.pack("16sH22x", DEVICE.encode(), IFF_TUN | IFF_NO_PI))
    for name, value in (("ip_forward", "1"), ("conf/all/rp_filter", "0"), (f"conf/{DEVICE}/rp_filter", "0")):
        Path("/proc/sys/net/ipv4", name).write_text(value)
    sh(f"ip link set {DEVICE} txqueuelen 10000 up")
    sh(f"ip route add 10.77.0.0/24 dev {DEVICE} table 77; ip rule add iif bridge0 table 77")
    # In a thread, each packet would also wait for the clients' interpreter lock.
    multiprocessing.get_context("fork").Process(target=_relay, args=(tunnel, one_way_s), daemon=True).start()


@contextmanager
def separated_hosts() -> Iterator[None]:
    """Routes the hosts' packets through the relay. The caller's own packets still reach each host directly."""

    def routes(verb: str) -> None:
        for host, other in permutations(HOSTS, 2):
            sh(" ".join(on(host, f"ip route {verb} {other} via 10.77.0.1")))

    routes("add")
    yield
    routes("del")


def _relay(tunnel: int, delay_s: float) -> None:
    transit = deque()
    while True:
        wait_s = max(0, transit[0][0] - time.monotonic()) if transit else None
        if select.select([tunnel], [], [], wait_s)[0]:
            transit.append((time.monotonic() + delay_s, os.read(tunnel, 1 << 16)))
        while transit and transit[0][0] <= time.monotonic():
            os.write(tunnel, transit.popleft()[1])


def crossed_bytes() -> int:
    """Includes IP and TCP headers, and the managers' traffic."""
    return int(Path("/proc/net/dev").read_text().split(f"{DEVICE}:")[1].split()[0])
