package dev.torc.app.cluster;

import static dev.torc.nodes.NodeClient.words;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.app.console.Browser;
import dev.torc.app.logging.LogProvider;
import dev.torc.app.process.Supervisor;
import dev.torc.console.Console;
import dev.torc.console.ConsoleServer;
import dev.torc.console.users.Trusted;
import dev.torc.manager.ClusterObserver;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.LocalServers;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.SlotMap;
import dev.torc.peers.FreePort;
import dev.torc.store.hashing.Slots;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** With {@code -Dtorc.picture=true}, takes docs/console.png: three shards under load, a failover and a hot key. */
@EnabledIfSystemProperty(named = "torc.picture", matches = "true")
class ConsolePictureTest {
    private static final String HOT = "page:home";
    private static final int KEYS = 300_000;

    private final Random random = new Random(1);

    @Test
    void theOverviewOfABusyCluster(@TempDir Path directory) throws Exception {
        LogProvider.choose();
        TryPlan plan = TryPlan.of(3, 1, 0, FreePort.forTryCluster(6), directory.resolve("cluster"));
        Cluster nodes = Cluster.at("127.0.0.1:" + plan.port());
        try (TryCluster _ = TryCluster.start(plan, false, news -> {});
                ClusterObserver observer = ManagerAccess.observe(plan);
                Browser browser = new Browser(directory.resolve("profile"), "--hide-scrollbars")) {
            TryClusterTest.awaitComplete(observer);
            for (int node = 1; node <= plan.nodes(); node++) {
                Node each = new Node("any", 1, "127.0.0.1", plan.port(node), 0, "", "");
                LocalServers.ask(each, "CONFIG", "SET", "maxmemory", "10mb", "maxmemory-policy", "allkeys-lfu");
            }
            Console console = new Console(new Console.Options(
                    nodes, Set.of(), false, () -> Trusted.THIS_MACHINE, "", ConsoleControl::open, ""));
            try (ConsoleServer server = new ConsoleServer("127.0.0.1", 0, console)) {
                // The window is narrow, since the README shows the picture smaller.
                browser.resize(1_280, 944);
                play(nodes, 10, false);
                browser.open("http://127.0.0.1:" + server.port() + "/");
                browser.press("5 min");
                play(nodes, 40, false);
                Node lost = nodes.now().primaries().get(1);
                try (NodeClient client = LocalServers.ACCESS.connect(lost)) {
                    client.send(words("SHUTDOWN", "NOSAVE", "NOW"));
                    client.receive();
                } catch (IOException e) {
                    // the node ends without a reply
                }
                play(nodes, 12, false);
                try (Supervisor.Run _ = new TryParts(plan, _ -> {})
                        .node(lost.port() - plan.port() + 1, true)
                        .start(_ -> {})) {
                    play(nodes, 20, false);
                    play(nodes, 36, true);
                    browser.until("document.querySelector('.notice.hot') && document.querySelector('.operations')");
                    byte[] picture = browser.screenshot();
                    Files.write(Path.of("../docs/console.png"), picture);
                    assertThat(picture.length).isLessThan(200_000);
                }
            }
        }
    }

    /** Reads popular keys more often than others, and stores those that miss. */
    private void play(Cluster nodes, int seconds, boolean hasHotKey) throws InterruptedException {
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        for (long next = System.nanoTime(); System.nanoTime() < endNanos; ) {
            TimeUnit.NANOSECONDS.sleep(next - System.nanoTime());
            next = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(200);
            List<String> keys = new ArrayList<>();
            for (int i = 0; i < 2_000; i++) {
                keys.add("product:" + (int) Math.pow(KEYS, random.nextDouble()));
                if (hasHotKey && i < 1_400) {
                    keys.add(HOT);
                }
            }
            try {
                SlotMap map = nodes.now();
                map.primaries()
                        .forEach(primary -> read(
                                primary,
                                keys.stream()
                                        .filter(key -> map.primary(Slots.of(key.getBytes(StandardCharsets.UTF_8)))
                                                .equals(primary))
                                        .toList()));
            } catch (IOException e) {
                // a shard has no primary for a moment
            }
        }
    }

    private static void read(Node primary, List<String> keys) {
        try (NodeClient client = LocalServers.ACCESS.connect(primary)) {
            for (String key : keys) {
                client.send(words("GET", key));
            }
            List<String> missing = new ArrayList<>();
            for (String key : keys) {
                if (client.receive().isNull()) {
                    missing.add(key);
                }
            }
            for (String key : missing) {
                client.send(words("SET", key, new byte[400], "EX", 600));
            }
            for (int i = 0; i < missing.size(); i++) {
                client.receive();
            }
        } catch (IOException e) {
            // this is the node that was shut down
        }
    }
}
