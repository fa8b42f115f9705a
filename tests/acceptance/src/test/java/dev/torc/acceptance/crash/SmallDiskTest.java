package dev.torc.acceptance.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.peers.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A file system of the kernel's that is really full: a tmpfs of a few megabytes, in a mount namespace of its own. */
@Large
@Timeout(300)
class SmallDiskTest {
    private static final List<String> SETTINGS = List.of("--save", "", "--appendonly", "yes");
    private static final String VALUE = "x".repeat(20_000);

    @TempDir
    private Path directory = Path.of("");

    @SuppressWarnings("NullAway.Init")
    private SmallDisk disk;

    @BeforeEach
    void mount() throws IOException {
        Programs.require("unshare", "util-linux");
        disk = SmallDisk.mount(Files.createDirectory(directory.resolve("disk")), 8);
        assumeTrue(disk.isMounted(), "no tmpfs can be mounted here");
    }

    @AfterEach
    void unmount() {
        disk.close();
    }

    @Test
    void whenThereIsRoomAgainWritesGoOnAndNothingIsLost() throws Exception {
        disk.fill(4 << 20);
        Path log = directory.resolve("server.log");
        int written = 0;
        try (TestProcess server = CrashServers.start(disk.path(), log, SETTINGS);
                RespConnection connection = server.connect()) {
            assertThat(set(connection, "first")).isEqualTo("OK");
            String reply = "OK";
            while (reply.equals("OK")) {
                reply = set(connection, "key:" + written);
                written += reply.equals("OK") ? 1 : 0;
            }
            assertThat(reply).isEqualTo("MISCONF Errors writing to the AOF file: No space left on device");
            assertThat(connection.call("GET", "first").text()).isEqualTo(VALUE);

            disk.empty();
            await().until(() -> set(connection, "later").equals("OK"));
            await().until(() -> connection.call("INFO", "persistence").text().contains("aof_buffer_length:0\r\n"));
            server.kill();
        }
        try (TestProcess server = CrashServers.start(disk.path(), log, SETTINGS);
                RespConnection connection = server.connect()) {
            for (int i = 0; i < written; i++) {
                assertThat(connection.call("GET", "key:" + i).text())
                        .as("key:%d of %d", i, written)
                        .isEqualTo(VALUE);
            }
            assertThat(connection.call("GET", "later").text()).isEqualTo(VALUE);
        }
    }

    private static String set(RespConnection connection, String key) {
        RespReply reply = connection.call("SET", key, VALUE);
        return reply.text();
    }
}
