"""Keeps storing the port of the server that redis-py has found through Sentinel."""

import os
import ssl
import time

import redis

login = {"password": os.environ["PASSWORD"]}
authority = os.environ.get("AUTHORITY")
if authority:
    # The test certificates lack the key identifiers that strict verification demands.
    login |= {"ssl": True, "ssl_ca_certs": authority, "ssl_exclude_verify_flags": [ssl.VERIFY_X509_STRICT]}
sentinels = [("127.0.0.1", int(port)) for port in os.environ["PORTS"].split()]
sentinel = redis.Sentinel(sentinels, min_other_sentinels=2, sentinel_kwargs=login if authority else {}, **login)
client = sentinel.master_for("mymaster")
for _ in range(3000):
    try:
        client.set(os.environ.get("KEY", "via"), f"tcp_port:{client.info('server')['tcp_port']}")
    except redis.RedisError as error:
        print(error, flush=True)
    time.sleep(0.1)
