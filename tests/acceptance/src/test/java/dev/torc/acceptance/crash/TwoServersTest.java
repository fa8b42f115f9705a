package dev.torc.acceptance.crash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.TestProcess;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class TwoServersTest {
    private static final List<String> JOURNAL = List.of("--save", "", "--appendonly", "yes", "--appendfsync", "always");

    @Test
    void aSecondServerOnTheSameJournalIsRefusedAndTheFirstGoesOn(@TempDir Path directory) throws Exception {
        try (TestProcess first =
                CrashServers.serving(CrashServers.withoutLauncher(directory, directory.resolve("1.log"), JOURNAL))) {
            try (TestProcess second = CrashServers.withoutLauncher(directory, directory.resolve("2.log"), JOURNAL)) {
                assertThat(second.awaitExit()).isEqualTo(1);
                assertThat(second.lastLines())
                        .contains("Cannot start: directory '" + directory.resolve("appendonlydir") + "' is in use");
            }
            try (var connection = first.connect()) {
                assertThat(connection.expect("SET", "a", "1").text()).isEqualTo("OK");
            }
            first.kill();
        }
        try (TestProcess third = CrashServers.serving(
                        CrashServers.withoutLauncher(directory, directory.resolve("3.log"), JOURNAL));
                var connection = third.connect()) {
            assertThat(connection.call("GET", "a").text()).isEqualTo("1");
        }
    }
}
