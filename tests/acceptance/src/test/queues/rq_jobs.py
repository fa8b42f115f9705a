"""Jobs for RQ. As a program it sends jobs until its input ends, and prints their number."""

import os
import select
import sys

import redis
from rq import Queue

BACKLOG = 20
store = redis.Redis.from_url(os.environ["REDIS_URL"])


def note(number):
    store.incr("rq-runs")
    store.sadd("rq-done", number)


if __name__ == "__main__":
    queues = [Queue(name, connection=store) for name in ("high", "low")]
    sent = 0
    while not select.select([sys.stdin], [], [], 0.1)[0]:
        if sent - store.scard("rq-done") < BACKLOG:
            queues[sent % 2].enqueue("rq_jobs.note", sent)
            sent += 1
    print(sent)
