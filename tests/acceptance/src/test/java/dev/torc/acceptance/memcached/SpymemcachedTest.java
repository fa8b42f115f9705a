package dev.torc.acceptance.memcached;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.TestedTorc;
import dev.torc.peers.FreePort;
import dev.torc.server.RunningServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.spy.memcached.CASResponse;
import net.spy.memcached.CASValue;
import net.spy.memcached.ConnectionFactoryBuilder;
import net.spy.memcached.MemcachedClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Spymemcached as applications use it. */
@Timeout(300)
@SuppressWarnings("NullAway.Init")
class SpymemcachedTest {
    private RunningServer server;
    private MemcachedClient client;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        int port = FreePort.find();
        server = TestedTorc.inThisJvm(directory, "memcached-port " + port, "memcached-item-size-max 2mb");
        client = new MemcachedClient(
                new ConnectionFactoryBuilder()
                        .setDaemon(true)
                        .setOpTimeout(60_000)
                        .build(),
                List.of(new InetSocketAddress("127.0.0.1", port)));
    }

    @AfterEach
    void stop() {
        client.shutdown();
        server.close();
    }

    @Test
    void valuesComeBackAsWhatTheyWere() throws Exception {
        Map<String, Object> values = new HashMap<>(Map.of(
                "text",
                "grün",
                "number",
                42,
                "long",
                1L << 40,
                "flag",
                true,
                "list",
                new ArrayList<>(List.of(1, 2, 3))));
        byte[] large = new byte[1 << 20];
        new Random(1).nextBytes(large);
        for (Map.Entry<String, Object> value : values.entrySet()) {
            assertThat(client.set(value.getKey(), 0, value.getValue()).get()).isTrue();
        }
        assertThat(client.getBulk(values.keySet())).isEqualTo(values);
        assertThat(client.set("large", 100, large).get()).isTrue();
        assertThat((byte[]) client.get("large")).isEqualTo(large);
        assertThat(client.get("missing")).isNull();
    }

    @Test
    void conditionsHold() throws Exception {
        assertThat(client.add("k", 0, "a").get()).isTrue();
        assertThat(client.add("k", 0, "b").get()).isFalse();
        assertThat(client.replace("missing", 0, "b").get()).isFalse();
        CASValue<Object> read = client.gets("k");
        assertThat(client.cas("k", read.getCas(), "b")).isEqualTo(CASResponse.OK);
        assertThat(client.cas("k", read.getCas(), "c")).isEqualTo(CASResponse.EXISTS);
        assertThat(client.cas("missing", 1, "c")).isEqualTo(CASResponse.NOT_FOUND);
        assertThat(client.append("k", "c").get()).isTrue();
        assertThat(client.prepend("k", "a").get()).isTrue();
        assertThat(client.get("k")).isEqualTo("abc");
        assertThat(client.touch("k", 100).get()).isTrue();
        assertThat(client.delete("k").get()).isTrue();
        assertThat(client.delete("k").get()).isFalse();
    }

    @Test
    void countersCount() throws Exception {
        assertThat(client.incr("n", 5, 10)).isEqualTo(10);
        assertThat(client.incr("n", 5)).isEqualTo(15);
        assertThat(client.decr("n", 20)).isZero();
        assertThat(client.flush().get()).isTrue();
        assertThat(client.incr("n", 1)).isEqualTo(-1);
        Map<String, String> stats = client.getStats().values().iterator().next();
        assertThat(stats).containsKeys("uptime", "curr_items", "bytes", "get_hits", "limit_maxbytes", "evictions");
        assertThat(client.getVersions().values()).allMatch(version -> version.startsWith("1.6"));
    }
}
