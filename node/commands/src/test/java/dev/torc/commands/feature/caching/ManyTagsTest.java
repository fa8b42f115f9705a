package dev.torc.commands.feature.caching;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.Invalidations;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.TagHash;
import dev.torc.store.tags.TagFigures;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Floods of invalidations end only the entries that have their tags, and take bounded memory. */
class ManyTagsTest {
    private static final String OK = "+OK\r\n";
    private static final String NULL = "$-1\r\n";

    /** With hashes of 32 bits, ten million invalidations would end about 46 of so many entries. */
    private static final int ENTRIES = 20_000;

    private final CommandFixture commands = new CommandFixture();
    private final Invalidations invalidations = commands.keyspace().invalidations();
    private final SplittableRandom random = new SplittableRandom(45);

    @AfterEach
    void close() {
        commands.close();
    }

    private String run(String words) {
        return commands.run(words.split(" "));
    }

    private String lease(String key) {
        return run("fetch " + key + " lease 60000").split("\r\n", -1)[3];
    }

    private void store(String family, int count) {
        for (int i = 0; i < count; i++) {
            run("set " + family + ":" + i + " v tags 1 " + family + i);
        }
    }

    private static long living(CommandFixture server, String family, int count) {
        return IntStream.range(0, count)
                .filter(i -> server.run("exists", family + ":" + i).equals(":1\r\n"))
                .count();
    }

    /** Invalidates tags that nobody has. Their hashes are random, as those of names are. */
    private void flood(int tags) {
        invalidations.invalidate(
                _ -> TagHash.unmarked(random.nextLong()), tags, Change.Cause.COMMAND, commands.nowMs());
    }

    @Large
    @Test
    void entriesWithOtherTagsLiveThroughTenMillionInvalidationsAlsoOnACopy() {
        try (CommandFixture copy = new CommandFixture()) {
            Key key = new Key();
            commands.keyspace().sink(change -> ChangeReplay.apply(copy.keyspace(), change, key, copy.nowMs()));
            store("kept", ENTRIES);
            store("gone", 1);
            long bytes = invalidations.figures().bytes();

            flood(5_000_000);
            assertThat(invalidations.figures().bytes()).isEqualTo(bytes);
            run("invalidate tag gone0");
            flood(5_000_000);

            assertThat(invalidations.figures().hits()).isEqualTo(1);
            assertThat(invalidations.figures().remembered()).isEqualTo(1);
            for (CommandFixture server : List.of(copy, commands)) {
                assertThat(living(server, "kept", ENTRIES)).isEqualTo(ENTRIES);
                assertThat(living(server, "gone", 1)).isZero();
            }
        }
    }

    @Nightly
    @Test
    void entriesAndLeasesLiveThroughAHundredThousandInvalidationsASecondForFiveMinutes() {
        commands.keyspace().memory().maxmemory(128 << 20);
        store("kept", ENTRIES);
        long bytesMost = 0;
        for (int second = 0; second < 300; second++) {
            String loaded = lease("loaded:" + second);
            String overtaken = lease("overtaken");
            store("gone", 10);
            run("invalidate tag old" + second + " gone0 gone1 gone2 gone3 gone4");
            for (int tenth = 0; tenth < 10; tenth++) {
                flood(10_000);
                commands.advance(100);
            }
            assertThat(run("set loaded:" + second + " v tags 1 new lease " + loaded))
                    .isEqualTo(OK);
            assertThat(run("set overtaken v tags 1 old" + second + " lease " + overtaken))
                    .isEqualTo(NULL);
            assertThat(living(commands, "gone", 10)).isEqualTo(5);
            bytesMost = Math.max(bytesMost, invalidations.figures().bytes());
            if (second % 10 == 0) {
                Upkeep.sweep(commands);
            }
        }

        assertThat(living(commands, "kept", ENTRIES)).isEqualTo(ENTRIES);
        assertThat(living(commands, "loaded", 300)).isEqualTo(300);
        assertThat(invalidations.figures().voidedLeases()).isZero();
        assertThat(bytesMost).isLessThan(9 << 20);
    }

    @Test
    void ifTagsOutgrowTheirMemoryOldLeasesAreVoidedAndCountedAndNoEntryEnds() {
        commands.keyspace().memory().maxmemory(8 << 20);
        store("kept", 1_000);
        String old = lease("old");
        flood(300_000);
        String young = lease("young");
        flood(1_000);

        assertThat(invalidations.figures().bytes()).isLessThan(600 << 10);
        assertThat(run("set old v tags 1 t lease " + old)).isEqualTo(NULL);
        assertThat(run("set young v tags 1 t lease " + young)).isEqualTo(OK);
        assertThat(invalidations.figures().voidedLeases()).isEqualTo(1);
        assertThat(invalidations.figures().dropped()).isGreaterThan(250_000);
        assertThat(living(commands, "kept", 1_000)).isEqualTo(1_000);
    }

    @Test
    void tablesCountAsDataAndSweepsFreeThem() {
        long empty = commands.keyspace().memory().usedBytes();
        lease("open");
        flood(100_000);
        assertThat(commands.keyspace().memory().usedBytes() - empty).isGreaterThan(100_000 * 16);
        run("del open");
        store("gone", ENTRIES);
        List<String> all = new ArrayList<>(List.of("invalidate", "tag"));
        IntStream.range(0, ENTRIES).forEach(i -> all.add("gone" + i));
        commands.run(all.toArray(String[]::new));
        store("deleted", 100);
        IntStream.range(0, 100).forEach(i -> run("del deleted:" + i));

        commands.advance(61_000);
        for (int i = 0; i < 64; i++) {
            Upkeep.sweep(commands);
        }

        assertThat(run("dbsize")).isEqualTo(":0\r\n");
        assertThat(invalidations.figures())
                .extracting(TagFigures::used, TagFigures::remembered, TagFigures::bytes)
                .containsOnly(0L);
    }

    @Test
    void eachOfAKeysTagsEndsItHoweverManyItHas() {
        for (int count : new int[] {1, 2, 24, 25, 48, 49, 50}) {
            List<String> set = new ArrayList<>(List.of("set", "k", "v", "tags", Integer.toString(count)));
            IntStream.range(0, count).forEach(i -> set.add("t" + i));
            for (int i = 0; i < count; i++) {
                commands.run(set.toArray(String[]::new));
                run("tag k t0");
                assertThat(run("torc tags k")).isEqualTo(":" + count + "\r\n");
                run("invalidate tag t" + i);
                assertThat(run("exists k")).as("tag %d of %d", i, count).isEqualTo(":0\r\n");
            }
        }
    }
}
