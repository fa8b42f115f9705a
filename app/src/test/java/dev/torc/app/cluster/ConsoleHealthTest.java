package dev.torc.app.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.app.console.Browser;
import dev.torc.app.logging.LogProvider;
import dev.torc.app.process.Supervisor;
import dev.torc.console.Console;
import dev.torc.console.ConsoleServer;
import dev.torc.console.users.Trusted;
import dev.torc.manager.ClusterObserver;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.LocalServers;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.topology.Node;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console's overview shows the state and the advice of {@code torc cluster status}, in Chromium. */
@Large
class ConsoleHealthTest {
    @Test
    void theOverviewFollowsTheStatusUntilTheManagersHaveNoMajority(@TempDir Path directory) throws Exception {
        LogProvider.choose();
        TryPlan plan = TryPlan.of(1, 1, 0, FreePort.forTryCluster(2), directory);
        TryParts parts = new TryParts(plan, _ -> {});
        try (Browser browser = new Browser(directory.resolve("profile"));
                Supervisor first = new Supervisor("manager-1", parts.manager(1, true), _ -> {});
                Supervisor second = new Supervisor("manager-2", parts.manager(2, true), _ -> {});
                Supervisor _ = new Supervisor("manager-3", parts.manager(3, true), _ -> {});
                Supervisor one = new Supervisor("node-1", parts.node(1, true), _ -> {});
                Supervisor other = new Supervisor("node-2", parts.node(2, true), _ -> {});
                ClusterObserver observer = ManagerAccess.observe(plan)) {
            first.awaitStart();
            Node primary = TryClusterTest.awaitComplete(observer);
            Console console = new Console(new Console.Options(
                    Cluster.at(primary.address()),
                    Set.of(),
                    false,
                    () -> Trusted.THIS_MACHINE,
                    "",
                    ConsoleControl::open,
                    ""));
            try (ConsoleServer server = new ConsoleServer("127.0.0.1", 0, console)) {
                browser.open("http://127.0.0.1:" + server.port() + "/");
                browser.awaitText(".shards .health", "ok");

                LocalServers.ask(primary, "CONFIG", "SET", "maxmemory-policy", "noeviction");
                browser.awaitText(".advice.warm", "torc cluster config set maxmemory-policy noeviction");

                browser.click(".shards .menu summary");
                LocalServers.ask(primary, "CONFIG", "SET", "min-replicas-to-ack", "2");
                browser.awaitText(".shards .health.unwell", "read only");
                LocalServers.ask(primary, "CONFIG", "SET", "min-replicas-to-ack", "0");
                browser.awaitText(".shards .health", "ok");

                browser.evaluate("document.querySelector('.shards .menu button').focus()");
                first.stop();
                browser.awaitText(".shards .health.unwell", "at risk");
                assertThat(browser.evaluate("document.activeElement.matches('.menu[open] button')"))
                        .as("the menu stays open while its shard's state changes")
                        .isEqualTo(true);
                browser.awaitText(".advice.warm", "Manager 127.0.0.1:" + (plan.port() + TryPlan.MANAGER_DISTANCE));

                (primary.port() == plan.port() ? other : one).stop();
                browser.open("http://127.0.0.1:" + server.port() + "/#/shell");
                await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                    browser.type(".prompt", "SLOWLOG LEN");
                    browser.evaluate("document.querySelector('.console-line').requestSubmit()");
                    assertThat(browser.texts(".log")).contains("Unavailable, and so left out: 127.0.0.1:");
                });
                browser.type(".prompt", "TIME");
                browser.evaluate("document.querySelector('.console-line').requestSubmit()");
                browser.awaitText(".log", "not to the 1 other node");
                browser.open("http://127.0.0.1:" + server.port() + "/#/overview");

                second.stop();
                browser.awaitText(".advice.bad", "The managers do not answer");
                assertThat(browser.evaluate("document.querySelectorAll('.shards .health').length"))
                        .isEqualTo(0L);
                assertThat(browser.problems()).isEmpty();
            }
        }
    }
}
