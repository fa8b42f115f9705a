package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replies with a whole large collection are sent in pieces. */
@Large
class LongRepliesTest {
    private static final int ELEMENTS = 40_000;

    /** Most bytes that a client's own buffer and the pieces that it reads from may take. */
    private static final long BUFFERS_MAX = 1 << 20;

    private static final Set<String> ALL = new HashSet<>(elements(0, ELEMENTS));

    private static String element(int i) {
        return "element:" + (1_000_000 + i);
    }

    private static void fill(TestClient client) throws IOException {
        int step = 500;
        for (int i = 0; i < ELEMENTS; i += step) {
            StringBuilder list = new StringBuilder("RPUSH list");
            StringBuilder set = new StringBuilder("SADD set");
            StringBuilder hash = new StringBuilder("HSET hash");
            StringBuilder scores = new StringBuilder("ZADD scores");
            for (int j = i; j < i + step; j++) {
                list.append(' ').append(element(j));
                set.append(' ').append(element(j));
                hash.append(' ').append(element(j)).append(' ').append(j);
                scores.append(' ').append(j).append(' ').append(element(j));
            }
            client.send(list + "\r\n" + set + "\r\n" + hash + "\r\n" + scores + "\r\n");
            for (int reply = 0; reply < 4; reply++) {
                assertThat(client.reply()).startsWith(":");
            }
        }
    }

    /** Elements from one up to, not including, another. */
    private static List<String> elements(int from, int to) {
        List<String> elements = new ArrayList<>();
        for (int i = from; i < to; i++) {
            elements.add(element(i));
        }
        return elements;
    }

    private static List<String> array(TestClient client) throws IOException {
        String header = client.reply();
        assertThat(header).startsWith("*");
        List<String> replies = new ArrayList<>();
        for (int left = Integer.parseInt(header.substring(1)); left > 0; left--) {
            replies.add(client.reply());
        }
        return replies;
    }

