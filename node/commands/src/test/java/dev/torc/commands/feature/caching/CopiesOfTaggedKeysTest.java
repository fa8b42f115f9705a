package dev.torc.commands.feature.caching;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.feature.server.DataDigest;
import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.DivergedValueException;
import dev.torc.store.KeyGuard;
import dev.torc.store.Keyspace;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.Xxh3;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A copy that repeats changes has its origin's keys, although the two remember different invalidations. */
class CopiesOfTaggedKeysTest {
    private final CommandFixture origin = new CommandFixture();
    private final CommandFixture copy = new CommandFixture();
    private final Key key = new Key();

    @AfterEach
    void close() {
        origin.close();
        copy.close();
    }

    private void follow() {
        origin.keyspace().sink(change -> ChangeReplay.apply(copy.keyspace(), change, key, 0));
    }

    /** Lets the origin sweep, and forget its invalidations. */
    private void forget() {
        origin.advance(3_600_000);
        Upkeep.sweep(origin);
    }

    @Test
    void aKeyThatIsRestoredAfterItsInvalidationWasForgottenLives() {
        follow();
        origin.run("rpush", "list", "a");
        origin.run("tag", "list", "t");
        String dump = origin.run("dump", "list");
        origin.run("invalidate", "tag", "t");
        forget();
        origin.run("restore", "list", "0", dump.substring(dump.indexOf('\n') + 1, dump.length() - 2));

        assertThat(origin.run("rpush", "list", "b")).isEqualTo(":2\r\n");
        assertThat(copy.run("llen", "list")).isEqualTo(":2\r\n");
        origin.run("invalidate", "tag", "t");
        assertThat(copy.run("llen", "list")).isEqualTo(":0\r\n");
    }

    @Test
    void aKeyThatIsRestoredSoonAfterItsInvalidationEndsOnBoth() {
        follow();
        origin.run("set", "k", "v", "tags", "1", "t");
        String dump = origin.run("dump", "k");
        origin.run("invalidate", "tag", "t");
        Upkeep.sweep(origin);
        origin.run("restore", "k", "0", dump.substring(dump.indexOf('\n') + 1, dump.length() - 2));

        assertThat(copy.run("exists", "k")).isEqualTo(":0\r\n");
        assertThat(origin.run("exists", "k")).isEqualTo(":0\r\n");
    }

    /** The journal can have the two in this order, because the invalidation does not lock the key's partition. */
    @Test
    void aKeyThatGetsATagDuringItsInvalidationLivesOnBoth() {
        origin.keyspace().sink(change -> {
            if (change.effect() == Change.Effect.INVALIDATE) {
                copy.run("set", "k", "v", "tags", "1", "t");
            }
            ChangeReplay.apply(copy.keyspace(), change, key, 0);
        });
        origin.run("invalidate", "tag", "t");

        assertThat(copy.run("exists", "k")).isEqualTo(":1\r\n");
    }

    @Test
    void effectsOfEarlierVersionsEndKeysByHalfAHashOrAllTaggedKeys() {
        copy.run("set", "a", "v", "tags", "1", "t");
        copy.run("set", "b", "v", "tags", "1", "u");
        copy.run("set", "plain", "v");
        try (NativeBuffer tag = NativeBuffer.copyOf("t   ")) {
            tag.putInt(0, (int) Xxh3.hash(tag.address(), 1));
            Change effect = new Change().begin(Change.Effect.INVALIDATE, Change.Cause.COMMAND, 0, 0);
            ChangeReplay.apply(
                    copy.keyspace(), effect.value(0, 0, tag.address(), 4).number(5), key, 0);
            assertThat(copy.run("exists", "a")).isEqualTo(":0\r\n");
            assertThat(copy.run("exists", "b")).isEqualTo(":1\r\n");

            ChangeReplay.apply(copy.keyspace(), effect.value(0, 0, 0, 0).number(6), key, 0);
        }
        copy.run("set", "later", "v", "tags", "1", "u");
        Upkeep.sweep(copy);
        assertThat(copy.run("dbsize")).isEqualTo(":2\r\n");
        assertThat(copy.run("exists", "plain", "later")).isEqualTo(":2\r\n");
    }

    @Test
    void fieldsOfAnInvalidatedHashExpireWithoutAChange() {
        follow();
        origin.run("hsetex", "h", "px", "10", "fields", "1", "f", "v");
        origin.run("tag", "h", "t");
        origin.run("invalidate", "tag", "t");
        List<Change.Effect> effects = new ArrayList<>();
        origin.keyspace().sink(change -> effects.add(change.effect()));
        expireAll();

        assertThat(effects).isEmpty();
        assertThat(origin.keyspace().size(0)).isZero();
    }

    @Test
    void expiredFieldsOfAHashThatIsGoneAreSkippedIfAnEarlierVersionReportsThem() {
        origin.run("hsetex", "h", "px", "10", "fields", "1", "f", "v");
        origin.keyspace()
                .sink(change -> ChangeReplay.apply(copy.keyspace(), change.sizeBefore(Change.UNKNOWN), key, 0));
        expireAll();

        assertThat(origin.keyspace().size(0)).isZero();
        assertThat(copy.keyspace().size(0)).isZero();
    }

