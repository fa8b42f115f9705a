package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.feature.hosting.ScanCursor;
import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.proxy.ProxyServer;
import dev.torc.proxy.topology.ClusterPlacement;
import dev.torc.proxy.topology.ClusterPlacement.Range;
import dev.torc.proxy.topology.NodeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** SCAN through the proxy finds all keys, with cursors that a floating-point number holds. */
@Large
@Timeout(300)
class ProxyScanTest {
    private static final String OLDER_NODE = "rename-command clusterscan \"\"";

    private final List<Long> cursors = new ArrayList<>();

    private static List<String> keys(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
    }

    private static void store(RespConnection to, List<String> keys) {
        for (int from = 0; from < keys.size(); from += 1000) {
            List<String> words = new ArrayList<>(List.of("MSET"));
            keys.subList(from, Math.min(keys.size(), from + 1000)).forEach(key -> words.addAll(List.of(key, "")));
            to.expect(words.toArray(String[]::new));
        }
    }

    private static RespConnection connect(int port) throws IOException {
        return new RespConnection("127.0.0.1", port, 120_000);
    }

    /** Returns the keys of a whole scan, with all repeats. */
    private List<String> scan(RespConnection client, int count, IntConsumer afterPage) {
        List<String> found = new ArrayList<>();
        long cursor = 0;
        do {
            RespReply page = client.expect("SCAN", Long.toString(cursor), "COUNT", Integer.toString(count));
            cursor = Long.parseUnsignedLong(page.items().getFirst().text());
            assertThat(cursor).isBetween(0L, (1L << 53) - 1);
            cursors.add(cursor);
            page.items().getLast().items().forEach(key -> found.add(key.text()));
            afterPage.accept(cursors.size());
        } while (cursor != 0);
        return found;
    }

    @Test
    void aScanThroughTwoProxiesFailsInsteadOfLoopingForever() throws IOException {
        try (ThreeNodes nodes = new ThreeNodes();
                ProxyServer inner = nodes.proxy();
                ProxyServer outer = ThreeNodes.proxyTo(inner.port());
                RespConnection client = connect(outer.port())) {
            store(client, keys("key", 2000));

            assertThat(client.call("SCAN", "0").text()).startsWith("ERR SCAN does not work through two proxies");
            assertThat(client.expect("DBSIZE").text()).isEqualTo("2000");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", OLDER_NODE})
    void eachKeyComesOnceWhileNothingMoves(String setting) throws IOException {
        try (ThreeNodes nodes = new ThreeNodes(setting);
                ProxyServer proxy = nodes.proxy();
                RespConnection client = connect(proxy.port())) {
            store(client, keys("key", 2000));

            assertThat(scan(client, 50, _ -> {})).hasSize(2000).containsAll(keys("key", 2000));
            assertThat(nodes.hasRun(1, "scan")).isEqualTo(setting.equals(OLDER_NODE));
            assertThat(client.call("SCAN", "0", "COUNT", "0").text()).isEqualTo("ERR syntax error");
            assertThat(client.call("SCAN", "0", "SLOT", "1").text()).isEqualTo("ERR syntax error");
        }
    }

    @Test
    void noKeyIsMissedWhileSlotsMoveBehindTheProxysBack() throws IOException {
        List<String> keys = new ArrayList<>(keys("key", 1000));
        keys.addAll(keys("{a}", 1000));
        try (ThreeNodes nodes = new ThreeNodes()) {
            for (int i = 0; i < 2; i++) {
                nodes.giveAllSlotsTo(i);
                try (RespConnection node = connect(nodes.port(i))) {
                    node.callAll(
                            keys.stream().map(key -> List.of("SET", key, "")).toList());
                }
            }
            nodes.primaries(0, 1);
            ClusterPlacement halves = ClusterPlacement.of(List.of(
                    new Range(0, 8191, NodeAddress.of("127.0.0.1", nodes.port(0)), List.of()),
                    new Range(8192, 16383, NodeAddress.of("127.0.0.1", nodes.port(1)), List.of())));
            try (ProxyServer proxy = TestProxies.of(halves);
                    RespConnection client = connect(proxy.port())) {
                // The keys of {a} are one slot, which the pages 20 to 40 share.
                List<String> found = scan(client, 50, page -> {
                    if (page == 3 || page == 14 || page == 30) {
                        nodes.giveAllSlotsTo(page == 14 ? 0 : 1);
                    }
                });

                assertThat(Set.copyOf(found)).isEqualTo(Set.copyOf(keys));
            }
        }
    }

    @Test
    void scanOfAHugeSlotEndsThoughItsCursorsAreRounded() throws IOException {
        List<String> keys = keys("{b}", 200_000);
        try (ThreeNodes nodes = new ThreeNodes();
                ProxyServer proxy = nodes.proxy();
                RespConnection client = connect(proxy.port())) {
            store(client, keys);

            assertThat(new HashSet<>(scan(client, 1, _ -> {})).size()).isEqualTo(keys.size());
            assertThat(cursors).anyMatch(cursor -> ScanCursor.of(cursor).isRounded());
        }
    }

    @Test
    void pinnedDatabaseIsScannedAtItsShard() throws IOException {
        try (ThreeNodes nodes = new ThreeNodes("cluster-whole-databases 1");
                ProxyServer proxy = nodes.proxy();
                RespConnection client = connect(proxy.port())) {
            client.expect("SELECT", "16");
            store(client, keys("job", 1000));

            assertThat(scan(client, 20, _ -> {})).hasSize(1000).containsAll(keys("job", 1000));
        }
    }
}
