"""Beaker: readers ask EXISTS before GET and load under a lock. A delete is sent only if EXISTS finds the key."""

import sys

from beaker.cache import Cache
from workers import serve

products = Cache("shop", type="ext:redis", url=f"redis://127.0.0.1:{sys.argv[1]}")


def get(product, ttl, query):
    def load():
        if not (row := query()):
            raise LookupError(product)
        return row

    try:
        return products.get_value(f"product:{product}", createfunc=load, expiretime=ttl)
    except LookupError:
        return ""


serve(get, lambda product: products.remove_value(f"product:{product}"))
