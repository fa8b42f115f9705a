package dev.torc.app.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.app.console.Browser;
import dev.torc.app.console.Consoles;
import dev.torc.app.console.Tour;
import dev.torc.app.logging.LogProvider;
import dev.torc.console.Console;
import dev.torc.console.ConsoleServer;
import dev.torc.console.users.Trusted;
import dev.torc.manager.ClusterObserver;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.LocalServers;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.peers.Forwarder;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.proxy.ProxyServer;
import dev.torc.proxy.ProxySettings;
import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.AskedNodes;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.NodeLogin;
import dev.torc.store.hashing.Slots;
import dev.torc.topology.Node;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console's page in Chromium, in front of a cluster in this process. */
@Large
@SuppressWarnings("NullAway.Init")
class ConsolePageTest {
    private static final NodeAccess ACCESS = LocalServers.ACCESS;

    @TempDir
    private static Path directory;

    private static TryCluster cluster;
    private static ConsoleServer console;
    private static Cluster owners;
    private static Browser browser;

    @BeforeAll
    static void start() throws Exception {
        LogProvider.choose();
        TryPlan plan = TryPlan.of(2, 1, 0, FreePort.forTryCluster(4), directory.resolve("cluster"));
        cluster = TryCluster.start(plan, false, news -> {});
        String node = "127.0.0.1:" + plan.port();
        owners = Cluster.at(node);
        try (ClusterObserver observer = ManagerAccess.observe(plan)) {
            TryClusterTest.awaitComplete(observer);
        }
        console = consoleOf(node);
        browser = new Browser(directory.resolve("profile"));
    }

    private static ConsoleServer consoleOf(String node) throws IOException {
        return new ConsoleServer(
                "127.0.0.1",
                0,
                new Console(new Console.Options(
                        Cluster.at(node),
                        Set.of(),
                        false,
                        () -> Trusted.THIS_MACHINE,
                        "production",
                        ConsoleControl::open,
                        directory.resolve("backups").toString())));
    }

    @AfterAll
    static void stop() throws IOException {
        if (browser != null) {
            browser.close();
        }
        if (console != null) {
            console.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    @BeforeEach
    void forgetTheLastVisit() throws Exception {
        Consoles.open(browser, Consoles.url(console) + "icon.svg", "", "svg");
        browser.evaluate("sessionStorage.clear(); localStorage.clear()");
        browser.send("Network.clearBrowserCookies", Map.of());
        browser.problems().clear();
    }

    @AfterEach
    void thePageThrewNothing() {
        assertThat(browser.problems()).isEmpty();
    }

    private static String page(String place) {
        return "http://127.0.0.1:" + console.port() + "/#/" + place;
    }

    private static Node primaryOf(String key) throws IOException {
        return owners.now().primary(Slots.of(key.getBytes(StandardCharsets.UTF_8)));
    }

    private static String ask(String key, String... words) throws IOException {
        return LocalServers.ask(primaryOf(key), words);
    }

    @Test
    void theHotShardStandsOutWithItsKeyAndTheButtonThatHelps() throws Exception {
        ask("page:home", "SET", "page:home", "x");
        AtomicBoolean isOver = new AtomicBoolean();
        Thread load = Thread.ofVirtual().start(() -> read("page:home", isOver));
        try {
            browser.open(page("overview"));
            browser.until("document.querySelector('.notice.hot .key')?.textContent === 'page:home'");
            assertThat(browser.evaluate("document.querySelectorAll('tr.hot').length"))
                    .isEqualTo(1L);
            assertThat(browser.evaluate("document.documentElement.classList.contains('production')"))
                    .isEqualTo(true);
            browser.press("What helps …");
            browser.until("document.querySelector('.remedies')");
            assertThat(browser.texts(".remedies h3")).containsSubsequence("proxy", "near cache", "replicas", "copies");
            browser.press("Make copies");
            browser.until("document.querySelector('#toasts')?.textContent.includes('8 copies now, for a day')");
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> ask("{0}", "EXISTS", "{0}hot:page:home").equals("1"));
            browser.press("What helps …");
            browser.press("Remove the copies");
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> ask("{0}", "EXISTS", "{0}hot:page:home").equals("0"));

            logInAsNew("viewer", "~*", "+@all", "-@write", "-@admin");
            browser.until("document.querySelector('.notice.hot')?.textContent.includes('One key is the cause')");
            assertThat(browser.texts("main")).doesNotContain("page:home");
            assertThat(browser.texts("#top .badge")).isEqualTo("read only");
            browser.open(page("keys"));
            browser.until("document.querySelector('.found a.key')");
            assertThat(browser.texts("main button")).doesNotContain("New key", "Invalidate");
        } finally {
            isOver.set(true);
            load.join();
        }
    }

