package dev.torc.commands.feature.region;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.feature.caching.PatternInvalidations;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.Slots;
import dev.torc.store.notes.Notes;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** INVALIDATE MATCH in eu, and REGION MATCH, by which us follows it. */
class PatternsBetweenRegionsTest {
    private static final String GONE = ":0\r\n";
    private static final String THERE = ":1\r\n";
    private static final int SLOT = Slots.of("a".getBytes(StandardCharsets.US_ASCII));

    private final Region eu = new Region("eu", "region-replicate", "*:r*");
    private final Region us = new Region("us", "region-replicate", "*:r*");

    @AfterEach
    void close() {
        eu.close();
        us.close();
    }

    /** Returns the pattern's time, as a relay finds it in the journal. */
    private long invalidate(String pattern) {
        eu.run("invalidate match " + pattern);
        return eu.commands.keyspace().notes().of(Notes.MATCH).getFirst().number();
    }

    private void walk() {
        PatternInvalidations patterns = PatternInvalidations.of(eu.commands.server());
        boolean hasMore = true;
        while (hasMore) {
            hasMore = patterns.run(eu.commands.nowMs());
        }
    }

    /** Returns the number of slices. */
    private int follow(String pattern, long asOfMs) {
        int slices = 0;
        String cursor = "0";
        do {
            cursor = us.run("region match " + pattern + " " + asOfMs + " " + SLOT + " " + cursor + " eu")
                    .strip();
            assertThat(cursor).startsWith(":");
            cursor = cursor.substring(1);
            slices++;
        } while (!cursor.equals("0"));
        return slices;
    }

    @Test
    void keysThatOnlyTheOtherRegionHasAreGoneInSlices() {
        for (int i = 0; i < 3_000; i++) {
            us.run("set {a}p" + i + " " + "v".repeat(100));
        }
        us.run("set {a}other v");

        assertThat(follow("{a}p*", invalidate("{a}p*"))).isGreaterThan(1);

        assertThat(us.run("keys *")).isEqualTo("*1\r\n$8\r\n{a}other\r\n");
    }

    @Test
    void aCursorOfAnotherProcessBeginsAnew() {
        us.run("set {a}p v");

        assertThat(us.run("region match * 1 " + SLOT + " " + Long.MAX_VALUE + " eu"))
                .isEqualTo(":0\r\n");

        assertThat(us.run("exists {a}p")).isEqualTo(GONE);
    }

