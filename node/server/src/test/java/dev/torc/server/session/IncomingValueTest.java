package dev.torc.server.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.memory.Offers;
import dev.torc.memory.PageHeap;
import dev.torc.peers.Large;
import dev.torc.server.RunningServer;
import dev.torc.server.TestClient;
import dev.torc.server.TorcServer;
import dev.torc.store.Record;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Large
class IncomingValueTest {
    private static final int BYTES = 2 << 20;
    private static final String VALUE = letters(1);
    private static final String OTHER = letters(2);

    private static RunningServer server;
    private TestClient client;
    private TestClient other;

    @BeforeAll
    static void start() throws IOException {
        server = new RunningServer();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void connect() throws IOException {
        client = server.connect();
        other = server.connect();
    }

    @AfterEach
    void allMemoryComesBack() throws IOException {
        client.close();
        other.ask("FLUSHALL");
        await().until(() -> clientBytes() < BYTES / 16
                && server.server().state().keyspace().pages().heldBytes() < 3 * BYTES);
        assertThat(offered(server)).isZero();
        other.close();
    }

    private static String letters(long seed) {
        return new Random(seed)
                .ints(BYTES, 'a', 'z' + 1)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    /** Returns a request in RESP. The words V and W stand for the two large values. */
    private static String request(String command) {
        String[] words = command.split(" ", -1);
        StringBuilder request = new StringBuilder("*" + words.length + "\r\n");
        for (String word : words) {
            String argument = word.equals("V") ? VALUE : word.equals("W") ? OTHER : word;
            request.append("$" + argument.length() + "\r\n" + argument + "\r\n");
        }
        return request.toString();
    }

    /** Returns the address of the chunk that a value for the key "big" is received in, or 0. */
    private static long offered(RunningServer of) {
        long size = Record.valueOffset("big".length(), BYTES) + BYTES;
        return LongStream.iterate(PageHeap.BASE, at -> at < PageHeap.readableEnd(), at -> at + PageHeap.PAGE_SIZE)
                .filter(at -> Offers.isOpen(of.server().state().keyspace().pages(), at, size))
                .findFirst()
                .orElse(0);
    }

    private long clientBytes() throws IOException {
        return Long.parseLong(other.info("mem_clients_normal"));
    }

    private static void assertReplies(TestClient to, String value) throws IOException {
        assertThat(to.reply().equals(value)).as("the whole value").isTrue();
    }

    private static void assertGets(TestClient by, String command, String value) throws IOException {
        by.send(command + "\r\n");
        assertReplies(by, value);
    }

    private static void assertStaysWhereItWasReceived(RunningServer in, String command) throws IOException {
        try (TestClient writer = in.connect()) {
            String request = request(command);
            writer.send(request.substring(0, BYTES / 2));
            long chunk = await().until(() -> offered(in), at -> at != 0);
            writer.send(request.substring(BYTES / 2));

            assertThat(writer.reply()).doesNotStartWith("-");
            assertThat(writer.ask("DEBUG OBJECT big")).contains("at:0x" + Long.toHexString(chunk) + " ");
            assertGets(writer, "GET big", VALUE);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SET big V", "SET big V EX 1000 TAGS 1 t", "SETEX big 1000 V", "MSET big V second W"})
    void aValueStaysWhereItWasReceived(String command) throws IOException {
        assertStaysWhereItWasReceived(server, command);
        assertStaysWhereItWasReceived(server, command);
    }

    @Test
    void theJournalGetsAValueThatCameThroughNetty(@TempDir Path directory) throws IOException {
        String[] lines = {"transport netty", "appendonly yes"};
        try (RunningServer first = new RunningServer(directory, TorcServer.Surroundings.none(), lines)) {
            assertStaysWhereItWasReceived(first, "SET big V");
        }
        try (RunningServer second = new RunningServer(directory, TorcServer.Surroundings.none(), lines);
                TestClient reader = second.connect()) {
            assertGets(reader, "GET big", VALUE);
        }
    }

    @Test
    void commandsOfAPipelineSeeEachOthersValues() throws IOException {
        client.send(request("SET big V")
                + request("SETRANGE big 0 X")
                + request("SET big W NX")
                + request("SET big W GET")
                + request("APPEND big V")
                + request("HSET hash field V")
                + request("MULTI")
                + request("SET queued W")
                + request("EXEC"));

        assertThat(client.reply()).isEqualTo("+OK");
        assertThat(client.reply()).isEqualTo(":" + BYTES);
        assertThat(client.reply()).isEqualTo("$-1");
        assertReplies(client, "X" + VALUE.substring(1));
        for (String reply : new String[] {":" + 2 * BYTES, ":1", "+OK", "+QUEUED", "*1", "+OK"}) {
            assertThat(client.reply()).isEqualTo(reply);
        }
        assertGets(client, "GET big", OTHER + VALUE);
        assertGets(client, "HGET hash field", VALUE);
        assertGets(client, "GET queued", OTHER);
    }

    /** The journal's room and the logs go by a request's size. */
    @ParameterizedTest
    @ValueSource(strings = {"SET big V EX 1000", "HSET big a 1 b V"})
    void aRequestIsAsLargeAsItsValueWhereverThatLies(String command) throws IOException {
        other.ask("COMMANDLOG RESET LARGE-REQUEST");
        client.send(request(command));
        assertThat(client.reply()).doesNotStartWith("-");
        assertThat(other.ask("COMMANDLOG LEN LARGE-REQUEST")).isEqualTo(":1");
    }

    @Test
    void aValueThatFillsItsChunkIsCopiedToMakeRoomForTags() throws IOException {
        String value = VALUE.substring((int) Record.valueOffset("big".length(), BYTES / 2));
        client.send(request("SET big " + value + " TAGS 1 t"));

        assertThat(client.reply()).isEqualTo("+OK");
        assertGets(client, "GET big", value);
        client.ask("INVALIDATE TAG t");
        assertThat(client.ask("GET big")).isEqualTo("$-1");
    }

    @Test
    void aPostponedCommandKeepsItsValue() throws IOException {
        other.ask("CLIENT PAUSE 600000 WRITE");
        client.send(request("SET big V"));
        await().until(() -> other.info("blocked_clients").equals("1"));
        other.ask("CLIENT UNPAUSE");

        assertThat(client.reply()).isEqualTo("+OK");
        assertGets(client, "GET big", VALUE);
    }

    @Test
    void anIncompleteValueCountsAsItsClientsMemory() throws IOException {
        String request = request("SET big V");
        client.send(request.substring(0, request.indexOf(VALUE) + BYTES / 2));

        await().until(() -> other.ask("CLIENT LIST").contains(" qbuf=" + BYTES / 2 + " "));
        assertThat(clientBytes()).isGreaterThan(BYTES);
    }

    @Test
    void anAnnouncedLengthIsNotBelievedAtOnce() throws IOException {
        client.send("*3\r\n$3\r\nSET\r\n$3\r\nbig\r\n$500000000\r\n" + VALUE.substring(0, 100_000));

        await().until(() -> other.ask("CLIENT LIST").contains(" qbuf=100000 "));
        assertThat(clientBytes()).isLessThan(BYTES);
    }

    @Test
    void theQueryBufferLimitHoldsForAValue() throws IOException {
        try (RunningServer limited = new RunningServer("client-query-buffer-limit 1mb");
                TestClient writer = limited.connect()) {
            writer.send(request("SET big V").substring(0, (1 << 20) + 100));

            assertThat(writer.bytesToTheEnd()).isZero();
            await().until(() -> offered(limited) == 0);
        }
    }
}
