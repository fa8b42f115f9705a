package dev.torc.acceptance.clients;

import static java.util.Arrays.asList;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.json.JSONArray;
import org.json.JSONObject;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.bloom.BFInsertParams;
import redis.clients.jedis.bloom.BFReserveParams;
import redis.clients.jedis.json.JsonSetParams;
import redis.clients.jedis.json.Path;
import redis.clients.jedis.json.Path2;

/** Calls Jedis's methods for JSON and Bloom filters, and checks their results. */
final class JedisModules {
    /** Has {@code n} and {@code tags} twice, each time with another type. */
    static final String DOCUMENT = """
            {"name":"Ann","n":30,"ok":true,"tags":["x"],"box":{"n":"one","tags":0}}""";

    private JedisModules() {}

    static void documents(UnifiedJedis jedis, String second, int protocol) {
        Path2 tags = Path2.of("$..tags");
        Path2 n = Path2.of("$..n");
        assertThat(jedis.jsonSet("a", DOCUMENT)).isEqualTo("OK");
        assertThat(jedis.jsonSet("a", "1", new JsonSetParams().nx())).isNull();
        assertThat(jedis.jsonSetWithEscape(second, Map.of("n", 7))).isEqualTo("OK");
        assertThat(jedis.jsonSetWithEscape("a", Path2.of("$.name"), "Eve", new JsonSetParams().xx()))
                .isEqualTo("OK");
        assertThat(jedis.jsonGet("a", n)).hasToString("[30,\"one\"]");
        assertThat(((JSONObject) jedis.jsonGet("a", Path2.of("$.name"), Path2.of("$.ok"))).toMap())
                .isEqualTo(Map.of("$.name", List.of("Eve"), "$.ok", List.of(true)));
        assertThat(jedis.jsonMGet(n, "a", "{a}missing", second))
                .extracting(values -> values == null ? null : values.toList())
                .containsExactly(List.of(30, "one"), null, List.of(7));
        assertThat(jedis.jsonType("a", n)).containsExactly(int.class, String.class);

        assertThat(jedis.jsonToggle("a", Path2.of("$.ok"))).containsExactly(false);
        Object sums = jedis.jsonNumIncrBy("a", n, 1.5);
        assertThat(protocol == 3 ? sums : new JSONArray(sums.toString()).toList())
                .hasToString("[31.5, null]");
        assertThat(jedis.jsonStrAppend("a", n, "s")).containsExactly(null, 4L);
        assertThat(jedis.jsonStrLen("a", n)).containsExactly(null, 4L);

        assertThat(jedis.jsonArrAppend("a", tags, 1, "true")).containsExactly(3L, null);
        assertThat(jedis.jsonArrAppendWithEscape("a", tags, "y")).containsExactly(4L, null);
        assertThat(jedis.jsonArrInsert("a", tags, 0, 5)).containsExactly(5L, null);
        assertThat(jedis.jsonArrInsertWithEscape("a", tags, -1, "z")).containsExactly(6L, null);
        assertThat(jedis.jsonArrIndex("a", tags, "true")).containsExactly(3L, null);
        assertThat(jedis.jsonArrIndexWithEscape("a", tags, "w")).containsExactly(-1L, null);
        assertThat(jedis.jsonArrPop("a", tags)).containsExactly("y", null);
        assertThat(jedis.jsonArrPop("a", tags, 1)).containsExactly("x", null);
        assertThat(jedis.jsonArrTrim("a", tags, 1, 2)).containsExactly(2L, null);
        assertThat(jedis.jsonArrLen("a", tags)).containsExactly(2L, null);

        assertThat(jedis.jsonMerge("a", Path2.of("$.box"), "{\"tags\":null,\"m\":2}"))
                .isEqualTo("OK");
        assertThat(jedis.jsonObjKeys("a", Path2.of("$.box"))).containsExactly(List.of("n", "m"));
        assertThat(jedis.jsonObjLen("a", Path2.ROOT_PATH)).containsExactly(5L);
        assertThat(jedis.jsonDebugMemory("a", n)).hasSize(2).allMatch(bytes -> bytes > 0);
        assertThat(jedis.jsonClear("a", Path2.of("$.box"))).isEqualTo(1);
        assertThat(jedis.jsonDel("a", n)).isEqualTo(1);
        assertThat(jedis.jsonGet("a"))
                .isEqualTo(Map.of("name", "Eve", "ok", false, "tags", List.of(1.0, true), "box", Map.of()));
        assertThat(jedis.jsonClear("a")).isEqualTo(1);
        assertThat(jedis.jsonDel("a")).isEqualTo(1);
        assertThat(jedis.jsonGet("a")).isNull();
    }

