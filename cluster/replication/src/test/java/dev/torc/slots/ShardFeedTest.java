package dev.torc.slots;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.server.TestClient;
import dev.torc.store.hashing.SlotSet;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A tool's feed from a shard shows the shard's own slots, and never the deletes that follow a move. */
class ShardFeedTest {
    private static final SlotSet MOVED = SlotSet.range(0, 8_000);

    @TempDir
    Path directory;

    @Test
    void aFeedEndsOnBothShardsWhenSlotsMove() throws IOException {
        try (TwoShards shards = new TwoShards(directory);
                TestClient client = shards.connect(0);
                TestClient losing = shards.connect(0);
                TestClient gaining = shards.connect(1);
                TestClient staying = shards.connect(0)) {
            client.ask("set {b}moves 1"); // slot 3300
            String position = copy(losing, "torc feed", "0-16383");
            copy(gaining, "torc feed", "");
            copy(staying, "torc feed slots 15000-16000", "15000-16000");

            shards.move(MOVED, 1);
            TwoShards.awaitTrue(() -> shards.server(0).state().keyspace().size() == 0);
            client.ask("set {a}stays 1"); // slot 15495

            for (TestClient ended : new TestClient[] {losing, gaining}) {
                assertThat(readUntil(ended, "\n-"))
                        .contains("-TRYAGAIN slots of this feed move")
                        .doesNotContain("{b}");
            }
            assertThat(readUntil(staying, "{a}stays")).doesNotContain("{b}");
            assertThat(client.ask("torc feed slots 0")).startsWith("-TRYAGAIN slots");
            copy(client, "torc feed from " + position, "8001-16383");
        }
    }

    /** Opens a feed that begins with a copy of these slots. Returns its first position. */
    private static String copy(TestClient tool, String command, String slots) throws IOException {
        assertThat(tool.ask(command)).startsWith("+COPY ");
        assertThat(tool.reply()).isEqualTo(slots);
        readUntil(tool, "\n+COPIED");
        tool.reply();
        return tool.reply().split(" ", -1)[1];
    }

    private static String readUntil(TestClient tool, String wanted) throws IOException {
        StringBuilder all = new StringBuilder();
        for (int replies = 0; all.indexOf(wanted) < 0; replies++) {
            assertThat(replies).as("replies without " + wanted).isLessThan(1_200); // a quiet feed sends 20 a second
            all.append('\n').append(tool.reply());
        }
        return all.toString();
    }
}
