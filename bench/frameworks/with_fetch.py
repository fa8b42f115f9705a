"""An application that was changed for Torc: threads with a connection each, which send FETCH."""

import sys
import threading

from redis import Redis
from workers import serve


class Local(threading.local):
    def __init__(self):
        self.send = Redis("127.0.0.1", int(sys.argv[1]), decode_responses=True).execute_command


local = Local()


def get(product, ttl, query):
    key = f"product:{product}"
    value, token = local.send("FETCH", key)
    if value is not None:
        return value
    row = query()
    if token:
        local.send("SET", key, row, "EX", ttl, "LEASE", token)
    return row


serve(get, lambda product: local.send("DEL", f"product:{product}"))
