package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.proxy.ProxyServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The shield's promises hold through a proxy in front of two shards, which also keeps hot keys. */
@Large
@Timeout(300)
class ProxyShieldTest {
    private enum Protocol {
        GET,
        MGET,
        MEMCACHED
    }

    private final List<RespConnection> connections = new ArrayList<>();
    private final AtomicInteger keys = new AtomicInteger();
    private ThreeNodes nodes;
    private ProxyServer proxy;

    @BeforeEach
    void start() throws IOException {
        nodes = new ThreeNodes("shield p:* WITHIN 60000");
        proxy = TestProxies.asking(nodes.port(0), 10, false);
    }

    @AfterEach
    void stop() {
        connections.forEach(RespConnection::close);
        proxy.close();
        nodes.close();
    }

    private RespConnection connect(int port) throws IOException {
        connections.add(new RespConnection("127.0.0.1", port, 120_000));
        return connections.getLast();
    }

    /** A client that knows only how to get, set and delete. */
    private final class Plain {
        private final Protocol protocol;
        private final RespConnection connection;
        private final BufferedReader lines;

        Plain(Protocol protocol) throws IOException {
            this.protocol = protocol;
            connection = connect(protocol == Protocol.MEMCACHED ? proxy.memcachedPort() : proxy.port());
            lines = new BufferedReader(new InputStreamReader(connection.input(), StandardCharsets.ISO_8859_1));
        }

        void ask(String key) {
            connection.send((protocol == Protocol.MGET ? "mget " : "get ") + key + "\r\n");
        }

        @Nullable String value() throws IOException {
            String line = lines.readLine();
            line = line.equals("*1") ? lines.readLine() : line;
            if (line.equals("END") || line.equals("$-1")) {
                return null;
            }
            assertThat(line).matches("\\$\\d+|VALUE .*");
            String value = lines.readLine();
            if (protocol == Protocol.MEMCACHED) {
                assertThat(lines.readLine()).isEqualTo("END");
            }
            return value;
        }

        @Nullable String get(String key) throws IOException {
            ask(key);
            return value();
        }

        void set(String key, String value, int seconds) throws IOException {
            connection.send(
                    protocol == Protocol.MEMCACHED
                            ? "set " + key + " 0 " + seconds + " " + value.length() + "\r\n" + value + "\r\n"
                            : "set " + key + " " + value + " ex " + seconds + "\r\n");
            assertThat(lines.readLine()).isIn("STORED", "+OK");
        }

        void delete(String key) throws IOException {
            connection.send((protocol == Protocol.MEMCACHED ? "delete " : "del ") + key + "\r\n");
            assertThat(lines.readLine()).isIn("DELETED", "NOT_FOUND", ":0", ":1");
        }
    }

    /** Returns a new key of the first shard. */
    private String newKey() {
        return "p:{b}" + keys.incrementAndGet();
    }

    /** Plays a scene until the machine is quick enough for it. The shield's waits and leads are short by design. */
    private static void onceInTime(Callable<Boolean> scene) {
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .atMost(Duration.ofMinutes(3))
                .until(scene);
    }

    @ParameterizedTest
    @EnumSource
    void lateSetBringsNoOldValueBack(Protocol protocol) throws IOException {
        Plain loader = new Plain(protocol);
        Plain other = new Plain(protocol);
        assertThat(loader.get("p:1")).isNull();
        assertThat(other.get("p:1")).isNull(); // it has waited in vain, and loads too

        new Plain(protocol).delete("p:1");
        loader.set("p:1", "old", 600);
        assertThat(loader.get("p:1")).isNull();
        other.set("p:1", "old", 600);
        loader.set("p:1", "new", 600); // nobody knows that this one is not the late one
        assertThat(loader.get("p:1")).isNull();

        loader.set("p:1", "new", 600);
        assertThat(other.get("p:1")).isEqualTo("new");
    }

