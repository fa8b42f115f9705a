"""A load generator that costs almost nothing: it sends the same GETs again and again, and only counts the replies' bytes.

    python3 -m harness.flood PORT KEY
"""

import socket
import sys

from .resp import Connection, command

BATCH = 1_000


def flood(port, key):
    """Reads the key until the process is ended. One batch is always on its way, so the server never waits."""
    with Connection(port) as connection:
        value = connection.call("GET", key)
        requests = command("GET", key) * BATCH
        replies = bytearray(len(f"${len(value)}\r\n{value}\r\n") * BATCH)
        connection.socket.settimeout(None)
        connection.socket.sendall(requests)
        while True:
            connection.socket.sendall(requests)
            if connection.socket.recv_into(replies, 0, socket.MSG_WAITALL) < len(replies):
                sys.exit("the server closed the connection")


if __name__ == "__main__":
    flood(int(sys.argv[1]), sys.argv[2])
