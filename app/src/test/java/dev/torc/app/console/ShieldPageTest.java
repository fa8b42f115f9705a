package dev.torc.app.console;

import static dev.torc.nodes.LocalServers.ask;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.console.Console;
import dev.torc.console.ConsoleServer;
import dev.torc.console.users.Trusted;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.LocalServers;
import dev.torc.nodes.NodeClient;
import dev.torc.peers.Large;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In Chromium, a suggestion becomes a rule, which shows what it has saved and is removed again. */
@Large
class ShieldPageTest {
    private static final String MARKUP = "<img src=x onerror=alert>:";

    private static ConsoleServer consoleOf(Node server, boolean isReadOnly) throws IOException {
        return new ConsoleServer(
                "127.0.0.1",
                0,
                new Console(new Console.Options(
                        Cluster.at(server.address()),
                        Set.of(),
                        isReadOnly,
                        () -> Trusted.THIS_MACHINE,
                        "",
                        (_, _) -> {
                            throw new IOException("there are no managers in this test");
                        },
                        "")));
    }

    private static void read(Node server, String... words) throws IOException {
        try (NodeClient client = LocalServers.ACCESS.connect(server)) {
            client.call(words);
        }
    }

    private static void loadBadly(Node server, String key) throws IOException {
        read(server, "MGET", key, key, key, key);
        ask(server, "MSET", key, "v", key, "v", key, "v");
        ask(server, "DEL", key);
        ask(server, "SET", key, "old", "EX", "600");
    }

    /** Waits for a row of a card that begins with these cells. */
    private static void awaitRow(Browser browser, String card, String cells) {
        browser.until("[...document.querySelectorAll('[aria-label=\"" + card + "\"] tr')].some(row =>"
                + " [...row.cells].map(cell => cell.textContent).join('|').startsWith(" + Browser.quoted(cells) + "))");
    }

    @Test
    void aSuggestionBecomesARule(@TempDir Path directory) throws Exception {
        try (LocalServers servers = new LocalServers(directory);
                Browser browser = new Browser(directory.resolve("profile"))) {
            Node server = servers.start();
            for (String kind : List.of("product:", "views/products/", "session:", MARKUP)) {
                loadBadly(server, kind + 1);
            }
            try (ConsoleServer console = consoleOf(server, false);
                    ConsoleServer onlyLooking = consoleOf(server, true)) {
                browser.open("http://127.0.0.1:" + console.port() + "/#/shield");
                awaitRow(browser, "Where a rule would help", "product:*|4|2 (50 %)|1 (25 %)|torc shield 'product:*'");
                awaitRow(browser, "Where a rule would help", MARKUP + "*|4|");
                awaitRow(browser, "Not suggested", "session:*[0-9]|4|2 (50 %)|1 (25 %)|named like sessions");

                browser.click("[aria-label='Shield views/products/*']");
                browser.type("dialog [name=within]", "60000");
                browser.press("Shield");
                awaitRow(browser, "Rules", "views/products/*|1 min, fixed|0|0|0|0|0");
                read(server, "GET", "views/products/2");
                ask(server, "DEL", "views/products/2");
                ask(server, "SET", "views/products/2", "old");
                browser.evaluate("document.dispatchEvent(new Event('visibilitychange'))");
                awaitRow(browser, "Rules", "views/products/*|1 min, fixed|1|0|0|1|0");
                assertThat(browser.evaluate("document.querySelector('[aria-label=\"Shield views/products/*\"]')"))
                        .isNull();

                browser.click("[aria-label='Remove views/products/*']");
                browser.press("Remove");
                browser.until("document.body.textContent.includes('No key is shielded.')");

                browser.open("http://127.0.0.1:" + onlyLooking.port() + "/#/shield");
                browser.until("location.port == " + onlyLooking.port() + " && document.querySelector('main button')");
                assertThat(browser.evaluate("[...new Set([...document.querySelectorAll('main button')]"
                                + ".map(button => button.textContent))].join()"))
                        .isEqualTo("Show …");
                assertThat(browser.problems()).isEmpty();
            }
        }
    }
}
