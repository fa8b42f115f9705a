package dev.torc.app.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.app.console.Browser;
import dev.torc.app.logging.LogProvider;
import dev.torc.console.Console;
import dev.torc.console.ConsoleServer;
import dev.torc.console.users.Trusted;
import dev.torc.manager.ClusterObserver;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.LocalServers;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the console's page calls things, in Chromium. The cluster has one shard of two nodes, one spare and one drained
 * node.
 */
@Large
@SuppressWarnings("NullAway.Init")
class ConsoleLabelsTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static TryCluster cluster;
    private static ConsoleServer console;
    private static Browser browser;
    private static Node primary;
    private static String replica;
    private static String spare;
    private static String drained;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        LogProvider.choose();
        browser = new Browser(directory.resolve("profile"));
        browser.send("Emulation.setLocaleOverride", Map.of("locale", "en-US"));
        TryPlan plan = TryPlan.of(1, 1, 2, FreePort.forTryCluster(4), directory.resolve("cluster"));
        cluster = TryCluster.start(plan, false, _ -> {});
        try (ClusterObserver observer = ManagerAccess.observe(plan)) {
            TryClusterTest.awaitComplete(observer);
            List<Node> spares =
                    await().atMost(PATIENCE).until(() -> observer.look().idleSpares(), idle -> idle.size() == 2);
            replica = observer.look()
                    .members(observer.look().topology().shards().getFirst())
                    .getLast()
                    .address();
            spare = spares.getFirst().address();
            drained = spares.getLast().address();
        }
        Cluster nodes = Cluster.at("127.0.0.1:" + plan.port());
        primary = nodes.now().primary(0);
        console = new ConsoleServer(
                "127.0.0.1",
                0,
                new Console(new Console.Options(
                        nodes,
                        Set.of(),
                        false,
                        () -> Trusted.THIS_MACHINE,
                        "",
                        ConsoleControl::open,
                        directory.resolve("backups").toString())));
        open("overview", ".operations");
        act("drain", drained, false);
    }

    /** Asks for an action as the page does, and returns the lines of the answer. */
    private static String act(String action, String node, boolean isPreview) throws Exception {
        return String.valueOf(browser.evaluate("""
                fetch('v1/actions', {method: 'POST', headers: {'Content-Type': 'application/json'},
                  body: JSON.stringify({action: '%s', of: '%s', preview: %b})})
                    .then(reply => reply.json()).then(answer => answer.lines.join(' '))""".formatted(action, node, isPreview)));
    }

    @AfterAll
    static void stop() throws IOException {
        try (TryCluster _ = cluster;
                ConsoleServer _ = console;
                Browser closing = browser) {
            if (closing != null) {
                assertThat(closing.problems()).as("what the page threw").isEmpty();
            }
        }
    }

    private static void open(String place, String awaited) throws Exception {
        browser.open("http://127.0.0.1:" + console.port() + "/#/" + place);
        browser.until("document.querySelector('" + awaited + "')");
    }

    private static void openOverview() throws Exception {
        open("overview", ".operations");
        browser.until("document.querySelector('.operations').textContent.includes('" + drained + "')");
    }

    private static List<String> texts(String selector) throws Exception {
        Object texts =
                browser.evaluate("[...document.querySelectorAll('" + selector + "')].map(one => one.textContent)");
        return texts instanceof List<?> list
                ? list.stream().map(String::valueOf).toList()
                : List.of();
    }

    @Test
    void aDrainedNodeIsNoSpare() throws Exception {
        openOverview();

        await().atMost(PATIENCE)
                .untilAsserted(() ->
                        assertThat(texts(".ring-card > p")).containsExactly("Spare: " + spare, "Drained: " + drained));
    }

    @Test
    void aDrainedNodeIsNotPromisedAsAReplacement() throws Exception {
        assertThat(act("drain", replica, true)).contains("A spare takes its place");
        act("drain", spare, false);
        try {
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(act("drain", replica, true)).contains("there is no spare"));
        } finally {
            act("use", spare, false);
        }
    }

    @Test
    void aButtonKeepsThePortOnOneLineAndStaysInItsCard() throws Exception {
        openOverview();

        for (String host : List.of(
                "1", "10.0.0.1", "127.0.0.1", "192.168.100.100", "torc-0.torc-nodes.caches.svc.cluster.local")) {
            assertThat(layoutOfButton(host + ":17003")).as(host).isEqualTo(Map.of("linesOfPort", 1L, "fits", true));
        }
    }

    /** Draws the buttons for a drained node at an address, as the page does, and measures them. */
    private static @Nullable Object layoutOfButton(String address) throws Exception {
        return browser.evaluate("""
                import('./js/actions.js').then(({operations}) => {
                  const drawn = operations({states: {}, spares: [{address: '%s', state: 'drained'}]}, {operate: true});
                  document.querySelector('.operations').replaceWith(drawn);
                  const texts = document.createTreeWalker(drawn, NodeFilter.SHOW_TEXT);
                  while (texts.nextNode() && !texts.currentNode.data.includes(':'));
                  const port = /:[0-9]+/.exec(texts.currentNode.data);
                  const range = new Range();
                  range.setStart(texts.currentNode, port.index);
                  range.setEnd(texts.currentNode, port.index + port[0].length);
                  return {linesOfPort: range.getClientRects().length, fits: drawn.scrollWidth <= drawn.clientWidth};
                })""".formatted(address));
    }

    @Test
    void theOnlyShardFillsTheRing() throws Exception {
        openOverview();

        assertThat(
                        browser.evaluate(
                                "Math.round(document.querySelector('.ring path').getTotalLength() / document.querySelector('.ring circle').getTotalLength() * 100)"))
                .isEqualTo(100L);
    }

    @Test
    void slowRequestsHaveTheClockOfTheCharts() throws Exception {
        LocalServers.ask(primary, "CONFIG", "SET", "slowlog-log-slower-than", "0");
        LocalServers.ask(primary, "EXISTS", "slow");
        LocalServers.ask(primary, "CONFIG", "SET", "slowlog-log-slower-than", "10000");
        open("activity", "td code");

        assertThat(texts("tr:has(td code) td:first-child"))
                .isNotEmpty()
                .allMatch(time -> time.matches("[0-9]{2}:[0-9]{2}:[0-9]{2}"));
    }

    @Test
    void oneOfAKindIsInTheSingular() throws Exception {
        LocalServers.ask(primary, "RPUSH", "lonely", "element");

        open("keys", ".found a.key");
        browser.type(".search input", "lone*");
        browser.press("Find");
        browser.awaitText(".found header", "1 key matches");
        open("keys/lonely", ".about");
        assertThat(texts(".about span")).contains("1 element");
    }
}
