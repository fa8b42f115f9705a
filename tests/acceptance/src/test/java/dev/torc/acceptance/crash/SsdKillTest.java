package dev.torc.acceptance.crash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.ssd.SsdValues;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import dev.torc.peers.TestProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code ./torc server} with a journal and most values on an SSD, killed by SIGKILL. */
@Nightly
@Timeout(300)
class SsdKillTest {
    private static final int KILLS = 2;
    private static final int CHANGED = 200;

    @Test
    void journalAndSnapshotBringBackEveryAcknowledgedValue(@TempDir Path directory) throws IOException {
        List<String> settings =
                new ArrayList<>(List.of("--save", "", "--appendonly", "yes", "--appendfsync", "always"));
        settings.addAll(SsdValues.options(directory.resolve("ssd")));
        Path log = directory.resolve("server.log");
        for (int kills = 0; kills <= KILLS; kills++) {
            try (TestProcess server = CrashServers.start(directory, log, settings);
                    RespConnection connection = server.connect()) {
                if (kills == 0) {
                    SsdValues.fill(connection);
                } else {
                    String appended = "+".repeat(kills);
                    assertThat(SsdValues.figure(connection, "used_memory")).isLessThan(2 * SsdValues.MEMORY_BYTES);
                    List<Integer> present =
                            SsdValues.present(connection, i -> SsdValues.value(i) + (i < CHANGED ? appended : ""));
                    assertThat(present).hasSize(SsdValues.KEYS);
                    connection.expect("BGREWRITEAOF");
                }
                SsdValues.send(connection, 0, CHANGED, i -> List.of("APPEND", SsdValues.key(i), "+"));
                server.kill();
            }
        }
        assertThat(log).content().contains("dropped the values of the last run");
    }
}
