package dev.torc.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Large
class SlowTicksTest {
    /** ZooKeeper's example configuration has a tick of 2000 ms. */
    @Test
    void aTickThatDelaysFailoversIsReported(@TempDir Path directory) throws IOException {
        assertThat(advice(Files.createDirectory(directory.resolve("slow")), 2_000))
                .startsWith("ZooKeeper's tickTime is 2000 ms (expected: 500");
        assertThat(advice(Files.createDirectory(directory.resolve("good")), 500))
                .isNull();
    }

    private static String advice(Path directory, int tickMillis) {
        try (DebianServer server = new DebianServer(directory, tickMillis);
                ZooKeeperCoordination client =
                        Blocking.connect(CoordinationSettings.open(server.address(), "shop"), Runnable::run)) {
            return client.advice();
        }
    }
}