    @Test
    void aValueThatIsBeingLoadedIsOutOfDate() {
        String token = us.run("fetch {a}p").lines().toList().getLast();

        follow("{a}p*", invalidate("{a}p*"));

        assertThat(us.run("set {a}p old lease " + token)).isEqualTo("$-1\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"set {a}:r v", "hset {a}:r f v", "incr {a}:r"})
    void anOlderReplicatedValueIsGoneEverywhereEvenIfItWasOnItsWay(String write) {
        us.run(write);
        String late = us.event("{a}:r");

        long asOfMs = invalidate("*");
        walk();
        eu.merge("{a}:r", late);
        assertThat(eu.run("exists {a}:r")).as("before us has heard").isEqualTo(GONE);
        follow("*", asOfMs);
        us.tell(eu, "{a}:r");

        assertThat(us.run("exists {a}:r")).isEqualTo(GONE);
        assertThat(eu.run("exists {a}:r")).isEqualTo(GONE);
    }

    @Test
    void aThirdRegionsValueThatComesAfterThePatternIsGone() {
        try (Region ap = new Region("ap", "region-replicate", "*:r*")) {
            ap.run("set {a}:r old");
            follow("*", invalidate("*"));

            ap.tell(us, "{a}:r");

            assertThat(us.run("exists {a}:r")).isEqualTo(GONE);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"set {a}:r v", "hset {a}:r f v", "incr {a}:r", "hincrby {a}:r f 1", "set {a}:r v lease "})
    void aValueThatBeginsAfterThePatternHasArrivedLives(String write) {
        follow("*", invalidate("*"));
        walk();
        us.commands.advance(10);
        String token = us.run("fetch {a}:r").lines().toList().getLast();

        us.run(write.endsWith(" ") ? write + token : write);
        us.tell(eu, "{a}:r");

        assertThat(eu.run("exists {a}:r")).isEqualTo(THERE);
    }

    @Test
    void theOldestPatternsAreForgottenAndCounted() {
        for (int i = 0; i < 103; i++) {
            follow("p" + i, 1_000 + i + us.commands.nowMs());
        }

        follow("p0", 1_000 + us.commands.nowMs());

        assertThat(us.commands.keyspace().notes().of(Notes.PAST_MATCH))
                .hasSize(100)
                .noneMatch(note -> note.text().endsWith(" p2"));
        assertThat(LocalRegion.of(us.commands.server())
                        .figures()
                        .patternsForgotten
                        .sum())
                .isEqualTo(3);
    }

    @Test
    void aValueFromARegionWhoseClockIsAheadIsOlderToo() {
        us.commands.advance(5_000);
        us.run("set {a}:r old");
        us.tell(eu, "{a}:r");

        follow("*", invalidate("*"));
        walk();

        assertThat(eu.run("exists {a}:r")).isEqualTo(GONE);
        assertThat(us.run("exists {a}:r")).isEqualTo(GONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"set {a}:r v", "hset {a}:r f v"})
    void aReplicatedValueThatIsWrittenInTheSameMillisecondAfterwardsLives(String write) {
        long asOfMs = invalidate("*");
        eu.run(write);
        eu.tell(us, "{a}:r");

        walk();
        follow("*", asOfMs);

        assertThat(eu.run("exists {a}:r")).isEqualTo(THERE);
        assertThat(us.run("exists {a}:r")).isEqualTo(THERE);
    }

    @ParameterizedTest
    @CsvSource({"hset {a}:r f v, false", "hset {a}:r f v, true", "incr {a}:r, false", "incr {a}:r, true"})
    void aValueThatBeginsAfterADeleteAndAPatternLivesIfThePatternArrivesFirst(String write, boolean isWalkDone) {
        us.run(write);
        us.tell(eu, "{a}:r");
        eu.run("del {a}:r");
        eu.commands.advance(10);
        long asOfMs = invalidate("*");
        if (isWalkDone) {
            walk();
        }
        eu.run(write);

        follow("*", asOfMs);
        eu.tell(us, "{a}:r");

        assertThat(us.run("exists {a}:r")).isEqualTo(THERE);
    }

    @Test
    void theFirstIncrementsAfterADeleteAndAPatternAddUp() {
        eu.run("del {a}:r");
        eu.tell(us, "{a}:r");
        eu.commands.advance(10);
        follow("*", invalidate("*"));
        us.commands.advance(20);

        eu.run("incr {a}:r");
        us.run("incr {a}:r");
        eu.tell(us, "{a}:r");

        assertThat(us.run("get {a}:r")).isEqualTo("$1\r\n2\r\n");
    }

    @Test
    void aLateWalkDoesNotDeleteWhatAnotherRegionHasWrittenMeanwhile() {
        eu.run("set {a}:r old");
        long asOfMs = invalidate("*");
        us.commands.advance(10);
        us.run("set {a}:r new");
        eu.commands.advance(20);

        walk();
        eu.tell(us, "{a}:r");
        follow("*", asOfMs);
        us.tell(eu, "{a}:r");

        assertThat(us.run("get {a}:r")).contains("new");
        assertThat(eu.run("get {a}:r")).contains("new");
    }

    @Test
    void aCountThatOnlyTheCallersStampsHaveIsGoneToo() {
        eu.run("incrby {a}:r 5");
        eu.run("flushall");

        invalidate("*");
        walk();

        assertThat(eu.run("incr {a}:r")).isEqualTo(":1\r\n");
    }

    @Test
    void aRestoredRegionTakesOverTheNotesOfItsBackup() {
        us.run("set {a}:r old");
        us.run("set {a}:r2 old tags 1 t");
        long nowMs = eu.commands.nowMs();

        eu.commands.run("region", "past", Notes.PAST_MATCH + "0 *:r", Long.toString(nowMs));
        eu.commands.run("region", "past", Notes.PAST_TAGS, Long.toString(nowMs << 16));

        assertThat(us.tell(eu, "{a}:r") + us.tell(eu, "{a}:r2")).isEqualTo("11");
        assertThat(eu.run("exists {a}:r {a}:r2")).isEqualTo(GONE);
        assertThat(eu.run("region past function 1")).startsWith("-ERR note");
    }

    @Test
    void aCopyWhoseNumbersAreADayAheadSoonAcceptsTaggedValuesAgain() {
        Keyspace copy = eu.commands.keyspace();
        copy.lockAll();
        copy.note(0, Notes.PAST_TAGS, (eu.commands.nowMs() + 86_400_000) << 16);
        copy.unlockAll();
        us.run("set {a}:r old tags 1 t");
        us.tell(eu, "{a}:r");

        us.commands.advance(10_000);
        eu.commands.advance(10_000);
        us.run("set {a}:r2 new tags 1 t");
        us.tell(eu, "{a}:r2");

        assertThat(eu.run("exists {a}:r")).isEqualTo(GONE);
        assertThat(eu.run("get {a}:r2")).contains("new");
    }

    @Test
    void aCountThatOnlyTheStampsHaveIsGoneToo() {
        us.run("incrby {a}:r 5");
        us.run("flushall");

        follow("*", invalidate("*"));

        assertThat(us.run("incr {a}:r")).isEqualTo(":1\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"* soon 0 0", "* -1 0 0", "* 1 16384 0", "* 1 0 -1"})
    void wrongArgumentsAreRefused(String arguments) {
        assertThat(us.run("region match " + arguments + " eu")).startsWith("-ERR");
    }
}
