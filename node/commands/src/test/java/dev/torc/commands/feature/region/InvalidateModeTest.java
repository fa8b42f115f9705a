package dev.torc.commands.feature.region;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.store.hashing.Xxh3;
import java.lang.foreign.Arena;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InvalidateModeTest {
    private static final String NULL = "$-1\r\n";

    private final Region eu = new Region("eu");
    private final Region us = new Region("us");

    @AfterEach
    void check() {
        eu.close();
        us.close();
    }

    @Test
    void anotherRegionForgetsAnOldValue() {
        us.run("set k old");
        eu.run("set k new");
        assertThat(eu.tell(us, "k")).isEqualTo("1");
        assertThat(us.run("get k")).isEqualTo(NULL);
        assertThat(eu.tell(us, "k")).as("again").isEqualTo("0");
    }

    @Test
    void aDeletedKeyIsForgottenToo() {
        eu.run("set k v");
        us.run("set k v");
        eu.run("del k");
        assertThat(eu.tell(us, "k")).isEqualTo("1");
        assertThat(us.run("exists k")).isEqualTo(":0\r\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "set k v",
                "set k 12",
                "rpush k a b c",
                "hset k f 1 g 2",
                "zadd k 1 a 2.5 b",
                "sadd k 1 2 x",
                "xadd k 1-1 f v",
            })
    void regionsThatLoadTheSameValueKeepIt(String load) {
        eu.run(load);
        us.run(load);
        us.run("expire k 100");
        assertThat(eu.tell(us, "k")).isEqualTo("0");
        assertThat(us.tell(eu, "k")).isEqualTo("0");
        assertThat(us.run("exists k")).isEqualTo(":1\r\n");
    }

    /** The events of the first release with regions. Another digest would make mixed regions forget equal values. */
    @ParameterizedTest
    @CsvSource({
        "set k v, 017e306c090918f509",
        "rpush k a 2 c, 01f8349db28c97d830",
        "sadd k 1 2 x, 0178759f43ab900cb5",
        "zadd k 1 a 2.5 b, 01d4584e8a353a10b5",
        "hset k f 1 g 2, 01fd6dd2055c4afa29",
        "hsetex k ex 100 fields 2 f 1 g 2, 01fd6dd2055c4afa29",
        "xadd k 1-2 f v g 3, 01c3718217aca5194a",
    })
    void digestsStayAsTheyWereReleased(String load, String event) {
        eu.run(load);
        assertThat(HexFormat.of().formatHex(eu.event("k").getBytes(StandardCharsets.ISO_8859_1)))
                .isEqualTo(event);
    }

    @Test
    void theOrderOfMembersDoesNotCountButThatOfElementsDoes() {
        eu.run("sadd s a b c");
        us.run("sadd s c a b");
        assertThat(eu.tell(us, "s")).isEqualTo("0");
        eu.run("rpush l a b");
        us.run("rpush l b a");
        assertThat(eu.tell(us, "l")).isEqualTo("1");
    }

    @Test
    void theSameValueWithOtherTagsIsForgotten() {
        eu.run("set k v tags 2 a b");
        us.run("set k v tags 2 b a");
        assertThat(eu.tell(us, "k")).isEqualTo("0");
        us.run("set k v tags 1 a");
        assertThat(eu.tell(us, "k")).isEqualTo("1");
    }

    @Test
    void invalidatedTagsReachOtherRegions() {
        us.run("set k v tags 1 t");
        us.run("set other v");
        assertThat(us.run("region forget tag 1234 " + hash("t"))).isEqualTo("+OK\r\n");
        assertThat(us.run("exists k other")).isEqualTo(":1\r\n");
        assertThat(us.run("region forget tag x")).contains("a number of 32 bits");
    }

    private static int hash(String tag) {
        try (Arena arena = Arena.ofConfined()) {
            return (int) Xxh3.hash(arena.allocateFrom(tag).address(), tag.length());
        }
    }

    @Test
    void forgetsWholeSlots() {
        for (int i = 0; i < 1_000; i++) {
            us.run("set key:" + i + " v");
        }
        us.run("select 1");
        us.run("set elsewhere v");
        for (int first = 0; first < 16_384; first += 256) {
            assertThat(us.run("region forget slots " + first + " " + (first + 255)))
                    .isEqualTo("+OK\r\n");
        }
        assertThat(us.run("dbsize")).as("other databases stay").isEqualTo(":1\r\n");
        us.run("select 0");
        assertThat(us.run("dbsize")).isEqualTo(":0\r\n");
        assertThat(us.run("region forget slots 0 256")).contains("at most 256 slots");
    }

    @Test
    void badRequestsGetClearErrors() {
        assertThat(us.merge("k", "x")).contains("no event that this version knows");
        assertThat(us.run("region merge k e l")).contains("a key without its event");
        assertThat(us.run("config set region mars")).contains("expected: one of those in regions: eu us ap");
        assertThat(us.run("config set regions eu=1,us=1")).contains("expected: a region's name and its number");
        us.commands.run("config", "set", "region", "");
        assertThat(us.run("region changed k")).contains("this server has no region");
    }

    @Test
    void valuesThatClientsOnlyLoadNeedNotBeTold() {
        List<String> told = new ArrayList<>();
        eu.commands.keyspace().sink(change -> told.add(change.isLoad() ? "loaded" : "changed"));
        String token = token();
        assertThat(eu.run("set k v lease " + token)).isEqualTo("+OK\r\n");
        eu.run("set k w");
        assertThat(told).containsExactly("loaded", "changed");
        eu.commands.run("config", "set", "region-replicate", "*");
        eu.run("del k");
        token = token();
        told.clear();
        assertThat(eu.run("set k v lease " + token)).isEqualTo("+OK\r\n");
        assertThat(told)
                .as("others get replicated values")
                .doesNotContain("loaded")
                .isNotEmpty();
    }

    @Test
    void aClientThatLoadsTheOldValueMustNotStoreIt() {
        String token = token();
        eu.run("set k new");
        eu.tell(us, "k");
        eu.run("del k");
        String own = us.run("fetch k").lines().toList().getLast();
        eu.tell(us, "k");
        assertThat(us.run("set k old lease " + own)).isEqualTo(NULL);
        assertThat(eu.run("set k old lease " + token)).isEqualTo(NULL);
    }

    /** Asks for the missing value and returns the right to load it. */
    private String token() {
        return eu.run("fetch k").lines().toList().getLast().replace(":", "");
    }
}
