package dev.torc.slots;

import static dev.torc.server.Notices.listening;
import static dev.torc.server.Notices.notice;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.server.TestClient;
import dev.torc.store.hashing.SlotSet;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A shard tells its clients of the time in which slots that leave it are frozen. */
@Large
class MoveNoticesTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theEndIsToldWhetherTheSlotsLeaveOrStay(boolean leave) throws IOException {
        try (TwoShards shards = new TwoShards(directory);
                TestClient client = listening(shards.connect(0))) {
            client.ask("set a 1");
            String move = shards.begin(SlotSet.ALL, 1);
            shards.sealInTheEnd(move, SlotSet.ALL, 1);
            assertThat(notice(client)).startsWith("MIGRATING :1 ");

            if (leave) {
                shards.commit(move, SlotSet.ALL, 1);
            } else {
                shards.withdraw(1);
                shards.slots(0).leaving().release(move);
            }

            // The window would end by itself too, but then the next freeze would not open another.
            assertThat(notice(client)).startsWith("MIGRATED :2 ");
            assertThat(client.ask("get a")).startsWith(leave ? "-MOVED" : "1");
            if (leave) {
                shards.move(SlotSet.ALL, 0);
            }
            shards.move(SlotSet.ALL, 1);
            assertThat(notice(client)).startsWith("MIGRATING :3 ");
        }
    }

    /** go-redis takes an end only if it has an entry of three texts. node-redis and redis-py would act on that. */
    @ParameterizedTest
    @CsvSource({"'go-redis(,go1.25)', true", "'', true", "node-redis, false", "redis-py, false"})
    void aMoveThatIsGivenUpEndsInTheFormThatTheClientTakes(String library, boolean hasEntry) throws IOException {
        SlotSet slots = SlotSet.parse("0-99");
        try (TwoShards shards = new TwoShards(directory);
                TestClient client = listening(shards.connect(0))) {
            assertThat(client.ask("client setinfo lib-name \"" + library + "\""))
                    .isEqualTo("+OK");
            String move = shards.begin(slots, 1);
            shards.sealInTheEnd(move, slots, 1);
            assertThat(notice(client)).startsWith("MIGRATING :1 ");
            assertThat(notice(client)).isEqualTo("SMIGRATING :1 0-99");

            shards.withdraw(1);
            shards.slots(0).leaving().release(move);

            String me = "127.0.0.1:" + shards.port(0);
            assertThat(notice(client)).isEqualTo("SMIGRATED :2 " + (hasEntry ? "[[" + me + " " + me + " ]]" : "[]"));
            assertThat(notice(client)).startsWith("MIGRATED :2 ");
        }
    }

    @Test
    void theCopyIsNotAnnounced() throws IOException {
        try (TwoShards shards = new TwoShards(directory);
                TestClient client = listening(shards.connect(0))) {
            client.ask("set a 1");
            shards.begin(SlotSet.ALL, 1);
            TwoShards.awaitTrue(() -> shards.server(1).state().keyspace().size(0) == 1);

            assertThat(client.ask("get a")).isEqualTo("1");
        }
    }
}
