"""Starts a primary with one replica: as a Torc cluster with a manager, or as two plain servers."""

import contextlib
import socket
import tempfile
import time

from .following import tool
from .server import Server, free_port

PATIENCE_S = 30
PAIR = {"repl-diskless-sync-delay": "0"}


def await_(what, condition):
    deadline = time.monotonic() + PATIENCE_S
    while not condition():
        if time.monotonic() > deadline:
            raise SystemExit(f"not after {PATIENCE_S} s: {what}")
        time.sleep(0.05)


def is_linked(node):
    return node.info().get("master_link_status") == "up"


def free_ports(*distances):
    """A free port that has free ports at these distances above it."""
    while True:
        port = free_port()
        with contextlib.suppress(OSError, OverflowError):
            for distance in distances:
                with socket.socket() as probe:
                    probe.bind(("127.0.0.1", port + distance))
            return port


def server(stack, kind, settings):
    return stack.enter_context(Server(kind, settings, cores=None, rehearses=True))


def torc_cluster(stack, kind, settings):
    """Starts a cluster, and returns its primary and its replica."""
    managers = f"127.0.0.1:{free_ports(1000, 2000)}"
    directory = stack.enter_context(tempfile.TemporaryDirectory(prefix="bench-manager-"))
    flags = ["--id", "1", "--managers", managers, "--dir", directory, "--shards", "1", "--replicas", "1"]
    stack.enter_context(tool("manager", *flags, kind=kind))
    nodes = [server(stack, kind, settings | {"cluster-managers": managers}) for _ in range(2)]
    await_("the cluster forms", lambda: any(map(is_linked, nodes)))
    return sorted(nodes, key=is_linked)


def pair(stack, kind, settings):
    primary, replica = (server(stack, kind, settings | PAIR) for _ in range(2))
    replica.call("REPLICAOF", "127.0.0.1", primary.port)
    return primary, replica
