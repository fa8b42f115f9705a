package dev.torc.app.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * What a new user tries in the console, which must work on every deployment.
 *
 * @param url of the console, where the browser is logged in
 * @param databases those to put keys in: 0, and 5 where the servers have it
 * @param primaryOf returns the node that has a key
 */
public record Tour(
        Browser browser, String url, NodeAccess access, List<Integer> databases, Function<String, Node> primaryOf) {
    /** Creates the tour of a deployment that one address serves. */
    public Tour(Browser browser, String url, NodeAccess access, Node server) {
        this(browser, url, access, List.of(0, 5), _ -> server);
    }

    private void open(String place, String awaited) throws Exception {
        Consoles.open(browser, url, place, awaited);
    }

    private String ask(int database, String command, String key, Object... more) throws IOException {
        List<Object> words = new ArrayList<>(List.of(command, key));
        words.addAll(List.of(more));
        try (NodeClient client = access.connect(primaryOf.apply(key))) {
            client.use(database);
            return client.ask(words.toArray()).text();
        }
    }

    /** Uses only what Redis has too. */
    public void ofAnyServer() throws Exception {
        open("overview", ".node.primary");
        findAndDeleteOddNames();
        createAndEdit();
        open("activity", "[aria-label=Clients] td");
        assertThat(browser.problems()).isEmpty();
    }

    private void findAndDeleteOddNames() throws Exception {
        for (String name : List.of(".", "..", "tour[1]", "tour\\1", "tour ")) {
            ask(0, "SET", name, "of " + name + "!");
            open("keys", ".found header");
            browser.type(".search input", name);
            browser.press("Find");
            browser.awaitText(".found header", "1 key has this name");
            browser.click(".found a.key");
            browser.until("document.querySelector('main textarea')?.value === " + Browser.quoted("of " + name + "!"));
            browser.press("Delete");
            browser.click("dialog .danger");
            browser.awaitText(".toast", "is deleted");
            assertThat(ask(0, "EXISTS", name)).as(name).isEqualTo("0");
        }
    }

    private void createAndEdit() throws Exception {
        open("keys", ".found header");
        browser.press("New key …");
        browser.type("dialog [name=key]", "tour:new");
        browser.type("dialog [name=ttl]", "10d");
        browser.press("Create");
        browser.awaitText(".key-name", "tour:new");
        assertThat(Long.parseLong(ask(0, "TTL", "tour:new"))).isBetween(863_000L, 864_000L);
        ask(0, "DEL", "tour:new");

        for (int database : databases) {
            ask(database, "HSET", "tour:1", "city", "Bern");
        }
        open("keys/db=" + databases.getLast() + "/tour%3A1", ".values");
        browser.click(".values button.cell");
        browser.type(".values textarea", "Basel");
        browser.press("Save");
        browser.awaitText(".values button.cell", "Basel");
        for (int database : databases) {
            assertThat(ask(database, "HGET", "tour:1", "city"))
                    .isEqualTo(database == databases.getLast() ? "Basel" : "Bern");
        }
    }

    /** @param advice what the estimate must say about turning compression on */
    public void ofTorc(String advice) throws Exception {
        ofAnyServer();
        for (int database : databases) {
            ask(database, "TAG", "tour:1", "tour");
        }
        lookWithoutTrace(advice);

        open("keys", ".found header");
        browser.press("Invalidate a tag …");
        browser.type("dialog input", "tour");
        browser.press("Preview");
        browser.awaitText("dialog", databases.size() == 1 ? "deleted: 1 key." : "2 keys in databases 0, 5");
        browser.click("dialog .danger");
        browser.awaitText(".toast", "deleted");
        for (int database : databases) {
            assertThat(ask(database, "EXISTS", "tour:1")).isEqualTo("0");
        }
        assertThat(browser.problems()).isEmpty();
    }

    private void lookWithoutTrace(String advice) throws Exception {
        String before = readCounters();
        open("keys", ".found a.key");
        browser.awaitText(".prefixes .name", "tour:");
        assertThat(browser.texts(".notice")).isEmpty();
        open("keys/tour%3A1", ".values");
        open("keys/tour%3A1missing", ".key-name");
        open("memory", "[aria-label=Compression]");
        browser.press("Estimate");
        browser.awaitText("[aria-label=Compression] .sentence", "Compression");
        assertThat(browser.texts("[aria-label=Compression] .advice")).contains(advice);
        assertThat(readCounters()).isEqualTo(before).contains("keyspace_hits");
    }

    private String readCounters() throws IOException {
        try (NodeClient client = access.connect(primaryOf.apply("tour:1"))) {
            return client.call("INFO", "stats")
                    .text()
                    .lines()
                    .filter(line -> line.matches("keyspace_(hits|misses):.*"))
                    .toList()
                    .toString();
        }
    }
}
