package dev.torc.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.FreePort;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A server that a package's or an image's command has started, on a free port. */
final class InstalledServer implements AutoCloseable {
    final int port = FreePort.find();

    private final Process process;
    private final Path log;

    InstalledServer(List<String> command, Path folder) throws IOException {
        List<String> words = new ArrayList<>(command);
        words.addAll(List.of("--bind", "127.0.0.1", "--port", Integer.toString(port)));
        log = folder.resolve(port + ".log");
        process = new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    /** Waits until the server is ready, and returns the text of its reply to a command. */
    String ask(String... command) throws IOException {
        await().atMost(2, TimeUnit.MINUTES)
                .ignoreExceptions()
                .until(() -> !process.isAlive() || call("PING").equals("PONG"));
        assertThat(process.isAlive()).as("%s", Files.readString(log)).isTrue();
        return call(command);
    }

    private String call(String... command) throws IOException {
        try (RespConnection connection = new RespConnection("127.0.0.1", port)) {
            return connection.call(command).text();
        }
    }

    /** Sends SIGTERM to the server, which is the command's process or its child, and expects a clean end. */
    void terminate() throws Exception {
        process.children().findFirst().orElse(process.toHandle()).destroy();
        assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(process.exitValue()).as("%s", Files.readString(log)).isZero();
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
    }
}
