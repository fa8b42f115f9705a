package dev.torc.packaging;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tries {@code bench/floor.c}. A floor that dropped or made up replies would give a wrong figure. */
@Large
class BenchFloorTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String PING = "*1\r\n$4\r\nPING\r\n";
    private static final String PONG = "+PONG\r\n";
    private static final String GET = "*2\r\n$3\r\nget\r\n$3\r\nSET\r\n";
    private static final String VALUE = "$100\r\n" + "x".repeat(100) + "\r\n";

    private static int port;
    private static Process floor;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        Programs.require("cc", "gcc");
        String program = folder.resolve("floor").toString();
        String source = Commands.ROOT.resolve("bench/floor.c").toString();
        Commands.run("cc", "-O2", "-Wall", "-Wextra", "-Werror", "-o", program, source);
        port = FreePort.find();
        floor = new ProcessBuilder(program, String.valueOf(port), "20").start();
        await().atMost(PATIENCE)
                .ignoreExceptions()
                .untilAsserted(() -> connect().close());
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (floor != null) {
            floor.destroy();
            floor.waitFor();
        }
    }

    @Test
    void answersRequestsThatAreCutAnywhere() throws IOException {
        String setOfARequest = "*3\r\n$3\r\nSET\r\n$0\r\n\r\n$" + GET.length() + "\r\n" + GET + "\r\n";
        String requests = GET + setOfARequest + "*2\r\n$6\r\nGETDEL\r\n$1\r\nk\r\n" + GET;
        String replies = VALUE + "+OK\r\n-ERR unknown command (expected: GET, SET or PING)\r\n" + VALUE;
        try (Socket client = connect()) {
            for (int cut = 0; cut < requests.length(); cut++) {
                // The PONG shows that the packet with the first part has been read.
                send(client, PING + requests.substring(0, cut));
                expect(client, PONG);
                send(client, requests.substring(cut));
                expect(client, replies);
            }
        }
    }

    @Test
    void keepsTheRepliesThatASlowReaderCannotTakeYet() throws Exception {
        int count = 200_000;
        try (Socket client = connect()) {
            FutureTask<Void> sending = new FutureTask<>(() -> {
                send(client, GET.repeat(count) + PING);
                return null;
            });
            Thread.ofPlatform().start(sending);
            for (int i = 0; i < count; i++) {
                expect(client, VALUE);
            }
            expect(client, PONG);
            sending.get();
        }
    }

    @Test
    void closesAConnectionThatSpeaksAnotherProtocol() throws IOException {
        try (Socket client = connect()) {
            send(client, "get key\r\n");
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
    }

    private static Socket connect() throws IOException {
        Socket client = new Socket();
        client.setTcpNoDelay(true);
        client.setSoTimeout((int) PATIENCE.toMillis());
        client.connect(new InetSocketAddress("127.0.0.1", port));
        return client;
    }

    private static void send(Socket client, String text) throws IOException {
        client.getOutputStream().write(text.getBytes(US_ASCII));
    }

    private static void expect(Socket client, String replies) throws IOException {
        assertThat(new String(client.getInputStream().readNBytes(replies.length()), US_ASCII))
                .isEqualTo(replies);
    }
}
