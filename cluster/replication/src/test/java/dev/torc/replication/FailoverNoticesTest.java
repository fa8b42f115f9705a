package dev.torc.replication;

import static dev.torc.server.Notices.listening;
import static dev.torc.server.Notices.notice;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.server.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server outside a cluster tells its clients of a FAILOVER. */
class FailoverNoticesTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    /** A window ends by itself too. Only the second failover shows that the first one has ended its cause. */
    @Test
    void eachFailoverHasABeginningAndAnEnd() throws IOException {
        try (Node first = new Node(directory, "first");
                Node second = new Node(directory, "second");
                TestClient client = listening(first.connect())) {
            second.follow(first);
            failOver(first, second);
            assertThat(notice(client)).startsWith("FAILING_OVER :1 ");
            assertThat(notice(client)).startsWith("FAILED_OVER :2 ");
            assertThat(client.ask("set a 1")).startsWith("-READONLY");

            failOver(second, first);
            failOver(first, second);
            assertThat(notice(client)).startsWith("FAILING_OVER :3 ");
            assertThat(notice(client)).startsWith("FAILED_OVER :4 ");
        }
    }

    private static void failOver(Node from, Node to) {
        await().atMost(PATIENCE)
                .until(() -> to.isLinked() && from.ask("failover").equals("+OK"));
        await().atMost(PATIENCE).until(from::isLinked);
    }
}