    private static List<String> sortedArray(TestClient client) throws IOException {
        List<String> replies = array(client);
        Collections.sort(replies);
        return replies;
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "netty"})
    void haveTheCollectionAsItWasWhenTheCommandRan(String transport) throws IOException {
        try (RunningServer server = new RunningServer("transport " + transport);
                TestClient reader = server.connect();
                TestClient writer = server.connect()) {
            fill(writer);
            reader.send("LRANGE list 7 -8\r\nZRANGE scores 0 -1 REV\r\nPING\r\n");
            assertThat(reader.reply()).isEqualTo("*" + (ELEMENTS - 14));
            // Now the command has run; the rest of its reply is still to be made.
            assertThat(writer.ask("LREM list 1 " + element(20_000))).isEqualTo(":1");
            assertThat(writer.ask("LSET list 30000 other")).isEqualTo("+OK");
            assertThat(writer.ask("DEL list")).isEqualTo(":1");
            for (String element : elements(7, ELEMENTS - 7)) {
                assertThat(reader.reply()).isEqualTo(element);
            }
            List<String> backwards = elements(0, ELEMENTS);
            Collections.reverse(backwards);
            assertThat(array(reader)).isEqualTo(backwards);
            assertThat(reader.reply()).isEqualTo("+PONG");
        }
    }

    @Test
    void standInATransactionsReplyWhereTheyBelong() throws IOException {
        try (RunningServer server = new RunningServer();
                TestClient client = server.connect()) {
            fill(client);
            client.send("MULTI\r\nLPOP list\r\nLRANGE list 0 -1\r\nDEL list\r\nSMEMBERS set\r\nHKEYS hash\r\n"
                    + "ZRANGEBYSCORE scores (5 +inf LIMIT 1 30000\r\nEXEC\r\nECHO behind\r\n");
            for (int i = 0; i < 7; i++) {
                client.reply();
            }
            assertThat(client.reply()).isEqualTo("*6");
            assertThat(client.reply()).isEqualTo(element(0));
            assertThat(array(client)).isEqualTo(elements(1, ELEMENTS));
            assertThat(client.reply()).isEqualTo(":1");
            assertThat(sortedArray(client)).isEqualTo(elements(0, ELEMENTS));
            assertThat(sortedArray(client)).isEqualTo(elements(0, ELEMENTS));
            assertThat(array(client)).isEqualTo(elements(7, 30_007));
            assertThat(client.reply()).isEqualTo("behind");
        }
    }

    /** A client may send more than the buffers between both sides hold before it reads. */
    @Test
    void doNotHoldBackTheCommandsBehindThem() throws IOException {
        try (RunningServer server = new RunningServer();
                TestClient client = server.connect()) {
            fill(client);
            client.send("LRANGE list 0 -1\r\n".repeat(50));
            String set = "SET key " + "x".repeat(60_000) + "\r\n";
            for (int i = 0; i < 500; i++) {
                client.send(set);
            }
            for (int i = 0; i < 50; i++) {
                assertThat(array(client)).hasSize(ELEMENTS);
            }
            for (int i = 0; i < 500; i++) {
                assertThat(client.reply()).isEqualTo("+OK");
            }
        }
    }

    @Test
    void haveWhatTheirCommandRemoves() throws IOException {
        try (RunningServer server = new RunningServer();
                TestClient client = server.connect()) {
            fill(client);
            client.send("RPOP list 30000\r\n"
                    + "LPOP list 100000000\r\n"
                    + "SPOP set 100000000\r\n"
                    + "ZPOPMIN scores 20000\r\n"
                    + "DBSIZE\r\n");
            List<String> fromTheEnd = elements(10_000, ELEMENTS);
            Collections.reverse(fromTheEnd);
            assertThat(array(client)).isEqualTo(fromTheEnd);
            assertThat(array(client)).isEqualTo(elements(0, 10_000));
            assertThat(sortedArray(client)).isEqualTo(elements(0, ELEMENTS));
            assertThat(array(client))
                    .hasSize(40_000)
                    .startsWith(element(0), "0")
                    .endsWith(element(19_999), "19999");
            assertThat(client.reply()).isEqualTo(":2");
            assertThat(client.ask("ZCARD scores")).isEqualTo(":" + (ELEMENTS - 20_000));
        }
    }

    @Test
    void chooseDifferentEntriesOfTheCollectionAsItWas() throws IOException {
        try (RunningServer server = new RunningServer();
                TestClient client = server.connect()) {
            fill(client);
            client.send(
                    "SRANDMEMBER set 39999\r\nHRANDFIELD hash 30000 WITHVALUES\r\nZRANDMEMBER scores 100000\r\nFLUSHALL\r\n");
            Set<String> members = new HashSet<>(array(client));
            assertThat(members).hasSize(39_999).allMatch(ALL::contains);
            List<String> pairs = array(client);
            Set<String> fields = new HashSet<>();
            for (int i = 0; i < pairs.size(); i += 2) {
                assertThat(pairs.get(i)).isEqualTo(element(Integer.parseInt(pairs.get(i + 1))));
                fields.add(pairs.get(i));
            }
            assertThat(fields).hasSize(30_000);
            assertThat(sortedArray(client)).isEqualTo(elements(0, ELEMENTS));
            assertThat(client.reply()).isEqualTo("+OK");
        }
    }

    /** A command may ask for more than fits in memory. */
    @ParameterizedTest
    @ValueSource(strings = {"SRANDMEMBER set", "SRANDMEMBER small", "HRANDFIELD hash", "ZRANDMEMBER scores"})
    void drawEntriesOnlyAsTheClientReads(String command) throws IOException {
        try (RunningServer server = new RunningServer("event-loops 1");
                TestClient control = server.connect();
                TestClient reader = server.connect()) {
            fill(control);
            assertThat(control.ask("SADD small " + element(1) + " " + element(2)))
                    .isEqualTo(":2");
            long before = Long.parseLong(control.info("mem_clients_normal"));
            reader.send(command + " -4000000000000000000\r\n");
            assertThat(reader.reply()).isEqualTo("*4000000000000000000");
            assertThat(control.ask("FLUSHALL")).isEqualTo("+OK");
            Set<String> seen = new HashSet<>();
            for (int i = 0; i < 200_000; i++) {
                seen.add(reader.reply());
            }
            assertThat(seen).allMatch(ALL::contains).hasSizeGreaterThan(1);
            assertThat(Long.parseLong(control.info("mem_clients_normal")) - before)
                    .isLessThan(BUFFERS_MAX);
        }
    }

    @Test
    void areNotSentToWhoWantsNone() throws IOException {
        try (RunningServer server = new RunningServer();
                TestClient client = server.connect()) {
            fill(client);
            client.send("CLIENT REPLY SKIP\r\nSMEMBERS set\r\nPING\r\nCLIENT REPLY OFF\r\nHGETALL hash\r\n"
                    + "MULTI\r\nLRANGE list 0 -1\r\nEXEC\r\nCLIENT REPLY ON\r\n");
            assertThat(client.reply()).isEqualTo("+PONG");
            assertThat(client.reply()).isEqualTo("+OK");
            assertThat(client.ask("HLEN hash")).isEqualTo(":" + ELEMENTS);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "netty"})
    @SuppressWarnings("try") // closes a client in the middle
    void takeNoMemoryWhileTheirClientDoesNotRead(String transport) throws IOException {
        try (RunningServer server = new RunningServer("transport " + transport);
                TestClient control = server.connect()) {
            String element = "x".repeat(60_000);
            for (int i = 0; i < 400; i++) {
                assertThat(control.ask("RPUSH list " + element)).isEqualTo(":" + (i + 1));
            }
            long before = Long.parseLong(control.info("mem_clients_normal"));
            try (TestClient slow = server.connect()) {
                for (int i = 0; i < 100; i++) {
                    slow.send("LRANGE list 0 -1\r\n");
                }
                assertThat(slow.reply()).isEqualTo("*400");
                assertThat(control.ask("DEL list")).isEqualTo(":1");
                assertThat(Long.parseLong(control.info("mem_clients_normal")) - before)
                        .isLessThan(BUFFERS_MAX);
                assertThat(Long.parseLong(control.info("allocator_active"))).isGreaterThan(20 << 20);
            }
            await().untilAsserted(() ->
                    assertThat(Long.parseLong(control.info("allocator_active"))).isLessThan(BUFFERS_MAX));
        }
    }

    /** A reply must not keep the old entries for ever. It moves to the client's buffers, which are limited. */
    @Test
    void moveToTheirClientsBuffersWhenWritersReplaceMuchOfWhatTheyAreReadFrom() throws IOException {
        try (RunningServer server = new RunningServer();
                TestClient control = server.connect();
                TestClient slow = server.connect()) {
            String element = "x".repeat(60_000);
            int elements = 1500;
            for (int i = 0; i < elements; i++) {
                assertThat(control.ask("RPUSH list " + element)).isEqualTo(":" + (i + 1));
            }
            slow.send("LRANGE list 0 -1\r\n");
            assertThat(slow.reply()).isEqualTo("*" + elements);
            assertThat(control.ask("DEL list")).isEqualTo(":1");
            await().untilAsserted(() -> assertThat(Long.parseLong(control.info("mem_clients_normal")))
                    .isGreaterThan(10 << 20));
            for (int i = 0; i < elements; i++) {
                assertThat(slow.reply()).isEqualTo(element);
            }
            assertThat(slow.ask("PING")).isEqualTo("+PONG");
            await().untilAsserted(() ->
                    assertThat(Long.parseLong(control.info("allocator_active"))).isLessThan(BUFFERS_MAX));
        }
    }

    /** Requests that came together run in order, but others run between them. */
    @Test
    void giveOthersTheirTurnInTheMiddleOfAPipeline() throws IOException {
        int requests = 15;
        try (RunningServer server = new RunningServer("event-loops 1");
                TestClient reader = server.connect();
                TestClient writer = server.connect()) {
            assertThat(reader.ask("SETRANGE value 2000000 x")).isEqualTo(":2000001");
            await().until(() -> {
                int writes = 20_000;
                writer.send("INCR counter\r\n".repeat(writes));
                writer.reply();
                reader.send("GET counter\r\nGET value\r\n".repeat(requests));
                Set<String> seen = new HashSet<>();
                for (int i = 0; i < requests; i++) {
                    seen.add(reader.reply());
                    assertThat(reader.reply()).hasSize(2_000_001);
                }
                for (int i = 1; i < writes; i++) {
                    writer.reply();
                }
                return seen.size() > 1;
            });
        }
    }
}
