package dev.torc.slots;

import static dev.torc.slots.TwoShards.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.server.TestClient;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.notes.Notes;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An invalidation reaches the target of a move twice, and still has one place in each key's history. */
@Large
class InvalidationsDuringMoveTest {
    private static final SlotSet SLOT_OF_FOO = SlotSet.range(12182, 12182);
    private static final SlotSet SLOT_OF_BAR = SlotSet.range(5061, 5061);
    private static final long HOUR_MS = 3_600_000;

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void valuesThatAreWrittenAfterATagsInvalidationLiveWhicheverClockIsAhead(int ahead) throws IOException {
        try (TwoShards shards = new TwoShards(directory, "appendonly yes");
                TestClient source = shards.connect(0);
                TestClient target = shards.connect(1)) {
            shards.move(SLOT_OF_BAR, 1);
            String move = shards.begin(SLOT_OF_FOO, 1);
            shards.catchUp(0);
            for (int i = 1; i <= 100; i++) {
                (ahead == 0 ? source : target).ask("torc saw " + (System.currentTimeMillis() + i * HOUR_MS << 16));
                source.ask("set {foo}old" + i + " v tags 1 t" + i);
                target.ask("set {bar}old" + i + " v tags 1 t" + i);
                assertThat(source.ask("invalidate tag t" + i)).isEqualTo("+OK");
                target.ask("set {bar}new" + i + " v tags 1 t" + i);
                source.ask("set {foo}new" + i + " v tags 1 t" + i);
            }
            shards.sealInTheEnd(move, SLOT_OF_FOO, 1);
            shards.commit(move, SLOT_OF_FOO, 1);

            for (int i = 1; i <= 100; i++) {
                for (String slot : new String[] {"{foo}", "{bar}"}) {
                    assertThat(target.ask("exists " + slot + "old" + i)).isEqualTo(":0");
                    assertThat(target.ask("exists " + slot + "new" + i))
                            .as(slot + i)
                            .isEqualTo(":1");
                }
            }
        }
    }

    @Test
    void aMoveFinishesThePatternsThatItsSourceHasNotAndRepeatsNoOthers() throws IOException {
        try (TwoShards shards = new TwoShards(directory, "appendonly yes");
                TestClient source = shards.connect(0);
                TestClient target = shards.connect(1)) {
            source.ask("torc alone");
            source.ask("set {foo}unfinished v");
            String move = shards.begin(SLOT_OF_FOO, 1);
            source.ask("invalidate match *done");
            awaitTrue(() -> hasNoPatterns(shards, 0));
            source.ask("set {foo}done v");
            shards.server(0).state().keyspace().hold(Keyspace.Hold.PAUSE, true); // no walk goes on
            source.ask("invalidate match *unfinished");
            shards.sealInTheEnd(move, SLOT_OF_FOO, 1);
            shards.commit(move, SLOT_OF_FOO, 1);

            awaitTrue(() -> hasNoPatterns(shards, 1));
            assertThat(target.ask("exists {foo}unfinished")).isEqualTo(":0");
            assertThat(target.ask("exists {foo}done")).isEqualTo(":1");
        }
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, true", "true, true"})
    void valuesThatAreWrittenAfterAPatternLiveWhicheverShardStillWalks(boolean isSourceLate, boolean isTargetLate)
            throws IOException {
        try (TwoShards shards = new TwoShards(directory, SLOT_OF_BAR, "appendonly yes");
                TestClient source = shards.connect(0);
                TestClient target = shards.connect(1)) {
            source.ask("torc alone");
            target.ask("torc alone");
            source.ask("set {foo}old v");
            target.ask("set {bar}old v");
            invalidateAll(shards, 1, target, isTargetLate);
            invalidateAll(shards, 0, source, isSourceLate);
            target.ask("set {bar}new v");
            source.ask("set {foo}before v");
            String move = shards.begin(SLOT_OF_FOO, 1);
            awaitTrue(() -> shards.stage(move, 1) == LeavingSlots.Stage.READY);
            source.ask("set {foo}during v");
            shards.sealInTheEnd(move, SLOT_OF_FOO, 1);
            shards.commit(move, SLOT_OF_FOO, 1);

            shards.server(1).state().keyspace().hold(Keyspace.Hold.PAUSE, false);
            awaitTrue(() -> hasNoPatterns(shards, 1));
            assertThat(target.ask("exists {foo}old")).isEqualTo(":0");
            assertThat(target.ask("exists {bar}old")).isEqualTo(":0");
            assertThat(target.ask("exists {foo}before {foo}during")).isEqualTo(":2");
            assertThat(target.ask("exists {bar}new")).isEqualTo(":1");
        }
    }

    private static void invalidateAll(TwoShards shards, int shard, TestClient client, boolean isLate)
            throws IOException {
        shards.server(shard).state().keyspace().hold(Keyspace.Hold.PAUSE, isLate);
        assertThat(client.ask("invalidate match *")).isEqualTo("+OK");
        awaitTrue(() -> isLate || hasNoPatterns(shards, shard));
    }

    @Test
    void aKeyThatWasSparedInAnAbortedMoveEndsWithTheSourcesNextPattern() throws IOException {
        try (TwoShards shards = new TwoShards(directory, SLOT_OF_BAR, "appendonly yes");
                TestClient source = shards.connect(0);
                TestClient target = shards.connect(1)) {
            source.ask("torc alone");
            target.ask("torc alone");
            invalidateAll(shards, 0, source, true);
            source.ask("set {foo}k v");
            String move = shards.begin(SLOT_OF_FOO, 1);
            shards.server(1).state().keyspace().hold(Keyspace.Hold.PAUSE, true);
            shards.sealInTheEnd(move, SLOT_OF_FOO, 1);
            shards.slots(0).leaving().release(move);

            invalidateAll(shards, 0, source, true);
            shards.sealInTheEnd(move, SLOT_OF_FOO, 1);
            shards.commit(move, SLOT_OF_FOO, 1);

            assertThat(target.ask("exists {foo}k")).isEqualTo(":0");
        }
    }

    @Test
    void aPatternThatIsTakenOverSparesLaterReplicatedValues(@TempDir Path directory) throws Exception {
        try (TwoShards shards = new TwoShards(directory, "regions eu=1 us=2", "region eu", "region-replicate *");
                TestClient source = shards.connect(0);
                TestClient target = shards.connect(1)) {
            source.ask("torc alone");
            source.ask("set {foo}earlier v");
            String move = shards.begin(SLOT_OF_FOO, 1);
            shards.server(0).state().keyspace().hold(Keyspace.Hold.PAUSE, true); // no walk goes on
            source.ask("invalidate match *");
            source.ask("set {foo}later v");
            shards.sealInTheEnd(move, SLOT_OF_FOO, 1);
            shards.commit(move, SLOT_OF_FOO, 1);

            awaitTrue(() -> hasNoPatterns(shards, 1));
            assertThat(target.ask("exists {foo}earlier")).isEqualTo(":0");
            assertThat(target.ask("exists {foo}later")).isEqualTo(":1");
        }
    }

    private static boolean hasNoPatterns(TwoShards shards, int shard) {
        return shards.server(shard).state().keyspace().notes().of(Notes.MATCH).isEmpty();
    }
}
