package dev.torc.commands.feature.caching;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.call.client.Client;
import dev.torc.peers.Large;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.hashing.Key;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TagsTest {
    private static final String NULL = "$-1\r\n";

    private final CommandFixture commands = new CommandFixture();

    @AfterEach
    void check() {
        commands.close();
    }

    private String run(String words) {
        return commands.run(words.split(" "));
    }

    @Test
    void invalidatedKeysAreMissingEverywhere() {
        run("set a 1 tags 2 user:1 page");
        run("set b 2 tags 1 page px 100000");
        run("set c 3");
        assertThat(run("invalidate tag user:1 other")).isEqualTo("+OK\r\n");
        assertThat(run("exists a b c")).isEqualTo(":2\r\n");
        assertThat(run("keys *")).doesNotContain("a\r\n");
        assertThat(run("scan 0 count 1000")).doesNotContain("\r\na\r\n");
        run("invalidate tag page");
        assertThat(run("mget a b c")).isEqualTo("*3\r\n" + NULL + NULL + "$1\r\n3\r\n");
        assertThat(run("append a x")).isEqualTo(":1\r\n");
        assertThat(run("incr b")).isEqualTo(":1\r\n");
        assertThat(run("ttl b")).isEqualTo(":-1\r\n");
    }

    @Test
    void whatIsWrittenAfterwardsLives() {
        run("set a 1 tags 1 t");
        run("invalidate tag t");
        run("set a 2 tags 1 t");
        assertThat(run("get a")).isEqualTo("$1\r\n2\r\n");
        run("invalidate tag t");
        assertThat(run("get a")).isEqualTo(NULL);
        run("set a 3 tags 1 t");
        run("set a 4");
        run("invalidate tag t");
        assertThat(run("get a")).as("a plain SET has no tags").isEqualTo("$1\r\n4\r\n");
    }

    @Test
    void tagsStayWhereAValueChangesOrMoves() {
        String[] changes = {
            "set k 7 keepttl",
            "append k 0123456789012345678901234567890123456789",
            "setrange k 100 x",
            "incr k",
            "incrbyfloat k 0.5",
            "expire k 1000",
            "persist k",
            "getex k ex 100",
            "setbit k 9000 1",
        };
        for (String change : changes) {
            run("set k 1 tags 1 t");
            assertThat(run(change)).as(change).doesNotStartWith("-");
            assertThat(run("exists k")).isEqualTo(":1\r\n");
            run("invalidate tag t");
            assertThat(run("exists k")).as(change).isEqualTo(":0\r\n");
        }
        run("set k 1 tags 1 t");
        run("copy k copy");
        run("rename k renamed");
        run("copy copy copy db 3");
        run("invalidate tag t");
        assertThat(run("exists copy renamed")).isEqualTo(":0\r\n");
        run("select 3");
        assertThat(run("exists copy")).isEqualTo(":0\r\n");
    }

    @Test
    void keysOfAnyTypeHaveTags() {
        run("hset h f v");
        run("rpush l a b c");
        run("zadd z 1 a");
        run("sadd s a");
        for (String key : new String[] {"h", "l", "z", "s"}) {
            assertThat(run("tag " + key + " t u")).isEqualTo(":1\r\n");
        }
        for (int i = 0; i < 300; i++) {
            run("hset h f" + i + " value" + i);
            run("rpush l " + i);
            run("zadd z " + i + " " + i);
            run("sadd s m" + i);
        }
        run("lpop l 290");
        assertThat(run("hget h f299")).isEqualTo("$8\r\nvalue299\r\n");
        run("invalidate tag u");
        assertThat(run("exists h l z s")).isEqualTo(":0\r\n");
        assertThat(run("tag h t")).isEqualTo(":0\r\n");
        assertThat(run("sadd s b")).isEqualTo(":1\r\n");
        assertThat(run("scard s")).isEqualTo(":1\r\n");
    }

    @Test
    void tagsAreAddedToThoseThatAreThere() {
        run("set k v tags 1 a");
        run("tag k b c");
        run("invalidate tag x");
        assertThat(run("exists k")).isEqualTo(":1\r\n");
        run("invalidate tag a");
        assertThat(run("exists k")).isEqualTo(":0\r\n");
    }

    @Test
    void wrongNumbersOfTagsAreRefused() {
        String error = "-ERR number of tags (expected: 1 to 50, followed by that many tags)\r\n";
        for (String tags : new String[] {"tags", "tags 0", "tags x y", "tags 2 a", "tags 51 a", "tags -1 a"}) {
            assertThat(run("set k v " + tags)).as(tags).isEqualTo(error);
        }
        assertThat(run("set k v tags 1 a b")).isEqualTo("-ERR syntax error\r\n");
        assertThat(run("set k v fresh 0")).isEqualTo("-ERR invalid expire time in 'set' command\r\n");
        assertThat(run("exists k")).isEqualTo(":0\r\n");
    }

    @Test
    void watchNoticesAnInvalidation() {
        Client other = commands.newClient();
        run("set k v tags 1 t");
        run("watch k");
        commands.run(other, "invalidate", "tag", "t");
        run("multi");
        run("set x 1");
        assertThat(run("exec")).isEqualTo("*-1\r\n");
    }

    @Test
    void deadEntriesAreFreedAndTheirTagsForgotten() {
        for (int i = 0; i < 2_000; i++) {
            run("set k" + i + " v tags 1 " + (i % 2 == 0 ? "even" : "odd") + (i % 3 == 0 ? " px 1000000" : ""));
        }
        run("invalidate tag even");
        assertThat(run("dbsize")).isEqualTo(":2000\r\n");
        sweep();
        assertThat(run("dbsize")).isEqualTo(":1000\r\n");
        assertThat(commands.keyspace().invalidations().figures().remembered()).isEqualTo(1);
        commands.advance(100_000);
        sweep();
        assertThat(commands.keyspace().invalidations().figures().remembered()).isZero();
        assertThat(run("exists k1 k2")).isEqualTo(":1\r\n");
    }

    private void sweep() {
        Upkeep.sweep(commands);
    }

    @Test
    void aPatternIsDeletedInTheBackground() {
        for (int i = 0; i < 3_000; i++) {
            run("set " + (i % 2 == 0 ? "page:" : "user:") + i + " v");
        }
        assertThat(run("invalidate match page:*")).isEqualTo("+OK\r\n");
        assertThat(run("invalidate status")).contains("page:*");
        while (PatternInvalidations.of(commands.server()).run(commands.nowMs())) {}
        assertThat(run("dbsize")).isEqualTo(":1500\r\n");
        assertThat(run("exists page:2 user:1")).isEqualTo(":1\r\n");
        assertThat(run("invalidate status")).doesNotContain("page:*");
    }

    @Test
    void theNextPrimaryGoesOnWithAPattern() {
        try (CommandFixture replica = new CommandFixture()) {
            Key flyweight = new Key();
            commands.keyspace().sink((Change change) -> ChangeReplay.apply(replica.keyspace(), change, flyweight, 0));
            run("set page:1 v");
            run("set user:1 v");
            run("invalidate match page:*");
            commands.keyspace().sink(null); // it dies

            assertThat(replica.run("invalidate", "status")).contains("page:*");
            while (PatternInvalidations.of(replica.server()).run(replica.nowMs())) {}
            assertThat(replica.run("exists", "page:1")).isEqualTo(":0\r\n");
            assertThat(replica.run("exists", "user:1")).isEqualTo(":1\r\n");
            assertThat(replica.run("invalidate", "status")).doesNotContain("page:*");
        }
    }

    @Test
    void aPatternThatComesAgainDuringItsWalkIsWalkedAgain() {
        for (int i = 0; i < 3_000; i++) {
            run("set page:" + i + " v");
        }
        run("invalidate match page:*");
        assertThat(PatternInvalidations.of(commands.server()).run(commands.nowMs()))
                .isTrue();
        for (int i = 0; i < 3_000; i++) {
            run("set page:" + i + " v");
        }
        run("invalidate match page:*");
        while (PatternInvalidations.of(commands.server()).run(commands.nowMs())) {}
        assertThat(run("dbsize")).isEqualTo(":0\r\n");
        assertThat(run("invalidate match " + "x".repeat(495))).startsWith("-ERR pattern too long");
    }

    @Test
    void dumpsKeepTagsAndWhatWasInvalidatedStaysSo() {
        run("set k v tags 1 t");
        String dump = commands.run("dump", "k");
        String payload = dump.substring(dump.indexOf('\n') + 1, dump.length() - 2);
        assertThat(commands.run("restore", "r", "0", payload)).isEqualTo("+OK\r\n");
        assertThat(run("get r")).isEqualTo("$1\r\nv\r\n");
        run("invalidate tag t");
        assertThat(run("get r")).isEqualTo(NULL);
        assertThat(commands.run("restore", "r", "0", payload)).isEqualTo("+OK\r\n");
        assertThat(run("get r")).as("the dump is older than the invalidation").isEqualTo(NULL);
    }

    /** Compares random commands with a model of each key's tags, and with a replica that applies their effects. */
    @Large
    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void aReplicaAgreesWhateverHappens(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Map<String, Integer> tagOf = new HashMap<>();
        try (CommandFixture replica = new CommandFixture()) {
            Key flyweight = new Key();
            commands.keyspace().sink((Change change) -> ChangeReplay.apply(replica.keyspace(), change, flyweight, 0));
            for (int i = 0; i < 20_000; i++) {
                String key = "k" + random.nextInt(200);
                int tag = random.nextInt(20);
                switch (random.nextInt(12)) {
                    case 0 -> {
                        run("invalidate tag t" + tag);
                        tagOf.values().removeIf(t -> t == tag);
                    }
                    case 1 -> {
                        run("del " + key);
                        tagOf.remove(key);
                    }
                    case 2 -> {
                        run("append " + key + " " + "x".repeat(random.nextInt(60) + 1));
                        tagOf.putIfAbsent(key, -1);
                    }
                    case 3 -> {
                        run("set " + key + " plain");
                        tagOf.put(key, -1);
                    }
                    case 4 -> {
                        if (random.nextInt(20) == 0) {
                            commands.advance(40_000);
                        }
                        sweep();
                    }
                    default -> {
                        run("set " + key + " " + "v".repeat(random.nextInt(60) + 1) + " tags 1 t" + tag);
                        tagOf.put(key, tag);
                    }
                }
                assertThat(run("exists " + key))
                        .as("seed %d, step %d, %s", seed, i, key)
                        .isEqualTo(tagOf.containsKey(key) ? ":1\r\n" : ":0\r\n");
                assertThat(replica.run("get", key)).isEqualTo(run("get " + key));
            }
        }
    }

    @Test
    void tagsOfAKeyAreCounted() {
        run("set a 1 tags 2 user:1 page");
        run("set b 2");
        assertThat(run("torc tags a")).isEqualTo(":2\r\n");
        assertThat(run("torc tags a page other")).isEqualTo(":1\r\n");
        assertThat(run("torc tags b page")).isEqualTo(":0\r\n");
        run("invalidate tag page");
        assertThat(run("torc tags a")).as("a missing key").isEqualTo(":0\r\n");
    }
}
