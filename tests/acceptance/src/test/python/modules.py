"""Calls redis-py's methods for JSON, Bloom filters and search, and prints each wrong result.

Arguments: port, "cluster" or "single", protocol, and a key that one command may name together with "a".
"""

import sys
import warnings

import redis
from redis.commands.search import reducers
from redis.commands.search.aggregation import AggregateRequest
from redis.commands.search.field import NumericField, TagField, VectorField
from redis.commands.search.query import Query

port, kind, protocol, second = sys.argv[1:]
RESP3 = protocol == "3"
warnings.simplefilter("ignore", DeprecationWarning)  # nummultby


def check(result, expected):
    if result != expected:
        print(f"line {sys._getframe(1).f_lineno}: {result!r} (expected: {expected!r})")


def error_of(method, *arguments):
    try:
        return f"no error, but {method(*arguments)!r}"
    except redis.ResponseError as error:
        return str(error)


def documents(json):
    document = {"name": "Ann", "n": 30, "ok": True, "tags": ["x"], "box": {"n": "one", "tags": 0}}
    check(json.mset([("a", "$", document), (second, "$", {"n": 2**63 - 1})]), True)
    check(json.get("a"), document)
    check(json.set("a", "$", 1, nx=True), None)
    check(json.set("a", "$.name", "Ève 🙂", xx=True), True)
    check(json.get("a", "$.name", "$..n", no_escape=True), {"$.name": ["Ève 🙂"], "$..n": [30, "one"]})
    check(json.mget(["a", "{a}missing", second], "$..n"), [[30, "one"], None, [2**63 - 1]])
    check(json.type("a", "$..n"), [["integer", "string"]] if RESP3 else ["integer", "string"])
    check(json.type("a"), ["object"] if RESP3 else "object")
    check(json.resp("a", ".box"), ["{", "n", "one", "tags", 0])

    check(json.toggle("a", "$.ok"), [0])
    check(json.toggle("a", ".ok"), True)
    check(json.numincrby("a", "$..n", 1), [31, None])
    check(json.nummultby("a", ".n", 0.5), [15.5] if RESP3 else 15.5)
    check(json.strappend("a", "s", "$..n"), [None, 4])
    check(json.strlen("a", ".box.n"), 4)

    check(json.arrappend("a", "$..tags", 1, True, "y"), [4, None])
    check(json.arrinsert("a", "$..tags", 1, {"m": None}), [5, None])
    check(json.arrindex("a", "$..tags", True), [3, None])
    check(json.arrindex("a", ".tags", True, 1, 3), -1)
    check(json.arrpop("a", "$..tags"), ['"y"', None])
    check(json.arrpop("a", ".tags", 0), "x")
    check(json.arrtrim("a", "$..tags", 1, 2), [2, None])
    check(json.arrlen("a", "$..tags"), [2, None])

    check(json.merge("a", "$.box", {"tags": None, "m": 2}), True)
    check(json.objkeys("a", "$.box"), [["n", "m"]])
    check(json.objlen("a"), 5)
    check(json.debug("MEMORY", "a") > json.debug("MEMORY", "a", ".name") > 0, True)
    check(json.clear("a", "$.box"), 1)
    check(json.forget("a", "$..n"), 1)
    check(json.get("a"), {"name": "Ève 🙂", "ok": True, "tags": [1, True], "box": {}})
    check(json.delete("a"), 1)
    check(json.get("a"), None)
    check(json.pipeline().set("a", "$", [1]).arrappend("a", "$", 2).get("a").execute(), [True, [2], [1, 2]])


def filters(bf):
    check(bf.reserve("ids", 0.0001, 2, expansion=4), True)
    check(error_of(bf.create, "ids", 0.01, 10), "item exists")
    check(bf.add("ids", 1), True)
    check(bf.madd("ids", 1, 2), [False, True])
    check(bf.insert("ids", [2, 3], noCreate=True), [False, True])
    check(bf.exists("ids", 3), True)
    check(bf.mexists("ids", 1, 4), [True, False])
    check(bf.card("ids"), 3)
    info = bf.info("ids")
    names = ["Capacity", "Number of filters", "Number of items inserted", "Expansion rate"]
    if not RESP3:
        names = ["capacity", "filterNum", "insertedNum", "expansionRate"]
    check([info[name] for name in names], [10, 2, 3, 4])
    check(bf.insert("one", [1], capacity=1, error=0.0001, noScale=True), [True])
    check(error_of(bf.add, "one", 2), "non scaling filter is full")
    check("DUMP and RESTORE" in error_of(bf.scandump, "ids", 0), True)
    check("DUMP and RESTORE" in error_of(bf.loadchunk, "ids", 1, b"x"), True)


def search(client):
    index = client.ft("i")
    vector = VectorField("v", "HNSW", {"TYPE": "INT8", "DIM": 1, "DISTANCE_METRIC": "L2"})
    index.create_index([NumericField("n"), TagField("c"), vector])
    client.hset("{a}h", mapping={"n": 1, "c": "red", "v": b"\3"})
    client.hset("{b}h", mapping={"n": 2.5, "c": "red", "v": b"\1"})

    def found(query, field, **params):
        result = index.search(query, query_params=params or None)
        if RESP3:
            return result["total_results"], [(hit["id"], hit["extra_attributes"][field]) for hit in result["results"]]
        return result.total, [(hit.id, hit[field]) for hit in result.docs]

    check(found(Query("@c:{red}").with_scores().sort_by("n", asc=False).paging(0, 1), "n"), (2, [("{b}h", "2.5")]))
    check(found(Query("*=>[KNN 1 @v $q AS d]").return_field("d"), "d", q=b"\0"), (1, [("{b}h", "1")]))
    groups = index.aggregate(AggregateRequest().group_by("@c", reducers.tolist("@n").alias("all")))
    if RESP3:
        check([group["extra_attributes"] for group in groups["results"]], [{"c": "red", "all": ["1", "2.5"]}])
    else:
        check(groups.rows, [["c", "red", "all", ["1", "2.5"]]])


connect = redis.RedisCluster if kind == "cluster" else redis.Redis
with connect(host="127.0.0.1", port=int(port), protocol=int(protocol), decode_responses=True) as client:
    documents(client.json())
    filters(client.bf())
    search(client)
print("done")
