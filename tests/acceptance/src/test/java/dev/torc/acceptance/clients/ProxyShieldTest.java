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
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The shield's promises hold through a proxy in front of two shards, which also keeps hot keys. The nodes' clock
 * stands.
 */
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
    private final AtomicLong nowMs = new AtomicLong(System.currentTimeMillis());
    private ThreeNodes nodes;
    private ProxyServer proxy;

    @BeforeEach
    void start() throws IOException {
        nodes = new ThreeNodes(new StillWorld(nowMs), new String[] {"shield p:* WITHIN 60000"});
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

    private static void until(Callable<Boolean> condition) {
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .atMost(Duration.ofMinutes(2))
                .until(condition);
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
        String key = newKey();
        assertThat(loader.get(key)).isNull();
        long askedNs = System.nanoTime();
        crowd.forEach(reader -> reader.ask(key));
        until(() -> node.expect("INFO", "errorstats").text().matches("(?s).*SHIELDWAIT:count=([3-9]|\\d\\d).*"));

        loader.set(key, "v", 600);

        // The proxy ends a wait by the real clock, so a stall of the machine makes a miss right.
        boolean isOverdue = System.nanoTime() - askedNs > Duration.ofMillis(400).toNanos();
        for (Plain reader : crowd) {
            assertThat(reader.value()).isIn("v", isOverdue ? null : "v");
        }
    }

    @ParameterizedTest
    @EnumSource
    void hotKeyIsRefreshedBeforeItExpires(Protocol protocol) throws IOException {
        RespConnection node = connect(nodes.port(0));
        RespConnection control = connect(proxy.port());
        Plain reader = new Plain(protocol);
        String key = newKey();
        reader.set(key, "old", 2);
        until(() -> "old".equals(reader.get(key))
                && (protocol != Protocol.GET
                        || !control.expect("INFO", "proxy").text().contains("hot_replies:0")));

        List<String> seen = reads(node);
        while (reader.get(key) != null) {
            if (!reads(node).equals(seen)) { // time passes only when a read has reached the node
                seen = reads(node);
                nowMs.addAndGet(50);
            }
        }

        assertThat(reader.get(key)).isEqualTo("old");
        reader.set(key, "new", 600);
        assertThat(reader.get(key)).isEqualTo("new");
    }

    private static List<String> reads(RespConnection node) throws IOException {
        return node.expect("INFO", "commandstats")
                .text()
                .lines()
                .filter(line -> line.matches("cmdstat_(get|mget|memcached_ro):.*"))
                .map(line -> line.substring(0, line.indexOf(',')))
                .toList();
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
