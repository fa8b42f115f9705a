"""Jobs for Celery. As a program it sends jobs until its input ends, waits for their results, and prints their number."""

import os
import select
import sys

import redis
from celery import Celery

BACKLOG = 20
URL = os.environ["REDIS_URL"]
app = Celery("celery_jobs", broker=URL, backend=URL)
store = redis.Redis.from_url(URL)


@app.task(name="note", acks_late=True)
def note(number):
    store.incr("celery-runs")
    store.sadd("celery-done", number)
    return number


if __name__ == "__main__":
    results = []
    while not select.select([sys.stdin], [], [], 0.1)[0]:
        if len(results) - store.scard("celery-done") < BACKLOG:
            results.append(note.delay(len(results)))
    if [result.get(timeout=60) for result in results] != list(range(len(results))):
        sys.exit("wrong results")
    print(len(results))
