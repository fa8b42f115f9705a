"""Uses Django's cache with django-redis until its input ends, and prints the number of rounds."""

import os
import select
import sys

from django.conf import settings
from django.core.cache import cache
from django_redis import get_redis_connection

settings.configure(
    CACHES={"default": {"BACKEND": "django_redis.cache.RedisCache", "LOCATION": os.environ["REDIS_URL"]}}
)
store = get_redis_connection()

rounds = 0
cache.set("visits", 0, None)
while not select.select([sys.stdin], [], [], 0.1)[0]:
    views = {f"view:{rounds}:{i}": i for i in range(10)}
    with cache.lock(f"lock:{rounds}", timeout=600):
        cache.set_many(views, 600)
        assert cache.get_many(views) == views
        assert cache.incr("visits") == rounds + 1
    if rounds % 20 == 0:
        cache.delete_pattern(f"view:{rounds}:*", itersize=1000)
    else:
        cache.delete_many(views)
    assert cache.get_many(views) == {}
    store.incr("django-runs")
    store.sadd("django-done", rounds)
    rounds += 1
print(rounds)
