package dev.torc.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.FreePort;
import dev.torc.server.RunningServer;
import dev.torc.server.TestClient;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Memcached's clients get no further than Redis's. */
@Timeout(120)
class MemcachedGuardsTest {
    private final int port = FreePort.find();

    /** Sends requests, hangs up, and returns all replies. */
    private String replies(byte[] requests) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            OutputStream out = socket.getOutputStream();
            out.write(requests);
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    private String replies(String requests) throws IOException {
        return replies(requests.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Test
    void aBinaryRequestEndsTheConnectionAndRunsNoLineOfItsValue() throws IOException {
        try (RunningServer _ = new RunningServer("memcached-port " + port)) {
            assertThat(replies("set a 0 0 1\r\n1\r\n")).isEqualTo("STORED\r\n");
            assertThat(replies("\u0080\u0001\0\u0001\b\0\0\0\r\nflush_all\r\n")).isEmpty();
            assertThat(replies("version\r\n\u0080\u0001\r\nflush_all\r\n"))
                    .startsWith("VERSION")
                    .doesNotContain("OK");
            assertThat(replies("get a\r\n")).contains("VALUE a");
        }
    }

    @Test
    void noFlushGetsPastACommandThatWasTakenAway() throws IOException {
        try (RunningServer _ = new RunningServer(
                "memcached-port " + port, "rename-command FLUSHDB \"\"", "rename-command CONFIG \"\"")) {
            assertThat(replies("flush_all\r\n")).doesNotContain("OK");
            assertThat(replies("flush_all 2\r\n")).doesNotContain("OK");
            assertThat(replies("cache_memlimit 100\r\n")).startsWith("SERVER_ERROR");
        }
    }

    @Test
    void aSecretNameHidesACommandToo() throws IOException {
        try (RunningServer _ =
                new RunningServer("memcached-port " + port, "rename-command FLUSHDB one", "rename-command KEYS two")) {
            assertThat(replies("set a 0 0 1\r\n1\r\nflush_all\r\nflush_all 2\r\nget a\r\n"))
                    .doesNotContain("OK")
                    .contains("VALUE a");
            assertThat(replies("stats cachedump 1 0\r\n")).isEqualTo("CLIENT_ERROR stats cachedump not allowed\r\n");
        }
    }

    @Test
    void aUserNeedsTheRightToListKeys() throws IOException {
        try (RunningServer _ = new RunningServer("memcached-port " + port, "user default on nopass ~* +@all -keys")) {
            assertThat(replies("stats cachedump 1 0\r\n")).isEqualTo("CLIENT_ERROR stats cachedump not allowed\r\n");
        }
    }

    @Test
    void aDelayedFlushAndAMemoryLimitWorkOtherwise() throws IOException {
        try (RunningServer server = new RunningServer("memcached-port " + port);
                TestClient redis = server.connect()) {
            assertThat(replies("flush_all 100\r\n")).isEqualTo("OK\r\n");
            assertThat(replies("cache_memlimit 100\r\n")).isEqualTo("OK\r\n");
            assertThat(redis.ask("TOUCH none")).isEqualTo(":0");
        }
    }
}
