package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Large strings are sent from their records, without a copy. */
@Large
class LargeValuesTest {
    /** More than the kernel holds for a client that does not read. */
    private static final int BYTES = 12 << 20;

    private static final String VALUE = letters(BYTES, 1);

    private static String letters(int length, long seed) {
        return new Random(seed)
                .ints(length, 'a', 'z' + 1)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    private static String ask(TestClient client, String... words) throws IOException {
        StringBuilder request = new StringBuilder("*" + words.length + "\r\n");
        for (String word : words) {
            request.append('$')
                    .append(word.length())
                    .append("\r\n")
                    .append(word)
                    .append("\r\n");
        }
        client.send(request.toString());
        return client.reply();
    }

    /** Returns when GET has run. Most of its reply is still in the server. */
    private static void beginToGet(TestClient reader) throws IOException {
        reader.send("PING\r\nGET big\r\nECHO behind\r\n");
        assertThat(reader.reply()).isEqualTo("+PONG");
    }

    private static void assertGets(TestClient reader, String value) throws IOException {
        assertThat(reader.reply().equals(value)).as("the whole value").isTrue();
    }

    private static long heldBytes(RunningServer server) {
        return server.server().pages().heldBytes();
    }

    @ParameterizedTest
    @ValueSource(strings = {"SET", "SETRANGE big 12000000 other", "SETBIT big 96000000 1", "DEL big", "FLUSHALL"})
    void aReplyHasTheValueAsItWasWhenTheCommandRan(String change) throws IOException {
        String other = letters(BYTES, 2);
        try (RunningServer server = new RunningServer();
                TestClient reader = server.connect();
                TestClient writer = server.connect()) {
            ask(writer, "SET", "big", VALUE);
            beginToGet(reader);

            String answer = change.equals("SET") ? ask(writer, "SET", "big", other) : writer.ask(change);
            assertThat(answer).doesNotStartWith("-");
            ask(writer, "SET", "takes-freed-pages", other);

            assertGets(reader, VALUE);
            assertThat(reader.reply()).isEqualTo("behind");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "netty"})
    void slowReadersShareOneValueUntilTheLastHasGone(String transport) throws IOException {
        try (RunningServer server = new RunningServer("transport " + transport);
                TestClient writer = server.connect();
                TestClient reader = server.connect()) {
            ask(writer, "SET", "big", VALUE);
            try (TestClient leaver = server.connect()) {
                beginToGet(reader);
                beginToGet(leaver);
                assertThat(heldBytes(server)).isLessThan(2L * BYTES);

                assertThat(writer.ask("DEL big")).isEqualTo(":1");
                assertGets(reader, VALUE);
                assertThat(heldBytes(server)).isGreaterThan(BYTES);
                assertThat(Long.parseLong(writer.info("mem_clients_normal"))).isGreaterThan(BYTES);
            }
            await().until(() -> heldBytes(server) < BYTES);
        }
    }

    @Test
    void commandsThatChangeWhatTheyReturnReturnTheOldValue() throws IOException {
        String other = letters(BYTES, 2);
        try (RunningServer server = new RunningServer();
                TestClient client = server.connect()) {
            ask(client, "SET", "big", VALUE);
            assertThat(ask(client, "FETCH", "big")).isEqualTo("*2");
            assertGets(client, VALUE);
            assertThat(client.reply()).isEqualTo("$-1");
            assertThat(ask(client, "GETSET", "big", other).equals(VALUE)).isTrue();

            client.send(
                    "MULTI\r\nGETEX big EX 1000\r\nSETRANGE big 0 X\r\nMGET big none big\r\nGETDEL big\r\nEXEC\r\n");
            for (int i = 0; i < 5; i++) {
                client.reply();
            }
            String changed = "X" + other.substring(1);
            assertThat(client.reply()).isEqualTo("*4");
            assertGets(client, other);
            assertThat(client.reply()).isEqualTo(":" + BYTES);
            assertThat(client.reply()).isEqualTo("*3");
            assertGets(client, changed);
            assertThat(client.reply()).isEqualTo("$-1");
            assertGets(client, changed);
            assertGets(client, changed);
            await().until(() -> heldBytes(server) < BYTES);
        }
    }

    @Test
    void aScriptReadsALargeValue() throws IOException {
        try (RunningServer server = new RunningServer();
                TestClient client = server.connect()) {
            ask(client, "SET", "big", VALUE);
            String script = "local value = redis.call('getdel', KEYS[1]) return value";
            assertThat(ask(client, "EVAL", script, "1", "big").equals(VALUE)).isTrue();
            await().until(() -> heldBytes(server) < BYTES);
        }
    }
}
