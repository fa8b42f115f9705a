package dev.torc.slots;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.feature.shield.Shield;
import dev.torc.commands.feature.shield.Takeovers;
import dev.torc.peers.Large;
import dev.torc.server.TestClient;
import dev.torc.store.hashing.SlotSet;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A load begins at a slot's source, and its SET comes to the target. */
@Large
class ShieldDuringMoveTest {
    private static final SlotSet SLOT_OF_FOO = SlotSet.range(12182, 12182);
    private static final SlotSet SLOT_OF_BAR = SlotSet.range(5061, 5061);

    @TempDir
    Path directory;

    private static boolean keeps(TestClient node, String key) throws IOException {
        assertThat(node.ask("set " + key + " v tags 1 of-" + key)).isEqualTo("+OK");
        return node.ask("exists " + key).equals(":1");
    }

    @Test
    void targetHoldsOffOnlyTheKeysThatWereJustDeleted() throws IOException {
        try (TwoShards shards = new TwoShards(directory, SLOT_OF_BAR, "appendonly yes", "shield * within 600000");
                TestClient source = shards.connect(0);
                TestClient target = shards.connect(1)) {
            for (String name : new String[] {"before", "during", "after", "tagged", "never"}) {
                source.ask("get {foo}" + name);
            }
            source.ask("del {foo}before");
            source.ask("invalidate tag of-{foo}tagged");
            String move = shards.begin(SLOT_OF_FOO, 1);
            TwoShards.awaitTrue(() -> shards.copiesBegun(1) > 0);
            source.ask("del {foo}during");
            shards.sealInTheEnd(move, SLOT_OF_FOO, 1);
            shards.commit(move, SLOT_OF_FOO, 1);
            target.ask("del {foo}after");

            assertThat(keeps(target, "{foo}before")).isFalse();
            assertThat(keeps(target, "{foo}during")).isFalse();
            assertThat(keeps(target, "{foo}after")).isFalse();
            assertThat(keeps(target, "{foo}tagged")).isFalse();
            assertThat(keeps(target, "{foo}never")).isTrue();
            Takeovers takeovers = Shield.of(shards.server(1).state()).takeovers();
            assertThat(takeovers.timeMs(SLOT_OF_FOO.first())).isGreaterThan(takeovers.timeMs(SLOT_OF_BAR.first()));
        }
    }

    @Test
    void cleanUpAfterAMoveIsNoDelete() throws IOException {
        try (TwoShards shards = new TwoShards(directory, "appendonly yes", "shield * within 600000 strict");
                TestClient source = shards.connect(0)) {
            source.ask("set {foo}1 v");
            shards.move(SLOT_OF_FOO, 1);
            TwoShards.awaitTrue(() -> source.ask("dbsize").equals(":0"));

            assertThat(Shield.of(shards.server(0).state()).outdatedLoads().current())
                    .isEmpty();
        }
    }
}
