package dev.torc.slots;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.server.TestClient;
import dev.torc.store.hashing.SlotSet;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How far slots have heard another region moves with them. */
@Timeout(60)
class MovingMarksTest {
    private static final SlotSet SLOT_OF_FOO = SlotSet.range(12_182, 12_182);

    private TwoShards shards;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        shards = new TwoShards(directory, "regions eu=1 us=2", "region us");
    }

    @AfterEach
    void stop() throws IOException {
        shards.close();
    }

    private record Reply(String token, String marks) {}

    private Reply marks(int shard, String change) throws IOException {
        try (TestClient client = shards.connect(shard)) {
            assertThat(client.ask("region marks eu " + change)).isEqualTo("*3");
            String token = client.reply();
            client.reply(); // the slots
            return new Reply(token, client.reply());
        }
    }

    private void raise(int shard, String marks) throws IOException {
        marks(shard, "raise " + marks(shard, "").token + " \"" + marks + "\"");
    }

    private void move(SlotSet slots, int to) throws IOException {
        String move = shards.begin(slots, to);
        shards.sealInTheEnd(move, slots, to);
        shards.commit(move, slots, to);
    }

    @Test
    void aNewShardHasTheMarksOfItsFirstSlots() throws IOException {
        raise(0, "log 1 0:10:1000");
        move(SLOT_OF_FOO, 1);

        assertThat(marks(1, "").marks).isEqualTo("log 1 0:10:1000");
    }

    @Test
    void slotsFromAShardThatIsBehindLowerTheMarks() throws IOException {
        raise(0, "log 2 0:10:1000 1:10:1000");
        move(SlotSet.range(0, 0), 1);
        raise(1, "log 2 0:50:5000 1:15:1500");
        String move = shards.begin(SLOT_OF_FOO, 1);
        raise(0, "log 2 0:20:2000 1:20:2000");
        raise(1, "log 2 0:60:6000");
        Reply before = marks(1, "");
        assertThat(before.marks).as("the slot is not here yet").isEqualTo("log 2 0:60:6000 1:15:1500");
        shards.sealInTheEnd(move, SLOT_OF_FOO, 1);
        shards.commit(move, SLOT_OF_FOO, 1);

        assertThat(marks(1, "").marks).isEqualTo("log 2 0:20:2000 1:15:1500");
        try (TestClient client = shards.connect(1)) {
            assertThat(client.ask("region marks eu raise " + before.token + " \"log 2 0:70:7000\""))
                    .startsWith("-CHANGED");
        }
        raise(1, "log 2 0:70:7000");
        assertThat(marks(1, "").marks).isEqualTo("log 2 0:70:7000 1:15:1500");
        assertThat(shards.server(1).state().keyspace().notes().all()).hasSize(1);
    }

    @Test
    void slotsThatHaveHeardNothingVoidTheMarks() throws IOException {
        move(SlotSet.range(0, 0), 1);
        raise(1, "log 1 0:50:5000");
        move(SLOT_OF_FOO, 1);

        assertThat(marks(1, "").marks).isEqualTo("log 1 0:0:0");
    }
}