    @Test
    void everyMissOfAPipelineOrASplitReadIsCounted() throws IOException {
        RespConnection client = connect(proxy.port());
        List<RespReply> misses = client.callAll(List.of(
                List.of("GET", "p:1"), List.of("GET", "p:1"), List.of("MGET", "p:1", "p:2"), List.of("GET", "p:2")));

        assertThat(misses)
                .extracting(RespReply::wire)
                .containsExactly("$-1\r\n", "$-1\r\n", "*2\r\n$-1\r\n$-1\r\n", "$-1\r\n");
        assertThat(client.expect("SHIELD", "LIST").items().stream()
                        .mapToLong(rule -> Long.parseLong(rule.get("loads").text()))
                        .sum())
                .isEqualTo(5);
    }

    @Test
    void ruleThatIsAddedAtTheProxyHoldsAtAllShards() throws IOException {
        RespConnection client = connect(proxy.port());

        client.expect("SHIELD", "ADD", "q:*");

        assertThat(client.expect("SHIELD", "LIST").items())
                .extracting(rule -> rule.get("pattern").text())
                .containsExactlyInAnyOrder("p:*", "p:*", "q:*", "q:*");
        assertThat(client.expect("SHIELD", "REMOVE", "q:*").text()).isEqualTo("1");
    }

    @ParameterizedTest
    @EnumSource
    void missingKeyIsLoadedOnce(Protocol protocol) throws IOException {
        RespConnection node = connect(nodes.port(0));
        Plain loader = new Plain(protocol);
        List<Plain> crowd = List.of(new Plain(protocol), new Plain(protocol), new Plain(protocol));
        onceInTime(() -> {
            // A new rule has no memory of waits in vain.
            node.expect("CONFIG", "SET", "shield", "");
            node.expect("CONFIG", "SET", "shield", "p:*");
            node.expect("CONFIG", "RESETSTAT");
            String key = newKey();
            assertThat(loader.get(key)).isNull();
            crowd.forEach(reader -> reader.ask(key));
            boolean haveWaited = false;
            while (!haveWaited && !crowd.getFirst().connection.hasInput()) {
                haveWaited =
                        node.expect("INFO", "errorstats").text().matches("(?s).*SHIELDWAIT:count=([3-9]|\\d\\d).*");
            }
            loader.set(key, "v", 600);
            List<@Nullable String> values = new ArrayList<>();
            for (Plain reader : crowd) {
                values.add(reader.value());
            }
            return haveWaited && values.equals(List.of("v", "v", "v"));
        });
    }

    @ParameterizedTest
    @EnumSource
    void hotKeyIsRefreshedBeforeItExpires(Protocol protocol) throws IOException {
        RespConnection node = connect(nodes.port(0));
        Plain reader = new Plain(protocol);
        onceInTime(() -> {
            String key = newKey();
            reader.set(key, "old", 2);
            while (reader.get(key) != null) {
                Thread.onSpinWait();
            }
            boolean othersGetTheValue = "old".equals(reader.get(key));
            boolean isEarly = node.expect("EXISTS", key).text().equals("1");
            reader.set(key, "new", 600);
            assertThat(reader.get(key)).isEqualTo("new");
            return isEarly && othersGetTheValue;
        });
        assertThat(connect(proxy.port()).expect("INFO", "proxy").text().contains("hot_replies:0"))
                .isEqualTo(protocol != Protocol.GET);
    }

    @Test
    void droppedValueNeverBecomesACopyOfAHotKey() throws IOException {
        RespConnection client = connect(proxy.port());
        RespConnection node = connect(nodes.port(0));
        String key = newKey();
        assertThat(client.call("GET", key).wire()).isEqualTo("$-1\r\n");
        node.expect("DEL", key);
        client.expect("SET", key, "old");

        for (int i = 0; i < 30; i++) {
            assertThat(client.call("GET", key).wire()).isEqualTo("$-1\r\n");
        }
    }
}
