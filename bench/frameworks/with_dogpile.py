"""dogpile.cache: threads that share a pool, and read again under a lock. Its values contain timestamps."""

import sys
from functools import cache

from dogpile.cache import make_region
from workers import serve


@cache
def region(ttl):
    arguments = {"host": "127.0.0.1", "port": int(sys.argv[1]), "redis_expiration_time": ttl}
    return make_region().configure("dogpile.cache.redis", arguments=arguments)


def get(product, ttl, query):
    return region(ttl).get_or_create(f"product:{product}", query, should_cache_fn=bool)


serve(get, lambda product: region(0).delete(f"product:{product}"))