    /** Reads a key some thousand times a second, in pipelines that cost little. */
    private static void read(String key, AtomicBoolean isOver) {
        byte[] get = "GET".getBytes(StandardCharsets.UTF_8);
        try (NodeClient client = ACCESS.connect(primaryOf(key))) {
            while (!isOver.get()) {
                for (int i = 0; i < 500; i++) {
                    client.send(get, key.getBytes(StandardCharsets.UTF_8));
                }
                for (int i = 0; i < 500; i++) {
                    client.receive();
                }
                Thread.sleep(30);
            }
        } catch (IOException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void usersTextStaysText() throws Exception {
        String evil = "<img src=x onerror=window.hacked=1>";
        ask(evil, "HSET", evil, evil, "</td><script>window.hacked=2</script>");
        browser.open(page("keys"));
        browser.until("[...document.querySelectorAll('.found a.key')].some(a => a.textContent === "
                + Browser.quoted(evil) + ")");
        browser.evaluate("[...document.querySelectorAll('.found a.key')].find(a => a.textContent === "
                + Browser.quoted(evil) + ").click()");
        browser.until("document.querySelector('.values')?.textContent.includes('<script>')");
        assertThat(browser.evaluate("[window.hacked === undefined, document.querySelectorAll('main img').length]"))
                .isEqualTo(List.of(true, 0L));
        ask(evil, "DEL", evil);
    }

    @Test
    void aValueIsChangedInPlace() throws Exception {
        ask("user:7", "HSET", "user:7", "city", "Bern");
        browser.open(page("keys/user%3A7"));
        browser.click(".values button.cell");
        browser.type(".values textarea", "Basel");
        browser.key("Enter", 13);
        browser.until("document.querySelector('.values button.cell')?.textContent === 'Basel'");
        assertThat(ask("user:7", "HGET", "user:7", "city")).isEqualTo("Basel");
    }

    @Test
    void theChosenOfEqualElementsIsRemovedAndATagIsInvalidatedAfterAPreview() throws Exception {
        ask("jobs", "RPUSH", "jobs", "a", "b", "a");
        browser.open(page("keys/jobs"));
        browser.click(".values tr:nth-child(3) .drop");
        browser.until("document.querySelectorAll('.values tbody tr').length === 2");
        assertThat(ask("jobs", "LINDEX", "jobs", "0")).isEqualTo("a");

        ask("jobs", "TAG", "jobs", "work");
        browser.press("Invalidate a tag …");
        browser.type("dialog input", "work");
        browser.key("Enter", 13);
        browser.until("document.querySelector('dialog .examples')?.textContent === 'jobs'");
        browser.click("dialog .danger");
        browser.until("document.querySelector('.found header')");
        assertThat(ask("jobs", "EXISTS", "jobs")).isEqualTo("0");
    }

    @Test
    void theCommandLineCompletesAndAnswers() throws Exception {
        browser.open(page("shell"));
        browser.type(".prompt", "dbsi");
        browser.until("document.querySelector('.choices li strong')?.textContent === 'DBSIZE'");
        browser.key("Tab", 9);
        browser.until("document.querySelector('.prompt').value === 'DBSIZE '");
        browser.key("Enter", 13);
        browser.until("/\\(integer\\) [0-9]+/.test(document.querySelector('.log .reply')?.textContent)");
    }

    @Test
    void commandsWithoutAKeyReachAllShardsOrSayThatTheyDoNot() throws Exception {
        browser.open(page("shell"));
        assertThat(primaryOf("{a}")).isNotEqualTo(primaryOf("{b}"));
        ask("{a}", "SET", "{a}all", "v");
        ask("{b}", "SET", "{b}all", "v");
        assertThat(typed("FLUSHALL", true)).startsWith("OK").contains("Sent to 2 nodes");
        assertThat(List.of(ask("{a}", "DBSIZE"), ask("{b}", "DBSIZE"))).containsOnly("0");

        ask("{a}", "SET", "{a}all", "v");
        ask("{b}", "SET", "{b}all", "v");
        assertThat(typed("DBSIZE", false)).startsWith("(integer) 2");
        assertThat(typed("KEYS *", true)).contains("{a}all", "{b}all");
        assertThat(typed("CONFIG SET slowlog-max-len 77", true)).contains("Sent to 4 nodes");
        for (Node node : owners.nodes()) {
            try (NodeClient client = ACCESS.connect(node)) {
                assertThat(client.call("CONFIG", "GET", "slowlog-max-len")
                                .item(1)
                                .text())
                        .isEqualTo("77");
            }
        }
        assertThat(typed("TIME", false)).contains("not to the 3 other nodes");
        assertThat(typed("FUNCTION LOAD \"#!lua name=lib\\nredis.register_function('f', function() end)\"", false))
                .startsWith("\"lib\"");
        assertThat(typed("FUNCTION DELETE lib", false)).startsWith("OK").doesNotContain("not to");
        assertThat(typed("ACL SETUSER everywhere", true)).startsWith("OK").doesNotContain("not to");
    }

    @Test
    void aConsoleThatAsksAReplicaOffersAllChanges() throws Exception {
        Node replica = owners.now().replicas(primaryOf("any")).getFirst();
        try (ConsoleServer ofReplica = consoleOf(replica.address())) {
            Consoles.open(browser, Consoles.url(ofReplica), "keys", ".search input");
            assertThat(browser.texts("main button")).contains("Invalidate a tag");
        }
    }

    /** Runs a command on the command line, and returns what is printed. */
    private String typed(String line, boolean isDangerous) throws Exception {
        browser.type(".prompt", line);
        browser.evaluate("document.querySelector('.log').replaceChildren();"
                + " document.querySelector('.console-line').requestSubmit()");
        if (isDangerous) {
            browser.press("Run it");
        }
        browser.until("document.querySelector('.log .reply, .log .error')");
        return browser.texts(".log .reply, .log .error");
    }

    @Test
    void aClientOfAProxyIsFoundAndDisconnected() throws Exception {
        int port = FreePort.find();
        try (ProxyServer _ = proxy(port);
                ConsoleServer ofProxy = consoleOf("127.0.0.1:" + port);
                NodeClient client = ACCESS.connect(ACCESS.node("127.0.0.1", port))) {
            client.call("CLIENT", "SETNAME", "myapp");
            Consoles.open(browser, Consoles.url(ofProxy), "activity", "[aria-label=Clients] td");
            browser.type("[aria-label=Filter]", "myapp");
            browser.awaitText("[aria-label='Big keys']", "Nothing matches the filter");
            assertThat(browser.texts("[aria-label=Clients] td")).contains("myapp");
            browser.click("[aria-label=Clients] .drop");
            browser.press("Disconnect");
            browser.awaitText(".toast", "is disconnected");
        }
    }

    @Test
    void aShardFailsOverByAButtonThatSaysWhatHappens() throws Exception {
        ask("{a}", "MSET", "left:1{a}", "1", "left:2{a}", "1");
        ask("{b}", "MSET", "right:1{b}", "1", "right:2{b}", "1");
        browser.open(page("keys"));
        browser.until("document.querySelector('.prefixes td')");
        browser.open(page("overview"));
        String before = primaryAddress();
        browser.click("tr[data-shard=shard-1] .menu button");
        browser.until("document.querySelector('dialog pre')?.textContent.includes('becomes primary of shard-1')");
        assertThat(browser.texts("dialog code")).contains(" --managers 127.0.0.1:");
        browser.press("Fail over");
        browser.until("document.querySelector('#toasts')?.textContent.includes('is primary of shard-1 now')");
        browser.until(primaryOfFirst() + " !== " + Browser.quoted(before));

        browser.open(page("overview").replace("#", "?later#"));
        browser.until("location.search && /Hand-over in shard-1.*handed over to/"
                + ".test(document.querySelector('.events')?.textContent)");
        assertThat(browser.evaluate("document.querySelector('.plot .mark') !== null"))
                .isEqualTo(true);
        assertThat(browser.texts(".tile[aria-label='Hit ratio'] .tick.y")).contains("0 %", "100 %");
        assertThat(browser.texts(".tile .tick.x")).containsPattern("[0-9]{2}:[0-9]{2}");
        browser.press("5 min");
        browser.until("document.querySelector('.choice [aria-pressed=true]').textContent === '5 min'");
        browser.evaluate("document.querySelector('.plot').focus()");
        browser.key("End", 35);
        browser.until("/shard-2[0-9.,]+\\/s/.test(document.querySelector('.tip:not([hidden])')?.textContent)");

        browser.open(page("keys"));
        browser.until("document.querySelector('.prefixes td')");
        assertThat(browser.texts(".prefixes .name"))
                .as("the kinds of both shards")
                .contains("left:", "right:");
    }

    @Test
    void aUserWhoMayOnlyReadLandsOnTheKeysAndSeesNothingThatFails() throws Exception {
        ask("doc", "SET", "doc", "{}");
        browser.open(page("overview"));
        logInAsNew("reports", "%R~*", "+@read");
        browser.until("location.hash === '#/keys' && document.querySelector('.found a.key')");
        assertThat(browser.texts("nav a")).startsWith("Keys").doesNotContain("Overview", "Activity", "SQL");
        assertThat(browser.texts("#top .badge")).isEqualTo("read only");
        assertThat(browser.texts("main button")).doesNotContain("New key", "Invalidate");
        browser.open(page("keys/doc"));
        browser.until("document.querySelector('.about')");
        assertThat(browser.texts("main button")).doesNotContain("Save", "Delete", "Set", "Add tag");
        assertThat(status("v1/command", "{\"command\": [\"STRLEN\", \"doc\"]}")).isEqualTo(200L);
        assertThat(browser.texts(".toast")).isEmpty();
    }

    /** Creates a user who may run GET, waits until all nodes know it, and logs in on the open page. */
    private void logInAsNew(String user, String... rights) throws Exception {
        ask("any", ("ACL SETUSER " + user + " on >secret " + String.join(" ", rights)).split(" ", -1));
        for (Node node : owners.nodes()) {
            await().atMost(Duration.ofMinutes(2))
                    .ignoreExceptions()
                    .until(() -> LocalServers.ask(node, "ACL", "DRYRUN", user, "GET", "any")
                            .equals("OK"));
        }
        browser.press("default");
        browser.type("input[name=user]", user);
        browser.type("input[name=password]", "secret");
        browser.press("Log in");
    }

    @Test
    void anActionMayBeTheFirstRequestOfAConsole() throws Exception {
        try (ConsoleServer fresh = consoleOf("127.0.0.1:" + primaryOf("any").port())) {
            browser.open("http://127.0.0.1:" + fresh.port() + "/icon.svg");
            browser.until("location.pathname === '/icon.svg'");
            assertThat(status("v1/actions", "{\"action\": \"rebalance\", \"preview\": true}"))
                    .isEqualTo(200L);
        }
    }

    /** Returns the status with which the API answers the page. */
    private @Nullable Object status(String path, String body) throws Exception {
        String post =
                ", {method: 'POST', headers: {'Content-Type': 'application/json'}, body: " + Browser.quoted(body) + "}";
        return browser.evaluate(
                "fetch('" + path + "'" + (body.isEmpty() ? "" : post) + ").then(reply => reply.status)");
    }

    private static Tour tour(Browser browser, ConsoleServer of) {
        return new Tour(browser, Consoles.url(of), ACCESS, List.of(0), key -> {
            try {
                return primaryOf(key);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @Test
    void theTourWorksOnTwoShardsAndThroughAProxy() throws Exception {
        ask("any", "CONFIG", "SET", "compression", "no");
        int port = FreePort.find();
        try (ProxyServer _ = proxy(port);
                ConsoleServer ofProxy = consoleOf("127.0.0.1:" + port)) {
            for (ConsoleServer each : List.of(console, ofProxy)) {
                tour(browser, each).ofTorc("torc cluster config set compression auto");
            }
        } finally {
            ask("any", "CONFIG", "SET", "compression", "auto");
        }
    }

    @Test
    void anAdminSeesAllAfterALimitedUserWasFirst() throws Exception {
        ask("any", "ACL", "SETUSER", "limited", "on", ">secret", "+info", "+slowlog|get");
        Node seed = primaryOf("any");
        try (ConsoleServer fresh = consoleOf(seed.address())) {
            Consoles.open(browser, Consoles.url(fresh) + "icon.svg", "", "svg");
            assertThat(status("v1/session", "{\"user\": \"limited\", \"password\": \"secret\"}"))
                    .isEqualTo(200L);
            Consoles.open(browser, Consoles.url(fresh), "overview", ".node");
            assertThat(browser.texts("main")).doesNotContain("shard-2");

            browser.press("limited");
            Consoles.logIn(browser, "", "");
            browser.awaitText("[data-shard=shard-2] .health", "ok");
        }
    }

    @Test
    void deletingByPatternIsOfferedOnlyToUsersWhoMay() throws Exception {
        ask("offer:1", "SET", "offer:1", "x");
        ask("any", "ACL", "SETUSER", "tenant", "on", ">secret", "~offer:*", "+@all", "-@dangerous");
        ask("any", "ACL", "SETUSER", "owner", "on", ">secret", "~offer:*", "+@all");
        for (String user : List.of("tenant", "owner")) {
            Consoles.open(browser, Consoles.url(console) + "icon.svg", "", "svg");
            assertThat(status("v1/session", "{\"user\": \"" + user + "\", \"password\": \"secret\"}"))
                    .isEqualTo(200L);
            Consoles.open(browser, Consoles.url(console), "keys", ".search input");
            browser.type(".search input", "offer:*");
            browser.press("Find");
            browser.awaitText(".found", "1 key matches offer:*");
            assertThat(browser.texts(".found").contains("Delete them all"))
                    .as(user)
                    .isEqualTo(user.equals("owner"));
        }
    }

    private static ProxyServer proxy(int port) throws IOException {
        List<NodeAddress> seeds =
                List.of(NodeAddress.of("127.0.0.1", primaryOf("any").port()));
        ClientSettings clients = new ClientSettings(
                Tenants.open(), 100, 0, 10_000, -1, new LinkSettings(null, null, false, 1_000, 5_000));
        return new ProxyServer(
                "test",
                new ProxySettings("127.0.0.1", port, 0, 0, 0, 1, 64 << 20, null, null, clients),
                listener -> new AskedNodes(seeds, new NodeLogin(null, null, null), listener));
    }

    @Test
    void aTenantOfAProxyCannotFailAShardOver() throws Exception {
        int port = FreePort.find();
        try (ProxyServer _ = proxy(port);
                ConsoleServer ofProxy = consoleOf("127.0.0.1:" + port)) {
            browser.open("http://127.0.0.1:" + ofProxy.port() + "/#/overview");
            browser.until("document.querySelector('.node.primary')");
            assertThat(status("v1/actions", "{\"action\": \"failover\", \"of\": \"shard-1\", \"preview\": true}"))
                    .isEqualTo(403L);
        }
    }

    @Test
    void otherNodesCheckLoginsWhileTheNamedOneIsAway() throws Exception {
        Node node = primaryOf("any");
        Forwarder seed = new Forwarder(node.port());
        try (ConsoleServer other = consoleOf(seed.address())) {
            browser.open("http://127.0.0.1:" + other.port() + "/#/overview");
            browser.until("document.querySelector('.node.primary')");
            seed.close();
            assertThat(status("v1/cluster", "")).isEqualTo(200L);
        }
    }

    @Nightly
    @Test
    void sqlReadsAllShardsOrOneOrTheirReplicas() throws Exception {
        for (int i = 1; i <= 20; i++) {
            ask("item:" + i, "HSET", "item:" + i, "price", String.valueOf(i), "name", "<b>");
        }
        browser.open(page("sql"));
        String all = "select name, sum(price) from \"item:*\" group by name";
        await().atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(query(all)).isEqualTo("<b>210"));

        Node other = primaryOf("{b}");
        assertThat(other).isNotEqualTo(primaryOf("{a}"));
        ask("{a}", "SET", "{a}:1", "tagged");
        LocalServers.ask(other, "CONFIG", "RESETSTAT");
        assertThat(query("select value from keys where key like '{a}%'")).isEqualTo("tagged");
        assertThat(LocalServers.ask(other, "INFO", "commandstats")).doesNotContain("cmdstat_scan");

        browser.click(".sql input[type=checkbox]");
        await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> {
            LocalServers.ask(other, "CONFIG", "RESETSTAT");
            assertThat(query(all)).isEqualTo("<b>210");
            assertThat(LocalServers.ask(other, "INFO", "commandstats")).doesNotContain("cmdstat_scan");
        });
    }

    /** Runs a query on the page for SQL, and returns the text of its rows or of its error. */
    private String query(String sql) throws Exception {
        browser.type(".sql textarea", sql);
        browser.press("Run");
        String shown = "document.querySelector('.result tbody, .result .bad')";
        browser.until(shown);
        return String.valueOf(browser.evaluate(shown + ".textContent"));
    }

    @Test
    void objectivesAppearWhileTheKeyboardKeepsItsPlace() throws Exception {
        browser.open(page("overview"));
        browser.until("document.querySelector('.operations button')");
        browser.evaluate("document.querySelector('.operations button:last-child').focus()");
        ask("any", "CONFIG", "SET", "objectives", "availability 99.9");
        browser.until("document.querySelector('.objectives').textContent.includes('promised: 99.9 %')");
        assertThat(browser.evaluate("document.activeElement.textContent")).isEqualTo("Back up …");
    }

    @Test
    void theMemoryPageSaysWhatMoreWouldBringOnceThereAreReads() throws Exception {
        List<String> tags = List.of("{a}", "{b}");
        assertThat(primaryOf("{a}")).isNotEqualTo(primaryOf("{b}"));
        String before = ask("{a}", "INFO", "memory");
        try {
            for (String tag : tags) {
                ask(tag, "FLUSHALL");
                ask(tag, "CONFIG", "SET", "compression", "no"); // or else all values would fit
                ask(tag, "CONFIG", "SET", "maxmemory", "1mb", "maxmemory-policy", "allkeys-tinylfu");
            }
            browser.open(page("memory"));
            browser.until("document.querySelector('.sentence')?.textContent.includes('too few reads')");
            assertThat(browser.evaluate("document.querySelector('.plot').clientHeight"))
                    .isEqualTo(0L);

            for (String tag : tags) {
                fetchMoreThanFits(tag);
            }
            browser.until("/^Twice the memory would raise hits from \\d+ to \\d+\\s%/"
                    + ".test(document.querySelector('.sentence').textContent)");
            assertThat(browser.texts(".plot .tick.x")).contains("512 KB", "2 MB", "8 MB");
            assertThat(browser.texts(".cause")).contains("Evicted", "First use");
            browser.click(".list tbody tr:nth-child(2) button");
            browser.until("document.querySelector('.plot .tick.x').textContent === '256 KB'");

            browser.click("[aria-label=Compression] button");
            browser.until(
                    "document.querySelector('[aria-label=Compression] .sentence')?.textContent.includes('would save about')");
            assertThat(browser.texts("[aria-label=Compression] td")).contains("all values");
        } finally {
            for (String tag : tags) {
                ask(tag, "CONFIG", "SET", "maxmemory", field(before, "maxmemory"));
                ask(tag, "CONFIG", "SET", "maxmemory-policy", field(before, "maxmemory_policy"));
                ask(tag, "CONFIG", "SET", "compression", "auto");
                ask(tag, "FLUSHALL");
            }
        }
    }

    private static String field(String info, String name) {
        return info.replaceFirst("(?s).*\n" + name + ":(\\S*).*", "$1");
    }

    /** Reads 4 MB of keys, some more often than others, and stores those that are missing. */
    private static void fetchMoreThanFits(String tag) throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        String value = "x".repeat(500);
        try (NodeClient client = ACCESS.connect(primaryOf(tag))) {
            for (int round = 0; round < 400; round++) {
                for (int i = 0; i < 50; i++) {
                    String key = tag + (int) (8_000 * Math.pow(random.nextDouble(), 3));
                    client.send(NodeClient.words("GET", key));
                    client.send(NodeClient.words("SET", key, value, "NX"));
                }
                for (int i = 0; i < 100; i++) {
                    client.receive();
                }
            }
        }
    }

    private static String primaryOfFirst() {
        return "document.querySelector('tr[data-shard=shard-1] .node.primary')?.textContent";
    }

    private String primaryAddress() throws Exception {
        browser.until(primaryOfFirst());
        return String.valueOf(browser.evaluate(primaryOfFirst()));
    }

    /**
     * Time runs 100 times faster for the page, so that it asks as often as in hours. It pauses while nodes are counted.
     */
    @Nightly
    @Test
    void aPageThatStaysOpenDoesNotGrow() throws Exception {
        browser.send(
                "Page.addScriptToEvaluateOnNewDocument",
                Map.of(
                        "source",
                        "const wait = setTimeout; window.setTimeout = (f, ms) => wait(f, ms / 100); window.rounds = 0;"
                                + " const ask = fetch; window.fetch = async (...all) => {"
                                + " if ([40, 160].includes(++rounds)) await new Promise(go => window.resume = go);"
                                + " return ask(...all); };"));
        browser.open(page("overview"));
        browser.until("window.rounds === 40");
        long early = nodes();
        browser.evaluate("resume()");
        browser.until("window.rounds === 160");
        assertThat(nodes()).isLessThan(early + early / 2);
    }

    /** Returns how many nodes of the document are in memory, those that are not shown too. */
    private long nodes() throws Exception {
        browser.send("HeapProfiler.collectGarbage", Map.of());
        for (Object metric :
                (List<?>) browser.send("Performance.getMetrics", Map.of()).get("metrics")) {
            if (metric instanceof Map<?, ?> values && "Nodes".equals(values.get("name"))) {
                return ((Number) values.get("value")).longValue();
            }
        }
        throw new IllegalStateException("Chromium does not count nodes");
    }
}
