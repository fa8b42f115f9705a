package dev.torc.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A primary has whole databases, and its replica does not have them yet. */
class WholeDatabasesReplicaTest {
    private static final String WHOLE = "cluster-whole-databases 2";

    @TempDir
    Path directory;

    @Test
    void aReplicaWithoutTheLineFollowsFlushAllAndRefusesTheFirstKey() throws IOException {
        try (Node primary = new Node(directory, "primary", WHOLE);
                Node replica = new Node(directory, "replica")) {
            replica.follow(primary);
            await().atMost(Duration.ofSeconds(60)).until(replica::isLinked);

            primary.ask("flushall");
            primary.ask("set a 1");
            assertThat(primary.ask("wait 1 15000")).isEqualTo(":1");
            assertThat(primary.info("sync_full")).isEqualTo("1");

            primary.ask("select 16");
            primary.ask("set a 1");
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() ->
                            assertThat(replica.info("master_link_problem")).contains("database 16"));
        }
    }
}
