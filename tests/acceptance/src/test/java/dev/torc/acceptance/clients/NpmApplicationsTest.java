package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.UpProcess;
import dev.torc.acceptance.differential.ProcessServer;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Applications for Redis from npm, in the versions of {@code src/test/npm}: they live on scripts and streams. Skipped
 * without npm or its registry.
 */
@Large
@Timeout(300)
class NpmApplicationsTest {
    private static Path folder;

    @BeforeAll
    static void install() throws Exception {
        folder = NpmFolder.installed();
    }

    private static String textOf(Path log) {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** Runs one of the folder's programs to its end and returns what it printed. */
    private static List<String> run(String program, int port, String... more) throws IOException, InterruptedException {
        Path output = folder.resolve(program + ".log");
        List<String> line = Stream.concat(Stream.of("node", program, Integer.toString(port)), Stream.of(more))
                .toList();
        Process process = new ProcessBuilder(line)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(120, TimeUnit.SECONDS))
                    .as(() -> program + " ends: " + textOf(output))
                    .isTrue();
            return textOf(output)
                    .lines()
                    .filter(text -> !text.startsWith("IMPORTANT! Eviction policy"))
                    .toList();
        } finally {
            process.destroyForcibly();
        }
    }

    private static void assertWorks(List<String> jobs) {
        assertThat(jobs)
                .containsExactly(
                        "delayed: true",
                        "retried: 2",
                        "repeated: true",
                        "children: 1 2 3",
                        "each once: true",
                        "left: 0");
    }

    @Test
    void queuesOfBullMq(@TempDir Path home) throws Exception {
        try (ProcessServer server = ProcessServer.torc("--maxmemory-policy", "volatile-cache")) {
            assertWorks(run("queue.js", server.port()));
        }
        try (ThreeNodes nodes = new ThreeNodes()) {
            assertWorks(run("queue.js", nodes.port(0), "cluster"));
        }
        try (UpProcess up = new UpProcess(home)) {
            assertWorks(run("queue.js", up.port, UpProcess.PASSWORD));
        }
    }

    @Nightly
    @Test
    void limitsAndSocketsOfSeveralServers() throws Exception {
        try (ProcessServer server = ProcessServer.torc()) {
            assertThat(run("limits.js", server.port()))
                    .containsExactly(
                            "ioredis: 5 of 8 allowed, blocked: true",
                            "ioredis: 4 left",
                            "node-redis: 5 of 8 allowed, blocked: true",
                            "node-redis: 4 left");
            assertThat(run("sockets.js", server.port()))
                    .containsExactly("sockets: 3", "answers: 0 1 2", "recovered: true");
        }
    }
}
