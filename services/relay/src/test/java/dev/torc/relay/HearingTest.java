package dev.torc.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.FreePort;
import dev.torc.peers.Nightly;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A server comes back from its snapshot, with real relays and a real broker. */
@Nightly
@Timeout(240)
class HearingTest {
    private static final Path JARS = Path.of("../../tests/kafka/target/broker");

    @Test
    void oldValuesGoWhetherKafkaHasTheirEventsOrNot(@TempDir Path directory) throws Exception {
        try (LocalBroker broker =
                        LocalBroker.start(JARS, FreePort.find(), FreePort.find(), directory.resolve("kafka"));
                Region eu = new Region("eu", Files.createDirectory(directory.resolve("eu")), broker.address());
                Region us = new Region("us", Files.createDirectory(directory.resolve("us")), broker.address());
                Admin admin = new KafkaAccess(broker.address(), new Properties()).admin()) {
            us.startRelay(); // makes its topic, so that eu finds it at once
            us.stopRelays();
            eu.startRelay();
            us.startRelay();
            eu.ask("set r:k old");
            awaitHeard(us);
            us.ask("mset k old untouched old");
            us.ask("save");
            eu.ask("mset k new r:k new");
            awaitHeard(us);

            us.restart();
            awaitHeard(us);
            assertThat(List.of(us.ask("get k"), us.ask("get r:k"), us.ask("get untouched")))
                    .containsExactly("$-1", "new", "old");

            Map<TopicPartition, RecordsToDelete> all = new HashMap<>();
            for (int partition = 0; partition < 4; partition++) {
                all.put(new TopicPartition("torc-region-eu", partition), RecordsToDelete.beforeOffset(-1));
            }
            admin.deleteRecords(all).all().get();
            us.restart();
            awaitHeard(us);
            assertThat(List.of(us.ask("get k"), us.ask("get r:k"), us.ask("get untouched")))
                    .containsExactly("$-1", "new", "$-1");
        }
    }

    private static void awaitHeard(Region us) {
        long nowMs = System.currentTimeMillis() + 1;
        await().atMost(Duration.ofSeconds(60))
                .until(() -> us.ask("region fresh " + (System.currentTimeMillis() - nowMs) + " eu"), "+OK"::equals);
    }
}
