package dev.torc.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Publishers and subscribers on several event loops. */
@Timeout(60)
class PubSubTest {
    @Test
    void messagesOfEachPublisherKeepTheirOrder() throws Exception {
        int messages = 2_000;
        try (RunningServer server = new RunningServer()) {
            List<TestClient> subscribers = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                TestClient subscriber = server.connect();
                subscribers.add(subscriber);
                assertThat(answer(subscriber, i % 2 == 0 ? "subscribe news" : "psubscribe n*", 3))
                        .endsWith(":1");
            }
            List<Thread> publishers = new ArrayList<>();
            for (int p = 0; p < 3; p++) {
                int publisher = p;
                publishers.add(Thread.startVirtualThread(() -> publish(server, publisher, messages)));
            }
            for (TestClient subscriber : subscribers) {
                Map<String, Integer> next = new HashMap<>();
                for (int i = 0; i < 3 * messages; i++) {
                    String[] message = text(subscriber).split(":", -1);
                    assertThat(Integer.parseInt(message[1])).isEqualTo(next.getOrDefault(message[0], 0));
                    next.merge(message[0], 1, Integer::sum);
                }
                subscriber.close();
            }
            for (Thread publisher : publishers) {
                publisher.join();
            }
        }
    }

    private static void publish(RunningServer server, int publisher, int messages) {
        try (TestClient client = server.connect()) {
            StringBuilder commands = new StringBuilder();
            for (int i = 0; i < messages; i++) {
                commands.append("publish news ")
                        .append(publisher)
                        .append(':')
                        .append(i)
                        .append("\r\n");
            }
            client.send(commands.toString());
            for (int i = 0; i < messages; i++) {
                assertThat(client.reply()).isEqualTo(":4");
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns the text of the next message, by channel or by pattern. */
    private static String text(TestClient subscriber) throws IOException {
        int items = Integer.parseInt(subscriber.reply().substring(1));
        for (int i = 0; i < items - 1; i++) {
            subscriber.reply();
        }
        return subscriber.reply();
    }

    private static String answer(TestClient client, String command, int items) throws IOException {
        StringBuilder answer = new StringBuilder(client.ask(command));
        for (int i = 0; i < items; i++) {
            answer.append(' ').append(client.reply());
        }
        return answer.toString();
    }

    @Test
    void aSlowSubscriberIsClosedAndCostsNoData() throws Exception {
        try (RunningServer server = new RunningServer(
                        "client-output-buffer-limit pubsub 1mb 0 0",
                        "maxmemory 100mb",
                        "maxmemory-policy allkeys-lru");
                TestClient publisher = server.connect();
                TestClient reader = server.connect();
                TestClient slow = server.connect()) {
            for (int i = 0; i < 100; i++) {
                publisher.ask("set key" + i + " value");
            }
            answer(reader, "subscribe news", 3);
            answer(slow, "subscribe news", 3);
            String text = "x".repeat(100_000);
            String command = "*3\r\n$7\r\npublish\r\n$4\r\nnews\r\n$100000\r\n" + text + "\r\n";
            await().pollInterval(Duration.ofMillis(1)).until(() -> {
                publisher.send(command);
                String receivers = publisher.reply();
                assertThat(text(reader)).hasSize(100_000);
                return receivers.equals(":1");
            });
            slow.bytesToTheEnd();
            assertThat(publisher.ask("dbsize")).isEqualTo(":100");
            assertThat(publisher.info("evicted_keys")).isEqualTo("0");
        }
    }

    /** A client with a near cache reads while others write on another event loop. */
    @Large
    @Test
    void whatAClientHasCachedIsTheNewestValueOnceItHasHeardAll() throws Exception {
        int keys = 20;
        try (RunningServer server = new RunningServer("tracking-table-max-keys 15");
                TestClient reader = server.connect()) {
            reader.send("hello 3\r\nclient tracking on\r\n");
            Map<String, String> cache = new HashMap<>();
            while (!reader.reply().equals("+OK")) {}
            List<Thread> writers = new ArrayList<>();
            for (int w = 0; w < 3; w++) {
                int writer = w;
                writers.add(Thread.startVirtualThread(() -> write(server, writer, keys)));
            }
            int reads = 0;
            while (writers.stream().anyMatch(Thread::isAlive)) {
                read(reader, cache, "key" + reads++ % keys);
            }
            for (int i = 0; i < keys; i++) {
                read(reader, cache, "key" + i);
            }
            reader.send("ping\r\n");
            while (!hears(reader, cache, reader.reply()).equals("+PONG")) {}
            try (TestClient other = server.connect()) {
                for (Map.Entry<String, String> cached : cache.entrySet()) {
                    assertThat(other.ask("get " + cached.getKey())).isEqualTo(cached.getValue());
                }
                assertThat(cache).hasSizeBetween(1, 15);
                assertThat(Integer.parseInt(other.info("tracking_total_keys"))).isEqualTo(cache.size());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"invalidate tag red", "invalidate family red"})
    void anInvalidatedTagIsToldAtOnceToWhoHasReadItsKeys(String invalidation) throws Exception {
        try (RunningServer server = new RunningServer();
                TestClient writer = server.connect();
                TestClient reader = server.connect();
                TestClient all = server.connect()) {
            for (String command : List.of("a 1 tags 1 red", "b 1 tags 2 red blue", "c 1 tags 1 blue", "d 1")) {
                assertThat(writer.ask("set " + command)).isEqualTo("+OK");
            }
            writer.ask("tag d red");
            all.send("hello 3\r\nclient tracking on bcast\r\nping\r\n");
            reader.send("hello 3\r\nclient tracking on\r\nmget a b c d\r\nping\r\n");
            while (!reader.reply().equals("+PONG")) {}
            while (!all.reply().equals("+PONG")) {}

            assertThat(writer.ask(invalidation)).isEqualTo("+OK");
            assertThat(writer.ask("mget a b c d")).isEqualTo("*4");
            Map<String, String> cache = new HashMap<>(Map.of("a", "", "b", "", "c", "", "d", ""));
            assertThat(hears(reader, cache, reader.ask("ping"))).isEqualTo("+PONG");
            assertThat(cache).containsOnlyKeys("c");
            assertThat(all.reply()).isEqualTo(">2");
            assertThat(all.reply()).isEqualTo("invalidate");
            assertThat(all.reply()).as("everything").isEqualTo("_");
        }
    }

    private static void write(RunningServer server, int writer, int keys) {
        try (TestClient client = server.connect()) {
            for (int i = 0; i < 3_000; i++) {
                client.ask("set key" + (i * 7 + writer) % keys + " " + writer + ":" + i);
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static void read(TestClient reader, Map<String, String> cache, String key) throws IOException {
        if (!cache.containsKey(key)) {
            reader.send("get " + key + "\r\n");
            cache.put(key, hears(reader, cache, reader.reply()));
        }
    }

    /** Drops the cached keys that messages name. Returns the reply behind the messages. */
    private static String hears(TestClient reader, Map<String, String> cache, String first) throws IOException {
        String reply = first;
        while (reply.equals(">2")) {
            assertThat(reader.reply()).isEqualTo("invalidate");
            assertThat(reader.reply()).isEqualTo("*1");
            cache.remove(reader.reply());
            reply = reader.reply();
        }
        return reply;
    }

    @Test
    void aLowerLimitOfTrackedKeysHoldsAtOnce() throws Exception {
        try (RunningServer server = new RunningServer();
                TestClient reader = server.connect();
                TestClient other = server.connect()) {
            reader.send("hello 3\r\nclient tracking on\r\n");
            while (!reader.reply().equals("+OK")) {}
            Map<String, String> cache = new HashMap<>();
            for (int i = 0; i < 300; i++) {
                read(reader, cache, "key" + i);
            }
            other.ask("config set tracking-table-max-keys 7");
            reader.send("ping\r\n");
            assertThat(hears(reader, cache, reader.reply())).isEqualTo("+PONG");
            assertThat(cache).hasSize(7);
        }
    }

    @Test
    void messagesOfSeveralMegabytesArrive() throws Exception {
        byte[] text = "y".repeat(20 << 20).getBytes(ISO_8859_1);
        try (RunningServer server = new RunningServer();
                TestClient publisher = server.connect();
                TestClient subscriber = server.connect()) {
            answer(subscriber, "subscribe news", 3);
            publisher.send("*3\r\n$7\r\npublish\r\n$4\r\nnews\r\n$" + text.length + "\r\n");
            publisher.send(text);
            publisher.send("\r\n");
            assertThat(text(subscriber)).hasSize(text.length);
            assertThat(publisher.reply()).isEqualTo(":1");
        }
    }
}
