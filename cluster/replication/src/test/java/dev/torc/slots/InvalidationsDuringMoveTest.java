package dev.torc.slots;

import static dev.torc.slots.TwoShards.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.server.TestClient;
import dev.torc.store.Keyspace;
import dev.torc.store.Notes;
import dev.torc.store.SlotSet;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An invalidation reaches the target of a move twice, and still has one place in each key's history. */
class InvalidationsDuringMoveTest {
    private static final SlotSet SLOT_OF_FOO = SlotSet.range(12182, 12182);

    @TempDir
    Path directory;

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

    private static boolean hasNoPatterns(TwoShards shards, int shard) {
        return shards.server(shard).state().keyspace().notes().of(Notes.MATCH).isEmpty();
    }
}
