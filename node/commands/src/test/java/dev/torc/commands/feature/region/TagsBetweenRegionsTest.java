package dev.torc.commands.feature.region;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.FakeProcess;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.InvalidatedTags;
import dev.torc.store.hashing.Key;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An invalidation of a tag and the values with that tag reach another region in any order. */
class TagsBetweenRegionsTest {
    private static final String THERE = ":1\r\n";
    private static final String GONE = ":0\r\n";

    private final Region eu = new Region("eu", "region-replicate", "r:*");
    private final Region us = new Region("us", "region-replicate", "r:*");

    @AfterEach
    void close() {
        eu.close();
        us.close();
    }

    /** Invalidates the tag t in eu, and returns the command that a relay makes of it. */
    private String invalidate() {
        return invalidate("tag");
    }

    private String invalidate(String what) {
        StringBuilder command = new StringBuilder("region invalidate eu");
        eu.commands.keyspace().sink(change -> {
            if (change.effect() == Change.Effect.INVALIDATE) {
                command.append(" " + InvalidatedTags.tag(change, 0) + " " + change.number());
            }
        });
        eu.run("invalidate " + what + " t");
        eu.commands.keyspace().sink(null);
        return command.toString();
    }

    @ParameterizedTest
    @CsvSource({
        "true, 0, 5000, tag",
        "true, 5000, 0, tag",
        "false, 0, 5000, tag",
        "false, 5000, 0, tag",
        "true, 0, 5000, family",
        "false, 0, 5000, family"
    })
    void replicatedValuesEndIfTheyAreOlderAtTheOrigin(boolean isTagFirst, long euAheadMs, long usAheadMs, String what) {
        eu.commands.advance(euAheadMs);
        us.commands.advance(usAheadMs);
        us.run("set local v tags 1 t");
        eu.run("set r:old v tags 1 t");
        String old = eu.event("r:old");
        String invalidation = invalidate(what);
        eu.run("set r:new v tags 1 t");

        if (isTagFirst) {
            us.run(invalidation);
        }
        us.merge("r:old", old);
        eu.tell(us, "r:new");
        us.run("set loaded v tags 1 t");
        if (!isTagFirst) {
            us.run(invalidation);
        }

        assertThat(us.run("exists r:old local")).isEqualTo(GONE);
        assertThat(us.run("exists r:new")).isEqualTo(THERE);
        assertThat(us.run("exists loaded")).isEqualTo(isTagFirst ? THERE : GONE);
    }

    @ParameterizedTest
    @CsvSource({"t", "unused", "earlier"})
    void aFurtherTagDoesNotSaveAValueFromAnInvalidationOnItsWay(String further) {
        us.run("set r:k v tags 1 t");
        us.run("invalidate tag earlier");
        hearAllInUs(us.commands.nowMs() + 1);
        eu.commands.advance(10);
        String invalidation = invalidate();
        us.commands.advance(20);
        us.run("invalidate tag other");

        us.run("tag r:k " + further);
        assertThat(us.run("exists r:k")).isEqualTo(THERE);
        us.run(invalidation);

        assertThat(us.run("exists r:k")).isEqualTo(GONE);
    }

    @Test
    void aValueEndsIfItsFurtherTagWasInvalidatedLaterThanWhatIsOnItsWay() {
        us.run("set r:k v tags 1 t");
        us.tell(eu, "r:k");
        us.commands.advance(20);
        hearAllInUs(us.commands.nowMs());
        us.run("invalidate tag further");

        assertThat(us.run("tag r:k further")).isEqualTo(GONE);
        us.tell(eu, "r:k");

        assertThat(us.run("exists r:k") + eu.run("exists r:k")).isEqualTo(GONE + GONE);
        assertThat(us.commands.keyspace().invalidations().figures().refusedValues())
                .isEqualTo(1);
    }

    private void hearAllInUs(long untilMs) {
        us.commands.server().process(new FakeProcess());
        for (String other : new String[] {"eu", "ap"}) {
            assertThat(us.run("region clock " + other + " 0 1 0 " + untilMs)).startsWith(":");
        }
    }

