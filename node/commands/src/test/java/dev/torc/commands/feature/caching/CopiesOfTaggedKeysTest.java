package dev.torc.commands.feature.caching;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.feature.server.DataDigest;
import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.Key;
import dev.torc.store.KeyGuard;
import dev.torc.store.Keyspace;
import dev.torc.store.MisfitException;
import dev.torc.store.Record;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A copy that repeats changes has its origin's keys, although the two remember different invalidations. */
class CopiesOfTaggedKeysTest {
    /** More tags than a server remembers. */
    private static final int TOO_MANY = 600_000;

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

    private static void invalidateRandomTags(CommandFixture server, int count, long seed) {
        Random random = new Random(seed);
        Keyspace keyspace = server.keyspace();
        keyspace.lockAll();
        try (NativeBuffer tags = NativeBuffer.confined(4L * count)) {
            for (int i = 0; i < count; i++) {
                Memory.putInt(tags.address() + 4L * i, random.nextInt());
            }
            keyspace.invalidate(tags.address(), count, keyspace.invalidations().next(server.nowMs()));
        } finally {
            keyspace.unlockAll();
        }
    }

    /** Lets the origin sweep, and forget its invalidations. */
    private void forget() {
        Keyspace keyspace = origin.keyspace();
        while (keyspace.invalidations().tags() > 0) {
            keyspace.tidyInvalidations(origin.nowMs() + 3_600_000);
            keyspace.lockAll();
            for (int i = 0; i < keyspace.partitions(); i++) {
                keyspace.partition(i).sweepDead(Integer.MAX_VALUE);
            }
            keyspace.unlockAll();
        }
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
    void aCopyThatGetsManyTagsInAShortTimeEndsOnlyTheirKeys() {
        follow();
        origin.run("set", "dead", "v", "tags", "1", "u");
        origin.run("set", "living", "v", "tags", "1", "t");
        origin.run("invalidate", "tag", "u");
        for (int round = 0; round < 4; round++) {
            invalidateRandomTags(origin, TOO_MANY / 2, round);
            forget();
        }

        assertThat(origin.run("exists", "living")).isEqualTo(":1\r\n");
        assertThat(copy.run("exists", "living")).isEqualTo(":1\r\n");
        assertThat(copy.run("exists", "dead")).isEqualTo(":0\r\n");
    }

    @Test
    void aCopyHearsThatItsOriginHasEndedAllTaggedKeys() {
        invalidateRandomTags(origin, TOO_MANY / 2, 1);
        follow();
        origin.run("set", "k", "v", "tags", "1", "t");
        invalidateRandomTags(origin, TOO_MANY / 2, 2);

        // The copy comes first, because a look at the origin's dead key would send it a DELETE.
        assertThat(copy.run("exists", "k")).isEqualTo(":0\r\n");
        assertThat(origin.run("exists", "k")).isEqualTo(":0\r\n");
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
        loading.run(copy.keyspace(), copy.nowMs());
        while (PatternInvalidations.of(origin.server()).run(origin.keyspace(), origin.nowMs())) {}
        origin.run("set", "page:1", "new");
        copy.keyspace().hold(Keyspace.Hold.LOADING, false);
        while (loading.run(copy.keyspace(), copy.nowMs())) {}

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
                    .isInstanceOf(MisfitException.class);
            for (int i = 0; i < 1_000; i++) {
                Memory.putInt(value.address(), 2 * (13 + random.nextInt(1_000))); // more entries than bytes
                Memory.putLong(value.address() + 4, random.nextLong());
                Change set = new Change()
                        .begin(Change.Effect.SET, Change.Cause.COMMAND, 0, 0)
                        .key(name.address(), 1)
                        .value(Record.LIST + i % 7, 0, value.address(), 16);
                assertThatThrownBy(() -> ChangeReplay.apply(copy.keyspace(), set, key, 0))
                        .isInstanceOf(MisfitException.class);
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
