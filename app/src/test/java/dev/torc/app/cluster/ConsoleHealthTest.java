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
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @Test
    void theOverviewFollowsTheStatusUntilTheManagersHaveNoMajority(@TempDir Path directory) throws Exception {
        LogProvider.choose();
        TryPlan plan = TryPlan.of(1, 1, 0, FreePort.forTryCluster(2), directory);
        TryParts parts = new TryParts(plan, _ -> {});
        try (Browser browser = new Browser(directory.resolve("profile"));
                Supervisor first = new Supervisor("manager-1", parts.manager(1, true), _ -> {});
                Supervisor second = new Supervisor("manager-2", parts.manager(2, true), _ -> {});
                Supervisor _ = new Supervisor("manager-3", parts.manager(3, true), _ -> {});
                Supervisor _ = new Supervisor("node-1", parts.node(1, true), _ -> {});
                Supervisor _ = new Supervisor("node-2", parts.node(2, true), _ -> {});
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
                awaitText(browser, ".shards .health", "ok");

                LocalServers.ask(primary, "CONFIG", "SET", "maxmemory-policy", "noeviction");
                awaitText(browser, ".advice.warm", "torc cluster config set maxmemory-policy noeviction");

                first.stop();
                awaitText(browser, ".shards .health.unwell", "at risk");
                awaitText(browser, ".advice.warm", "Manager 127.0.0.1:" + (plan.port() + TryPlan.MANAGER_DISTANCE));

                second.stop();
                awaitText(browser, ".advice.bad", "The managers do not answer");
                assertThat(browser.evaluate("document.querySelectorAll('.shards .health').length"))
                        .isEqualTo(0L);
                assertThat(browser.problems()).isEmpty();
            }
        }
    }

    private static void awaitText(Browser browser, String selector, String text) {
        String script = "[...document.querySelectorAll('" + selector + "')].map(one => one.textContent).join()";
        await().atMost(PATIENCE)
                .untilAsserted(() ->
                        assertThat(String.valueOf(browser.evaluate(script))).contains(text));
    }
}
