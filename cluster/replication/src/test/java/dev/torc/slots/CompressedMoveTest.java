package dev.torc.slots;

import static dev.torc.slots.TwoShards.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.CachedRecords;
import dev.torc.server.TestClient;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.SlotSet;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompressedMoveTest {
    private static final int KEYS = 4_000;
    private static final int MEMORY_BYTES = 1 << 20;

    private static String value(int number) {
        return CachedRecords.json(number % 3, number).replace('"', '|');
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "no"})
    void aShardReceivesThreeTimesItsMemory(String compression, @TempDir Path directory) throws IOException {
        try (TwoShards shards = new TwoShards(directory, "maxmemory " + MEMORY_BYTES, "maxmemory-policy allkeys-lru");
                TestClient source = shards.connect(0);
                TestClient target = shards.connect(1)) {
            source.ask("config set maxmemory-policy noeviction");
            target.ask("config set compression " + compression);
            for (int i = 0; i < KEYS; i++) {
                assertThat(source.ask((i % 2 == 0 ? "setnx key:" + i : "hset key:" + i + " data") + " " + value(i)))
                        .isEqualTo(":1");
            }

            shards.move(SlotSet.ALL, 1);

            Keyspace arrived = shards.server(1).state().keyspace();
            awaitTrue(() -> !arrived.compressionStarter().prepare().hasBacklog());
            assertThat(arrived.compressionStarter().prepare().stats().plainBytes())
                    .isGreaterThan(3L * MEMORY_BYTES);
            assertThat(arrived.memory().usedBytesNow()).isLessThan(MEMORY_BYTES);
            for (int i = 0; i < KEYS; i++) {
                assertThat(target.ask(i % 2 == 0 ? "get key:" + i : "hget key:" + i + " data"))
                        .contains(value(i));
            }
        }
    }
}
