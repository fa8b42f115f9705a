package dev.torc.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the lines of docs/console.md that begin with curl. Lines below that begin with # are part of the reply. */
@Large
class DocumentedCallsTest {
    @Test
    void everyLineOfTheDocsWorks(@TempDir Path directory) throws Exception {
        Programs.require("curl", "curl");
        Programs.require("bash", "bash");
        try (RunningConsole console = new RunningConsole(directory, false)) {
            String reply = "";
            int calls = 0;
            for (String line : Files.readAllLines(Path.of("../../docs/console.md"))) {
                if (line.startsWith("curl ")) {
                    reply = run(line.replace("localhost:8080", "127.0.0.1:" + console.port())
                            .replaceFirst("curl ", "curl -sS --fail-with-body --max-time 300 "));
                    calls++;
                } else if (line.startsWith("# ") && calls > 0) {
                    assertThat(reply).contains(line.substring(2));
                }
            }
            assertThat(calls).isGreaterThan(15);
        }
    }

    private static String run(String line) throws Exception {
        Process shell =
                new ProcessBuilder("bash", "-c", line).redirectErrorStream(true).start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(shell.exitValue()).as(line + "\n" + output).isZero();
        return output;
    }
}