    @Test
    void aTagThatAValueGetsAfterItsInvalidationEndsItNowhere() {
        us.run("set r:k v tags 1 first");
        eu.commands.advance(10);
        us.run(invalidate());
        hearAllInUs(eu.commands.nowMs() + 1);

        us.run("tag r:k t");
        us.tell(eu, "r:k");

        assertThat(us.run("exists r:k") + eu.run("exists r:k")).isEqualTo(THERE + THERE);
    }

    @Test
    void anEventThatComesAgainEndsNothing() {
        String invalidation = invalidate();
        us.run(invalidation);
        us.run("set k v tags 1 t");
        us.commands.advance(10_000);
        assertThat(us.run(invalidation)).isEqualTo("+OK\r\n");
        assertThat(us.run("exists k")).isEqualTo(THERE);

        us.run(invalidation.replace(" eu ", " ap "));
        assertThat(us.run("exists k")).isEqualTo(GONE);
    }

    @Test
    void anEventThatComesAgainAfterASlotMoveEndsOnlyTheOldValuesOfThatSlot() {
        String invalidation = invalidate();
        us.run(invalidation);
        us.run("set new v tags 1 t");
        try (Region lagging = new Region("us")) {
            lagging.commands
                    .keyspace()
                    .sink(change -> ChangeReplay.apply(us.commands.keyspace(), change, new Key(), us.commands.nowMs()));
            lagging.run("set old v tags 1 t");
            lagging.commands.keyspace().sink(null);
        }
        assertThat(us.run("exists old")).isEqualTo(THERE);

        us.run(invalidation);

        assertThat(us.run("exists old")).isEqualTo(GONE);
        assertThat(us.run("exists new")).isEqualTo(THERE);
    }

    @Test
    void aCopyDropsALateValueThatItsOriginalWouldHaveKnownAsOld() {
        us.run("set r:late v tags 1 t");
        eu.commands.advance(10);
        String invalidation = invalidate();
        try (Region copy = new Region("eu", "region-replicate", "r:*")) {
            copy.commands.advance(10);
            eu.commands
                    .keyspace()
                    .invalidations()
                    .notesOfCopy()
                    .forEach(note -> copy.commands.keyspace().note(note.db(), note.text(), note.number()));

            us.tell(copy, "r:late");
            us.run(invalidation);
            us.run("set r:new v tags 1 t");
            us.tell(copy, "r:new");

            assertThat(copy.run("exists r:late")).isEqualTo(GONE);
            assertThat(copy.run("exists r:new")).isEqualTo(THERE);
            assertThat(copy.commands.keyspace().invalidations().figures().refusedValues())
                    .isEqualTo(1);
        }
    }

    @Test
    void aValueLivesThatARegionWritesAfterItHasLostItsOwnInvalidation() {
        us.run(invalidate());
        try (Region restarted = new Region("eu", "region-replicate", "r:*")) {
            restarted.commands.advance(1_000);
            restarted.run("set r:k new tags 1 t");

            restarted.tell(us, "r:k");

            assertThat(us.run("exists r:k")).isEqualTo(THERE);
        }
    }

    @Test
    void anEventEndsALeaseAndALateValueIsDroppedIfTooManyTagsCameBetween() {
        String token = us.run("fetch r:loaded").split("\r\n", -1)[3];
        us.run(invalidate());
        assertThat(us.run("set r:loaded v tags 1 t lease " + token)).isEqualTo("$-1\r\n");

        eu.run("set r:late v tags 1 u");
        us.commands.keyspace().memory().maxmemory(4 << 20);
        us.commands
                .keyspace()
                .invalidations()
                .invalidate(i -> (i + 1) * 0x9E3779B97F4A7C15L, 100_000, Change.Cause.COMMAND, us.commands.nowMs());
        eu.tell(us, "r:late");
        assertThat(us.run("exists r:late")).isEqualTo(GONE);
        assertThat(us.commands.keyspace().invalidations().figures().refusedValues())
                .isEqualTo(1);
    }

    @Test
    void wrongArgumentsAreRefused() {
        for (String pairs : new String[] {"1 2 3", "x 1", "1 -1", "1 9223372036854775807"}) {
            assertThat(us.run("region invalidate eu " + pairs)).as(pairs).startsWith("-ERR hashes");
        }
    }
}
