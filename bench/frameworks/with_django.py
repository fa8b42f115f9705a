"""Django with django-redis: threads that share a pool of connections."""

import sys

from django.conf import settings
from django.core.cache import cache
from django.http import Http404
from workers import serve

URL = f"redis://127.0.0.1:{sys.argv[1]}"
settings.configure(CACHES={"default": {"BACKEND": "django_redis.cache.RedisCache", "LOCATION": URL}})


def get(product, ttl, query):
    def load():
        if row := query():
            return row
        raise Http404

    try:
        return cache.get_or_set(f"product:{product}", load, ttl)
    except Http404:
        return ""


serve(get, lambda product: cache.delete(f"product:{product}"))
