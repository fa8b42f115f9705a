"""Sends INCR with redis-py until its input ends, and prints what happens to each. It repeats no command.

Arguments: database, key, time-out in milliseconds, "auto" or "disabled" for notices, and one port or those of a cluster.
"""

import select
import sys
import time

import redis
from redis.backoff import NoBackoff
from redis.cluster import ClusterNode
from redis.maint_notifications import MaintNotificationsConfig, MaintNotificationsConnectionHandler
from redis.retry import Retry

NAMES = {"NodeFailingOverNotification": "FAILING_OVER", "NodeFailedOverNotification": "FAILED_OVER"}

db, key, timeout_ms, notices, *ports = sys.argv[1:]
handle = MaintNotificationsConnectionHandler.handle_notification


def print_and_handle(handler, notice):
    name = type(notice).__name__
    print("notice", NAMES.get(name, name))
    return handle(handler, notice)


MaintNotificationsConnectionHandler.handle_notification = print_and_handle
options = {
    "protocol": 3,
    "socket_timeout": int(timeout_ms) / 1000,
    "retry": Retry(NoBackoff(), 0),
    "maint_notifications_config": MaintNotificationsConfig(enabled=notices == "auto"),
}
if len(ports) == 1:
    client = redis.Redis("127.0.0.1", int(ports[0]), db=int(db), **options)
else:
    client = redis.RedisCluster(startup_nodes=[ClusterNode("127.0.0.1", int(port)) for port in ports], **options)

client.set(key, 0)
while not select.select([sys.stdin], [], [], 0.005)[0]:
    began = time.monotonic()
    try:
        print("reply", client.incr(key), int((time.monotonic() - began) * 1000))
    except (redis.RedisError, redis.exceptions.RedisClusterException) as error:
        print("failure", repr(error))
