package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lettuce.core.cluster.api.sync.RedisClusterCommands;
import io.lettuce.core.json.JsonPath;
import io.lettuce.core.json.JsonType;
import io.lettuce.core.json.JsonValue;
import io.lettuce.core.json.arguments.JsonGetArgs;
import io.lettuce.core.json.arguments.JsonMsetArgs;
import io.lettuce.core.json.arguments.JsonRangeArgs;
import io.lettuce.core.json.arguments.JsonSetArgs;
import io.lettuce.core.probabilistic.BfInfoValue;
import io.lettuce.core.probabilistic.arguments.BfInsertArgs;
import io.lettuce.core.probabilistic.arguments.BfReserveArgs;
import java.util.List;

/** Calls Lettuce's methods for JSON and Bloom filters, and checks their results. */
final class LettuceModules {
    private LettuceModules() {}

    /** Lettuce's client for clusters divides a command's keys among the shards by itself. */
    static void documents(RedisClusterCommands<String, String> lettuce) {
        JsonPath root = JsonPath.ROOT_PATH;
        JsonPath tags = JsonPath.of("$..tags");
        JsonPath n = JsonPath.of("$..n");
        JsonPath box = JsonPath.of("$.box");
        JsonValue document = lettuce.getJsonParser().createJsonValue(JedisModules.DOCUMENT);
        JsonValue other = lettuce.getJsonParser().createJsonValue("{\"n\":7}");
        assertThat(lettuce.jsonMSet(
                        List.of(new JsonMsetArgs<>("a", root, document), new JsonMsetArgs<>("b", root, other))))
                .isEqualTo("OK");
        assertThat(lettuce.jsonSet("a", root, other, new JsonSetArgs().nx())).isNull();
        assertThat(lettuce.jsonSet("a", JsonPath.of("$.name"), "\"Eve\"", new JsonSetArgs().xx()))
                .isEqualTo("OK");
        assertThat(lettuce.jsonGet("a", n).getFirst().asJsonArray().get(1).asString())
                .isEqualTo("one");
        assertThat(lettuce.jsonGetRaw(
                        "b", new JsonGetArgs().indent("\t").newline("\n").space(" ")))
                .containsExactly("{\n\t\"n\": 7\n}");
        assertThat(lettuce.jsonMGet(n, "a", "b"))
                .extracting(JsonValue::toString)
                .containsExactly("[30,\"one\"]", "[7]");
        assertThat(lettuce.jsonMGetRaw(n, "a", "{a}missing")).containsExactly("[30,\"one\"]", null);
        assertThat(lettuce.jsonType("a", n)).containsExactly(JsonType.INTEGER, JsonType.STRING);
        assertThat(lettuce.jsonType("a")).containsExactly(JsonType.OBJECT);

        assertThat(lettuce.jsonToggle("a", JsonPath.of("$.ok"))).containsExactly(0L);
        // In RESP2 a path with $ gets a JSON array as text, which Lettuce cannot read.
        assertThat(lettuce.jsonNumincrby("a", JsonPath.of(".n"), 2.5)).containsExactly(32.5);
        assertThat(lettuce.jsonStrappend("a", n, "\"s\"")).containsExactly(null, 4L);
        assertThat(lettuce.jsonStrlen("a", n)).containsExactly(null, 4L);

        assertThat(lettuce.jsonArrappend("a", tags, "1", "true", "\"y\"")).containsExactly(4L, null);
        assertThat(lettuce.jsonArrinsert("a", tags, 1, other)).containsExactly(5L, null);
        assertThat(lettuce.jsonArrindex("a", tags, other)).containsExactly(1L, null);
        assertThat(lettuce.jsonArrindex(
                        "a", tags, "true", new JsonRangeArgs().start(1).stop(3)))
                .containsExactly(-1L, null);
        assertThat(lettuce.jsonArrpopRaw("a", tags)).containsExactly("\"y\"", null);
        assertThat(lettuce.jsonArrpop("a", tags, 0).getFirst().asString()).isEqualTo("x");
        assertThat(lettuce.jsonArrtrim("a", tags, new JsonRangeArgs().start(1).stop(2)))
                .containsExactly(2L, null);
        assertThat(lettuce.jsonArrlen("a", tags)).containsExactly(2L, null);

        assertThat(lettuce.jsonMerge("a", box, "{\"tags\":null,\"m\":2}")).isEqualTo("OK");
        assertThat(lettuce.jsonObjkeys("a", box)).containsExactly("n", "m");
        assertThat(lettuce.jsonObjlen("a")).containsExactly(5L);
        assertThat(lettuce.jsonClear("a", box)).isEqualTo(1);
        assertThat(lettuce.jsonDel("a", n)).isEqualTo(1);
        assertThat(lettuce.jsonGetRaw("a")).containsExactly("""
                {"name":"Eve","ok":false,"tags":[1,true],"box":{}}""");
        assertThat(lettuce.jsonClear("a")).isEqualTo(1);
        assertThat(lettuce.jsonDel("a")).isEqualTo(1);

        lettuce.jsonSet("b", root, "[]");
        assertThat(lettuce.jsonArrappend("b", "1", "2")).containsExactly(2L);
        assertThat(lettuce.jsonArrpopRaw("b")).containsExactly("2");
        assertThat(lettuce.jsonArrlen("b")).containsExactly(1L);
        lettuce.jsonSet("b", root, "\"x\"");
        assertThat(lettuce.jsonStrappend("b", "\"y\"")).containsExactly(2L);
        assertThat(lettuce.jsonStrlen("b")).containsExactly(2L);
    }

    static void filters(RedisClusterCommands<String, String> lettuce) {
        assertThat(lettuce.bfReserve("ids", 0.0001, 2, new BfReserveArgs().expansion(4)))
                .isEqualTo("OK");
        assertThatThrownBy(() -> lettuce.bfReserve("ids", 0.01, 10)).hasMessage("ERR item exists");
        assertThat(lettuce.bfAdd("ids", "1")).isTrue();
        assertThat(lettuce.bfMAdd("ids", "1", "2")).containsExactly(false, true);
        assertThat(lettuce.bfInsert("ids", "2", "3")).containsExactly(false, true);
        assertThat(lettuce.bfExists("ids", "3")).isTrue();
        assertThat(lettuce.bfMExists("ids", "1", "4")).containsExactly(true, false);
        assertThat(lettuce.bfCard("ids")).isEqualTo(3);
        assertThat(lettuce.bfInfo("ids"))
                .extracting(
                        BfInfoValue::getCapacity,
                        BfInfoValue::getNumberOfFilters,
                        BfInfoValue::getNumberOfItemsInserted,
                        BfInfoValue::getExpansionRate)
                .containsExactly(10L, 2L, 3L, 4L);

        BfInsertArgs one = new BfInsertArgs().capacity(1).error(0.0001).nonScaling();
        assertThat(lettuce.bfInsert("one", one, "1", "2"))
                .as("null stands for the error")
                .containsExactly(true, null);
        assertThat(lettuce.bfInfo("one").getExpansionRate()).isNull();
        assertThatThrownBy(() -> lettuce.bfScanDump("ids", 0)).hasMessageContaining("DUMP and RESTORE");
        assertThatThrownBy(() -> lettuce.bfLoadChunk("ids", 1, new byte[1])).hasMessageContaining("DUMP and RESTORE");
    }
}
