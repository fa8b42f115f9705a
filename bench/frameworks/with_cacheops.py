"""django-cacheops, whose scripts delete only the keys that they have stored. A change during a load sends no DEL."""

import sys

import django
from django.conf import settings
from django.http import Http404
from workers import serve

settings.configure(
    INSTALLED_APPS=["django.contrib.sites", "cacheops"],
    DATABASES={"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": ":memory:"}},
    CACHEOPS_REDIS=f"redis://127.0.0.1:{sys.argv[1]}",
    CACHEOPS={"sites.*": {"timeout": 600}},
)
django.setup()


def main():
    from cacheops import cached_as, invalidate_obj
    from django.contrib.sites.models import Site as Product  # any model will do, since the caller is the database

    def get(product, ttl, query):
        @cached_as(Product.objects.filter(name=product), timeout=ttl)
        def load():
            if row := query():
                return row
            raise Http404

        try:
            return load()
        except Http404:
            return ""

    serve(get, lambda product: invalidate_obj(Product(name=product)))


main()
