package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.commands.call.ServerState;
import dev.torc.store.Keyspace;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A full cache whose journal has no room for evictions, as after a slow fsync. */
class FullJournalTest {
    @ParameterizedTest
    @CsvSource({"allkeys-lru, +OK", "noeviction, -OOM"})
    void aWriteWaitsUntilTheEvictionPolicyCanDecide(String policy, String reply) throws IOException {
        try (RunningServer server = new RunningServer("maxmemory-policy " + policy, "compression no");
                TestClient writer = server.connect();
                TestClient reader = server.connect()) {
            ServerState state = server.server().state();
            writer.ask("debug populate 5000 key 1000");
            state.keyspace().hold(Keyspace.Hold.JOURNAL, true);
            assertThat(writer.ask("config set maxmemory 4mb")).isEqualTo("+OK");

            writer.send("set new 1\r\n");
            await().until(() -> state.waitingForRoom().count() == 1);
            assertThat(reader.ask("dbsize")).isEqualTo(":5000");

            state.keyspace().hold(Keyspace.Hold.JOURNAL, false);
            state.waitingForRoom().release();
            assertThat(writer.reply()).startsWith(reply);
        }
    }
}
