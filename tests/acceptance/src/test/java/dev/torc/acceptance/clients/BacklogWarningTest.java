package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Build;
import dev.torc.acceptance.TorcProcess;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log and the metrics of a server whose queue nobody consumes. */
@Large
class BacklogWarningTest {
    private static final List<String> PUSH = List.of("LPUSH", "queue:mail", "j".repeat(10_000));

    private final int adminPort = FreePort.find();

    private String metrics() throws IOException {
        try (InputStream in =
                URI.create("http://127.0.0.1:" + adminPort + "/metrics").toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void theQueueIsNamedBeforeWritesAreRefusedAndAgainWhenTheyAre(@TempDir Path home) throws Exception {
        TorcProcess torc = new TorcProcess(home, "torc");
        torc.with("server", "--bind", TorcProcess.HOST, "--port", "" + torc.port, "--admin-port", "" + adminPort)
                .with("--dir", torc.folder.toString(), "--event-loops", "1", "--maxmemory-capacity", "8mb");
        try (torc;
                RespConnection client = torc.start(Build.TODAY).connect()) {
            client.callAll(Collections.nCopies(360, PUSH));
            for (String cart : List.of("cart:ann", "cart:4711")) {
                client.callAll(Collections.nCopies(70, List.of("LPUSH", cart, PUSH.getLast())));
            }
            TorcProcess.await("a warning")
                    .untilAsserted(() -> assertThat(torc.log())
                            .containsPattern("WARN.*state use \\d\\d% of maxmemory.*Largest: queue:mail"));
            TorcProcess.await("all three keys in the metrics")
                    .untilAsserted(() -> assertThat(metrics())
                            .contains("torc_largest_keys_bytes{class=\"state\",db=\"db0\",keys=\"queue:*\"}")
                            .containsPattern("keys=\"cart:\\*\"} 1\\d{6}\n"));
            assertThat(metrics())
                    .contains("torc_out_of_memory 0")
                    .doesNotContain("cart:ann", "cart:4711", "queue:mail")
                    .containsPattern("torc_state_memory_ratio 0\\.[56]");

            assertThat(client.callAll(Collections.nCopies(500, PUSH)).getLast().text())
                    .startsWith("OOM ");
            TorcProcess.await("a second warning")
                    .untilAsserted(() -> assertThat(torc.log())
                            .containsPattern("WARN.*Writes get OOM because.*Largest: queue:mail"));
            assertThat(metrics()).contains("torc_out_of_memory 1");
        }
    }
}