    @Test
    void aPatternThatTheJournalHasEndedIsNotWalkedAfterTheLoad() {
        PatternInvalidations loading = PatternInvalidations.of(copy.server());
        copy.keyspace().hold(Keyspace.Hold.LOADING, true);
        follow();
        origin.run("invalidate", "match", "page:*");
        loading.run(copy.nowMs());
        while (PatternInvalidations.of(origin.server()).run(origin.nowMs())) {}
        origin.run("set", "page:1", "new");
        copy.keyspace().hold(Keyspace.Hold.LOADING, false);
        while (loading.run(copy.nowMs())) {}

        assertThat(copy.run("exists", "page:1")).isEqualTo(":1\r\n");
    }

    private void expireAll() {
        origin.advance(100);
        for (int i = 0; i < origin.keyspace().partitions(); i++) {
            origin.keyspace().expireSome(i, origin.nowMs(), 100_000);
        }
    }

    @Test
    void rangesAndValuesThatDoNotFitAreRefused() {
        copy.run("rpush", "k", "a");
        Random random = new Random(1);
        try (NativeBuffer name = NativeBuffer.copyOf("k");
                NativeBuffer value = NativeBuffer.confined(16)) {
            Change range = new Change()
                    .begin(Change.Effect.SET_RANGE, Change.Cause.COMMAND, 0, 0)
                    .key(name.address(), 1)
                    .value(0, 0, value.address(), 16);
            assertThatThrownBy(() -> ChangeReplay.apply(copy.keyspace(), range, key, 0))
                    .isInstanceOf(DivergedValueException.class);
            for (int i = 0; i < 1_000; i++) {
                Memory.putInt(value.address(), 2 * (13 + random.nextInt(1_000))); // more entries than bytes
                Memory.putLong(value.address() + 4, random.nextLong());
                int type = i % 7 == 6 ? Record.LAST_OPAQUE + 1 : Record.LIST + i % 7;
                Change set = new Change()
                        .begin(Change.Effect.SET, Change.Cause.COMMAND, 0, 0)
                        .key(name.address(), 1)
                        .value(type, 0, value.address(), 16);
                assertThatThrownBy(() -> ChangeReplay.apply(copy.keyspace(), set, key, 0))
                        .isInstanceOf(DivergedValueException.class);
            }
        }
        assertThat(copy.run("lindex", "k", "0")).isEqualTo("$1\r\na\r\n");
    }

    /** Changes of rows that were made for a stream with other numbers, by a version that does not tell sizes. */
    @Test
    void aStreamWithRowsOfAnotherOneGivesErrors() {
        for (CommandFixture each : new CommandFixture[] {origin, copy}) {
            each.run("xadd", "s", "1", "f", "v");
            each.run("xgroup", "create", "s", "g", "0");
        }
        origin.run("xadd", "s", "2", "a", "1", "b", "2");
        origin.run("xgroup", "createconsumer", "s", "g", "ann");
        origin.keyspace()
                .sink(change -> ChangeReplay.apply(copy.keyspace(), change.sizeBefore(Change.UNKNOWN), key, 0));
        origin.run("xadd", "s", "3", "a", "1", "b", "2");
        origin.run("xreadgroup", "group", "g", "ann", "count", "1", "streams", "s", ">");

        assertThat(copy.run("xrange", "s", "-", "+")).startsWith("-ERR");
        assertThat(copy.run("xpending", "s", "g", "-", "+", "10")).startsWith("-ERR");
        assertThat(copy.run("xinfo", "stream", "s", "full")).startsWith("-ERR");
    }

    /** So many fields expire at once that they are removed in several steps, while one of them is written again. */
    @Test
    void fieldsThatExpireTogetherAreRemovedAlike() {
        List<String> set = new ArrayList<>(List.of("hsetex", "h", "px", "10", "fields", "10400"));
        for (int i = 0; i < 10_400; i++) {
            set.addAll(List.of("f" + i, "v"));
        }
        origin.run(set.toArray(String[]::new));
        origin.run("hset", "h", "living", "v");
        String dump = origin.run("dump", "h");
        origin.run("del", "h");
        Keyspace other = new Keyspace(16, 16, copy.keyspace().pages(), new Random(2)::nextLong, origin.nowMs());
        origin.keyspace().sink(change -> {
            KeyGuard guard = KeyGuard.replace(null); // it knows the key by its hash in the origin
            ChangeReplay.apply(other, change, key, 0);
            KeyGuard.replace(guard);
        });
        origin.run("restore", "h", "0", dump.substring(dump.indexOf('\n') + 1, dump.length() - 2));
        origin.advance(100);
        origin.run("hget", "h", "living"); // removes the first 10,000 fields
        assertThat(digest(other)).isEqualTo(digest(origin.keyspace()));
        set.subList(0, 6).clear();
        set.addAll(0, List.of("hset", "h"));
        origin.run(set.subList(0, 2_002).toArray(String[]::new));

        assertThat(origin.run("hlen", "h")).isEqualTo(":1001\r\n");
        assertThat(digest(other)).isEqualTo(digest(origin.keyspace()));
    }

    private static String digest(Keyspace keyspace) {
        keyspace.lockAll();
        try {
            return new DataDigest().ofEverything(keyspace, Long.MIN_VALUE);
        } finally {
            keyspace.unlockAll();
        }
    }
}