    /** Jedis reads JSON.TYPE and JSON.NUMINCRBY of such paths only as RESP2 has them. */
    @SuppressWarnings("deprecation") // applications still use these methods
    static void legacyPaths(UnifiedJedis jedis, String second, int protocol) {
        Path tags = Path.of(".tags");
        Path name = Path.of(".name");
        assertThat(jedis.jsonSetWithPlainString("a", Path.ROOT_PATH, DOCUMENT)).isEqualTo("OK");
        assertThat(jedis.jsonSetLegacy(second, Map.of("name", "Bob"))).isEqualTo("OK");
        assertThat(jedis.jsonGetAsPlainString("a", Path.ROOT_PATH)).isEqualTo(DOCUMENT);
        assertThat(jedis.jsonSet("a", name, "Eve")).isEqualTo("OK");
        assertThat(jedis.jsonGet("a", String.class, name)).isEqualTo("Eve");
        assertThat(jedis.jsonGet("a", name, tags)).isEqualTo(Map.of(".name", "Eve", ".tags", List.of("x")));
        assertThat(jedis.jsonMGet(name, String.class, "a", "{a}missing", second))
                .isEqualTo(asList("Eve", null, "Bob"));
        if (protocol == 2) {
            assertThat(jedis.jsonType("a")).isEqualTo(Object.class);
            assertThat(jedis.jsonType("a", tags)).isEqualTo(List.class);
            assertThat(jedis.jsonNumIncrBy("a", Path.of(".n"), 1.5)).isEqualTo(31.5);
        }

        assertThat(jedis.jsonToggle("a", Path.of(".ok"))).isEqualTo("false");
        assertThat(jedis.jsonStrAppend("a", name, "lyn")).isEqualTo(6);
        assertThat(jedis.jsonStrLen("a", name)).isEqualTo(6);
        assertThat(jedis.jsonArrAppend("a", tags, "y", "z")).isEqualTo(3);
        assertThat(jedis.jsonArrInsert("a", tags, 1, "w")).isEqualTo(4);
        assertThat(jedis.jsonArrIndex("a", tags, "y")).isEqualTo(2);
        assertThat(jedis.jsonArrPop("a", tags)).isEqualTo("z");
        assertThat(jedis.jsonArrPop("a", String.class, tags, 0)).isEqualTo("x");
        assertThat(jedis.jsonArrTrim("a", tags, 0, 0)).isEqualTo(1);
        assertThat(jedis.jsonArrLen("a", tags)).isEqualTo(1);

        assertThat(jedis.jsonMerge("a", Path.of(".box"), Map.of("m", 2))).isEqualTo("OK");
        assertThat(jedis.jsonObjKeys("a", Path.of(".box"))).containsExactly("n", "tags", "m");
        assertThat(jedis.jsonObjLen("a")).isEqualTo(5);
        assertThat(jedis.jsonObjLen("{a}missing")).isNull();
        assertThat(jedis.jsonDebugMemory("a")).isGreaterThan(jedis.jsonDebugMemory("a", name));
        assertThat(jedis.jsonClear("a", tags)).isEqualTo(1);
        assertThat(jedis.jsonDel("a", Path.of(".box"))).isEqualTo(1);
        assertThat(jedis.jsonObjKeys("a")).containsExactly("name", "n", "ok", "tags");
    }

    static void filters(UnifiedJedis jedis) {
        assertThat(jedis.bfReserve("ids", 0.0001, 2, new BFReserveParams().expansion(4)))
                .isEqualTo("OK");
        assertThatThrownBy(() -> jedis.bfReserve("ids", 0.01, 10)).hasMessage("ERR item exists");
        assertThat(jedis.bfAdd("ids", "1")).isTrue();
        assertThat(jedis.bfMAdd("ids", "1", "2")).containsExactly(false, true);
        assertThat(jedis.bfInsert("ids", "2", "3")).containsExactly(false, true);
        assertThat(jedis.bfExists("ids", "3")).isTrue();
        assertThat(jedis.bfMExists("ids", "1", "4")).containsExactly(true, false);
        assertThat(jedis.bfCard("ids")).isEqualTo(3);
        assertThat(jedis.bfInfo("ids"))
                .containsAllEntriesOf(Map.of(
                        "Capacity",
                        10L,
                        "Number of filters",
                        2L,
                        "Number of items inserted",
                        3L,
                        "Expansion rate",
                        4L));

        BFInsertParams one = new BFInsertParams().capacity(1).error(0.0001).nonScaling();
        assertThat(jedis.bfInsert("one", one, "1", "2"))
                .as("null stands for the error")
                .containsExactly(true, null);
        assertThatThrownBy(() -> jedis.bfInsert("none", new BFInsertParams().noCreate(), "1"))
                .hasMessage("ERR not found");
        assertThatThrownBy(() -> jedis.bfScanDump("ids", 0)).hasMessageContaining("DUMP and RESTORE");
        assertThatThrownBy(() -> jedis.bfLoadChunk("ids", 1, new byte[1])).hasMessageContaining("DUMP and RESTORE");
    }
}
