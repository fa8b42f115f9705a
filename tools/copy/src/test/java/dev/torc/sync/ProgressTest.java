package dev.torc.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.copy.Loss;
import dev.torc.server.admin.AdminServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ProgressTest {
    @Test
    void metricsShowTheProgress() throws IOException {
        Progress progress = new Progress(1, 40);
        progress.read(1, 1_000);
        progress.copied();
        progress.followed(24);
        progress.losses().add(Loss.USERS, "ann");
        assertThat(progress.line()).endsWith(", 1 not copied");
        progress.reached(0, Progress.Phase.FOLLOWS, 12);
        assertThat(progress.json().toString()).contains("\"lag_commands\":1");
        try (AdminServer server = SyncMetrics.serve(0, progress);
                InputStream page = URI.create("http://127.0.0.1:" + server.port() + "/metrics")
                        .toURL()
                        .openStream()) {
            assertThat(new String(page.readAllBytes(), StandardCharsets.UTF_8))
                    .contains(
                            "torc_sync_phase{phase=\"follows\"} 1\n",
                            "torc_sync_phase{phase=\"copies\"} 0\n",
                            "torc_sync_not_copied{reason=\"users\"} 1\n",
                            "torc_sync_keys_total 1\n",
                            "torc_sync_expected_keys 40\n",
                            "torc_sync_commands_total 1\n",
                            "torc_sync_bytes_total 1024\n",
                            "torc_sync_lag_bytes 12\n");
        }
    }

    @Test
    void theFirstCopyTellsHowMuchIsLeft() {
        Progress progress = new Progress(1, 1_000);
        assertThat(progress.line()).startsWith("copies  0 keys copied, 0 commands followed, 0 B");
        for (int i = 0; i < 1_000; i++) {
            progress.read(1, 2_000);
            progress.copied();
        }
        assertThat(progress.line()).contains("1,000 keys copied of 1,000, 0 s left, ");
        progress.reached(0, Progress.Phase.FOLLOWS, 0);
        assertThat(progress.line()).startsWith("follows  1,000 keys copied, ").doesNotContain("left");
        assertThat(progress.json().toString()).contains("\"keys\":1000", "\"expected_keys\":1000");
    }

    @Test
    void anUnknownNumberOfKeysGivesNoEstimate() {
        Progress progress = new Progress(1, 0);
        progress.read(1, 10);
        progress.copied();
        assertThat(progress.line()).startsWith("copies  1 key copied, ");
    }
}
