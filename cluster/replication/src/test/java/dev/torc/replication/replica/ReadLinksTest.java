package dev.torc.replication.replica;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.commands.call.environment.PrimaryRead;
import dev.torc.commands.call.environment.Replication;
import dev.torc.links.Login;
import dev.torc.server.RunningServer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReadLinksTest {
    private static final int LINKS = 64;
    private static final String LOGIN = "+OK\r\n".repeat(3);
    private static final Replication.Primary PRIMARY =
            new Replication.Primary("primary", 1, Replication.Link.CONNECTED, 0, -1, 0, 0, Replication.Copy.NONE, "");
    private static final PrimaryRead READ = new PrimaryRead(
            new PrimaryRead.Session("default", 0, 2), List.of(Login.command(List.of("HVALS", "h"))), false);

    private final CompletableFuture<String> restOfLongReplies = new CompletableFuture<>();
    private final AtomicInteger connections = new AtomicInteger();

    /** The first connections deliver half of a long reply and then stall, and later ones a short reply. */
    private Socket connect() {
        boolean isLong = connections.incrementAndGet() <= LINKS;
        InputStream rest = new InputStream() {
            private final CompletableFuture<InputStream> bytes = restOfLongReplies.thenApply(ReadLinksTest::stream);

            @Override
            public int read() throws IOException {
                return bytes.join().read();
            }

            @Override
            public int read(byte[] into, int from, int length) throws IOException {
                return bytes.join().read(into, from, length);
            }
        };
        InputStream replies = isLong
                ? new SequenceInputStream(stream(LOGIN + "$800000\r\n" + "x".repeat(400_000)), rest)
                : stream(LOGIN + ":1\r\n");
        return new Socket() {
            @Override
            public InputStream getInputStream() {
                return replies;
            }

            @Override
            public OutputStream getOutputStream() {
                return OutputStream.nullOutputStream();
            }
        };
    }

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(text.getBytes(US_ASCII));
    }

    @Test
    void longRepliesNeitherHoldUpShortOnesNorWaitWithoutLimit() throws IOException {
        try (RunningServer server = new RunningServer();
                ReadLinks links = new ReadLinks(server.server().state(), (_, _) -> connect(), () -> PRIMARY)) {
            List<CompletableFuture<byte[]>> longReplies =
                    Stream.generate(() -> links.ask(READ)).limit(LINKS).toList();
            await().until(() -> connections.get() == LINKS);

            assertThat(links.ask(READ).join()).asString(US_ASCII).isEqualTo(":1\r\n");
            assertThat(longReplies).filteredOn(reply -> !reply.isDone()).hasSizeGreaterThanOrEqualTo(LINKS / 2);

            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(longReplies)
                            .filteredOn(CompletableFuture::isCompletedExceptionally)
                            .hasSize(LINKS - 1));
            restOfLongReplies.complete("x".repeat(400_000) + "\r\n");
            assertThat(longReplies)
                    .filteredOn(reply -> !reply.isCompletedExceptionally())
                    .singleElement()
                    .satisfies(reply -> assertThat(reply.join()).hasSize(800_011));
        }
    }
}
