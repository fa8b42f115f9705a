package dev.torc.app.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.console.ConsoleServer;
import dev.torc.nodes.LocalServers;
import dev.torc.nodes.NodeClient;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.replication.ReplicationNode;
import dev.torc.server.RunningServer;
import dev.torc.topology.Node;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In Chromium, the pages show what is there, and do what their user has asked, once. */
@Large
@SuppressWarnings("NullAway.Init")
class IntentTest {
    /** Makes each request that contains {@code window.delayed} wait for {@code release()}, after its reply has come. */
    private static final String DELAY = """
            { const ask = fetch;
              window.fetch = async (path, options) => {
                const reply = await ask(path, options);
                if (window.delayed && (path + options.body).includes(delayed)) {
                  const body = await reply.text();
                  await new Promise(go => window.release = go);
                  setTimeout(() => window.isDelivered = true);
                  return {ok: reply.ok, status: reply.status, text: async () => body};
                }
                return reply;
              }; }""";

    @TempDir
    private static Path directory;

    private static LocalServers servers;
    private static Node node;
    private static Node replica;
    private static ConsoleServer console;
    private static Browser browser;

    @BeforeAll
    static void start() throws Exception {
        servers = new LocalServers(directory, RunningServer.replicating(ReplicationNode::new));
        node = servers.start("compression no");
        replica = servers.start("replicaof 127.0.0.1 " + node.port());
        console = Consoles.of(node.address());
        browser = new Browser(directory.resolve("profile"));
    }

    @AfterAll
    static void stop() throws IOException {
        if (browser != null) {
            browser.close();
        }
        console.close();
        servers.close();
    }

    @AfterEach
    void thePageThrewNothing() throws IOException {
        ask("FLUSHALL");
        assertThat(browser.problems()).isEmpty();
    }

    private static String ask(String... words) throws IOException {
        return LocalServers.ask(node, words);
    }

    private static void open(String place, String awaited) throws Exception {
        Consoles.open(browser, Consoles.url(console), place, awaited);
    }

    private static void find(String typed) throws Exception {
        browser.type(".search input", typed);
        browser.press("Find");
    }

    @Test
    void theTourWorksOnAServer() throws Exception {
        new Tour(browser, Consoles.url(console), LocalServers.ACCESS, node)
                .ofTorc("send CONFIG SET compression auto to " + node.address());
    }

    @Test
    void theTourWorksOnRedisWhoseMissingListsAreNotCalledEmpty() throws Exception {
        try (RedisServer redis = RedisServer.start(Files.createDirectories(directory.resolve("redis")), "--save", "");
                ConsoleServer ofRedis = Consoles.of("127.0.0.1:" + redis.port())) {
            Node server = LocalServers.ACCESS.node("127.0.0.1", redis.port());
            new Tour(browser, Consoles.url(ofRedis), LocalServers.ACCESS, server).ofAnyServer();
            assertThat(browser.texts("[aria-label='Big keys']")).contains("not all nodes provide this list");
        }
    }

    @Test
    void namesAndValuesThatLookAlikeAreEscapedAndCanBeTypedSo() throws Exception {
        for (String name : List.of("a", "a ", "a\0", "a\\x00", "a\u200b", "\"a \"", "")) {
            ask("HSET", name, " f", "v\t");
        }
        open("keys", ".found a.key");
        assertThat(browser.texts(".found a.key").split("\\|", -1))
                .containsExactlyInAnyOrder(
                        "a", "\"a \"", "\"a\\x00\"", "a\\x00", "\"a\\xe2\\x80\\x8b\"", "\"\\\"a \\\"\"", "\"\"");

        find("\"a\\x00\"");
        browser.awaitText(".found header", "1 key has this name");
        browser.click(".found a.key");
        browser.awaitText(".values td", "\" f\"|\"v\\t\"");

        ask("SET", "text", "line\n");
        open("keys/text", ".about");
        assertThat(browser.texts(".escaped")).isEqualTo("\"line\\n\"");
    }

    @Test
    void aPrefixListsItsKeysAlsoInAnotherDatabaseAndFromJavasSerializer() throws Exception {
        try (NodeClient client = LocalServers.ACCESS.connect(node)) {
            client.use(5);
            for (int i = 10; i < 40; i++) {
                ByteArrayOutputStream name = new ByteArrayOutputStream();
                try (ObjectOutputStream serializer = new ObjectOutputStream(name)) {
                    serializer.writeObject("cart:" + i);
                }
                client.ask("SET", name.toByteArray(), "x".repeat(500));
                client.ask("MSET", "page:" + i, "v", "page:1" + i, "v");
            }
        }
        open("keys", ".prefixes td");
        assertThat(browser.texts(".prefixes td")).startsWith("cart:*|5|30|").contains("page:*|5|60|");
        browser.click(".prefixes .name");
        browser.awaitText(".found header", "30 keys match");
        browser.press("Keys");
        assertThat(browser.texts(".prefixes .name")).startsWith("page:*");

        browser.click(".found a.key");
        browser.awaitText(".about", "database 5");
        assertThat(browser.texts(".key-name")).isEqualTo("\"\\xac\\xed\\x00\\x05t\\x00\\x07cart:10\"");

        try (NodeClient client = LocalServers.ACCESS.connect(node)) {
            client.use(5);
            client.ask("SET", "cart:40", "v");
        }
        open("keys", ".prefixes td");
        browser.click(".prefixes .name");
        browser.awaitText(".found header", "31 keys match cart:*, 30 of them after");
    }

    @Test
    void aLargeTextIsCalledTooLarge() throws Exception {
        ask("SET", "large", "€".repeat(400_000));
        open("keys/large", ".about");
        assertThat(browser.texts("main")).contains("too large to edit").doesNotContain("not text");
    }

    @Test
    void aTtlTakesAUnitOrIsRefused() throws Exception {
        ask("SET", "k", "v");
        open("keys/k", ".about");
        for (String wrong : List.of("10f", "0x10", "1,5")) {
            browser.type("[aria-label='Seconds to live']", wrong);
            browser.press("Set");
            browser.awaitText(".toast.failed", wrong + " (expected");
        }
        assertThat(ask("TTL", "k")).isEqualTo("-1");
        browser.type("[aria-label='Seconds to live']", "2h");
        browser.press("Set");
        browser.awaitText(".toast.done", "is changed");
        assertThat(Long.parseLong(ask("TTL", "k"))).isBetween(7_000L, 7_200L);
    }

    @Test
    void aDoubleClickActsOnce() throws Exception {
        ask("RPUSH", "jobs", "a", "a", "a", "a");
        open("keys/jobs", ".values");
        browser.mouse(".values .drop", 1);
        browser.awaitText(".about", "3 elements");
        browser.mouse(".values .drop", 2);

        browser.type(".add input", "b");
        browser.evaluate("(button => { button.click(); button.click(); })(document.querySelector('.add button'))");
        browser.awaitText(".values .cell", "b");
        open("keys/jobs", ".values");
        assertThat(browser.texts(".values .cell")).isEqualTo("a|a|a|b");
    }

    @Test
    void aFieldIsComparedAndWrittenInOneStep() throws Exception {
        ask("HSET", "user", "city", "Bern");
        open("keys/user", ".values");
        browser.click(".values button.cell");
        browser.type(".values textarea", "Basel");
        browser.evaluate(DELAY + "window.delayed = 'v1/command'");
        browser.press("Save");
        browser.until("window.release");
        ask("HSET", "user", "city", "Rome"); // after the page's first command
        browser.evaluate("window.delayed = undefined; release()");
        browser.until("document.querySelector('.toast')");
        assertThat(ask("HGET", "user", "city")).isEqualTo("Rome");
    }

    @Test
    void anEditIsLostOnlyAfterAQuestion() throws Exception {
        ask("SET", "k", "old");
        open("keys/k", ".about");
        browser.mouse("main textarea", 1); // browsers ask only on a page that was used
        browser.type("main textarea", "typed");
        browser.type("[aria-label='Seconds to live']", "60");
        for (String way : List.of(".back", "nav a", "#top .wide", "form:has([inputmode]) button")) {
            browser.click(way);
            browser.awaitText("dialog h2", "Discard your edits?");
            browser.press("Cancel");
            browser.until("!document.querySelector('dialog') && location.hash === '#/keys/k'");
            assertThat(browser.evaluate("document.querySelector('main textarea').value"))
                    .as(way)
                    .isEqualTo("typed");
        }
        int questions = browser.questions();
        open("keys/k", ".about");
        assertThat(browser.questions()).isEqualTo(questions + 1);

        browser.type("main textarea", "typed");
        browser.click(".back");
        browser.press("Discard");
        browser.awaitText(".found a.key", "k");
        assertThat(List.of(ask("GET", "k"), ask("TTL", "k"))).containsExactly("old", "-1");
    }

    private static String valueOf(String field) throws Exception {
        return String.valueOf(browser.evaluate("document.querySelector(" + Browser.quoted(field) + ").value"));
    }

    private static void refuseToDiscard() throws Exception {
        browser.awaitText("dialog h2", "Discard your edits?");
        browser.press("Cancel");
        browser.until("!document.querySelector('[aria-label^=Discard]')");
    }

    /** Presses a button, and types into a field before the reply to its command arrives. */
    private static void typeDuring(String button, String field, String text) throws Exception {
        browser.evaluate(DELAY + "window.delayed = 'v1/command'; document.querySelector('.about').id = 'old'");
        browser.press(button);
        browser.until("window.release");
        browser.type(field, text);
        browser.evaluate("window.delayed = undefined; release()");
        browser.until("!document.getElementById('old')");
    }

    @Test
    void textThatIsTypedBesideOrDuringAChangeStays() throws Exception {
        ask("SET", "k", "old");
        open("keys/k", ".about");
        browser.type("[inputmode]", "90");
        browser.type("main textarea", "first");
        typeDuring("Save", "main textarea", "second");
        assertThat(List.of(ask("GET", "k"), valueOf("main textarea"), valueOf("[inputmode]")))
                .containsExactly("first", "second", "90");
        browser.press("Save");
        await().atMost(Duration.ofMinutes(1)).until(() -> ask("GET", "k").equals("second"));

        ask("RPUSH", "jobs", "a");
        open("keys/jobs", ".values");
        browser.type(".add input", "b");
        typeDuring("Add", ".add input", "c");
        assertThat(browser.texts(".values .cell") + " " + valueOf(".add input")).isEqualTo("a|b c");
    }

    @Test
    void textOutlastsTheSession() throws Exception {
        ask("SET", "k", "old");
        ask("ACL", "SETUSER", "ann", "on", ">secret", "~*", "+@all");
        try (ConsoleServer other = Consoles.of(node.address())) {
            Consoles.open(browser, Consoles.url(other), "keys/k", ".about");
            browser.press("default");
            Consoles.logIn(browser, "ann", "secret");
            browser.type("main textarea", "typed");
            ask("ACL", "SETUSER", "ann", "resetpass", ">newer");
            browser.evaluate("""
                    import('./js/api.js').then(api => {
                      const real = window.fetch;
                      window.fetch = (...words) => real(...words)
                          .then(reply => new Promise(resolve => window.deliver = () => resolve(reply)));
                      window.late = api.get('v1/commands').catch(refusal => String(refusal.status));
                      window.fetch = real;
                    })""");
            browser.until("window.deliver");
            browser.press("Save");
            Consoles.logIn(browser, "ann", "newer");
            browser.until("!document.querySelector('.login')");
            assertThat(browser.evaluate("(window.deliver(), window.late)")).isEqualTo("401");
            assertThat(browser.texts(".login")).as("after a late refusal").isEmpty();
            browser.press("Save");
            browser.awaitText(".toast.done", "is changed");
            assertThat(ask("GET", "k")).isEqualTo("typed");
        }
    }

    @Test
    void escapeAndAnotherTypeAskFirst() throws Exception {
        ask("HSET", "user", "city", "Bern");
        open("keys/user", ".values");
        browser.click(".values button.cell");
        browser.type(".values textarea", "Basel");
        browser.key("Escape", 27);
        refuseToDiscard();
        assertThat(valueOf(".values textarea")).isEqualTo("Basel");

        open("keys", ".found header");
        browser.press("New key …");
        browser.type("dialog textarea", "typed");
        browser.key("Escape", 27);
        refuseToDiscard();
        browser.evaluate("(field => { field.value = 'hash'; field.dispatchEvent(new Event('change')); })"
                + "(document.querySelector('dialog select'))");
        refuseToDiscard();
        assertThat(valueOf("dialog select") + " " + valueOf("dialog textarea")).isEqualTo("string typed");
    }

    @Test
    void aRowThatSomeoneHasChangedIsNotRemoved() throws Exception {
        for (String command : List.of("HSET k f %d", "ZADD k %d m")) {
            ask(command.formatted(1).split(" ", -1));
            open("keys/k", ".values");
            ask(command.formatted(2).split(" ", -1));
            browser.click(".values .drop");
            browser.awaitText(".toast.failed", "has changed");

            open("keys/k", ".values");
            browser.click(".values .drop");
            browser.awaitText("main", "There is no such key");
        }
    }

    @Test
    void moreRowsRepeatNoneAndOutlastAChange() throws Exception {
        ask("EVAL", "for i = 1, 250 do redis.call('RPUSH', 'jobs', i) end return 'done'", "0");
        open("keys/jobs", ".values");
        ask("LPUSH", "jobs", "x", "y");
        browser.press("Show more");
        browser.until("document.querySelectorAll('.values .cell').length === 200");
        assertThat(browser.texts(".values .cell").split("\\|", -1)).doesNotHaveDuplicates();

        browser.click(".values tr:nth-child(150) .drop");
        browser.awaitText(".about", "251 elements");
        assertThat(browser.texts(".values .cell").split("\\|", -1)).hasSize(200).doesNotContain("148");
    }

    @Test
    void aRetypedTtlIsSetAndABlankElementIsNot() throws Exception {
        ask("RPUSH", "jobs", "a");
        ask("EXPIRE", "jobs", "5000");
        open("keys/jobs", ".values");
        ask("EXPIRE", "jobs", "1000");
        browser.press("Add");
        browser.type("[inputmode]", valueOf("[inputmode]"));
        browser.press("Set");
        browser.awaitText(".toast", "is changed");
        await().atMost(Duration.ofMinutes(1)).until(() -> Long.parseLong(ask("TTL", "jobs")) > 1000);
        assertThat(ask("LLEN", "jobs")).isEqualTo("1");
    }

    @Test
    void aNameFindsOneKey() throws Exception {
        ask("MSET", "sp", "v", "sp ", "v", "", "v");
        for (List<String> typedAndShown :
                List.of(List.of("sp ", "\"sp \""), List.of("sp", "sp"), List.of("\"\"", "\"\""))) {
            open("keys", ".found a.key");
            find(typedAndShown.getFirst());
            browser.awaitText(".found header", "1 key has this name.");
            assertThat(browser.texts(".found a.key")).isEqualTo(typedAndShown.getLast());
        }
    }

    @Test
    void invisibleCharactersAndTheWordsOfSlowRequestsAreShown() throws Exception {
        ask("HSET", "h", "a\ufe0f", "one \ntwo", "a\u3164", "[\"x\u200b\"]");
        open("keys/h", ".values");
        browser.click(".json summary");
        browser.awaitText(".json .string", "\"x\\u200b\"");
        assertThat(browser.texts(".values td")).contains("a\\xef\\xb8\\x8f", "a\\xe3\\x85\\xa4", "one \\ntwo");

        ask("CONFIG", "SET", "slowlog-log-slower-than", "0");
        ask("SET", "a b", "c");
        ask("CONFIG", "SET", "slowlog-log-slower-than", "10000");
        open("activity", "[aria-label='Slow requests'] td");
        assertThat(browser.texts("[aria-label='Slow requests'] code")).containsIgnoringCase("set \"a b\" c");
    }

    @Test
    void onlyTheRealKeyColumnOfAQueryHasLinks() throws Exception {
        for (String query : List.of("select key from keys where key like 'key%'", "select upper(key) as key")) {
            open("sql", ".sql textarea");
            browser.evaluate(
                    "window.fetch = async () => new Response('{\"columns\": [\"key\"], \"rows\": [[\"K\"]]}')");
            browser.type(".sql textarea", query);
            browser.press("Run");
            browser.awaitText(".result td", "K");
            assertThat(browser.texts(".result a")).isEqualTo(query.contains("upper") ? "" : "K");
        }
    }

    @Test
    void aFewSampledKeysAreNotExtrapolated() throws Exception {
        ask("SET", "k", "v");
        open("keys", ".prefixes td");
        browser.evaluate("""
                window.fetch = async () => Response.json({sampled: true, estimated: true, weight: 3, missing: [], groups: [
                  {prefix: 'job:*', database: 0, keys: 6000, bytes: 900}, {prefix: 'set', database: 0, keys: 3, bytes: 90}]})""");
        browser.press("Refresh");
        browser.awaitText(".prefixes td", "job:*|0|≈\u00a06,000|≈\u00a0900 B|set|0|≥\u00a01|≥\u00a030 B");
    }

    @Test
    void latencyThatIsNotTrackedIsNotCalledIdleness() throws Exception {
        Node untracked = servers.start("latency-tracking no");
        try (ConsoleServer other = Consoles.of(untracked.address())) {
            Consoles.open(browser, Consoles.url(other), "overview", ".node");
            LocalServers.ask(untracked, "SET", "k", "v");
            browser.awaitText(".tile[aria-label=Latency]", "Not reported by the servers");
        }
    }

    @Test
    void aShieldRuleIsTrimmedAndReplacedOnlyAfterAQuestion() throws Exception {
        open("shield", "[aria-label=Rules]");
        addRule("product:* ", "5000");
        browser.awaitText("[aria-label=Rules] td", "product:*|5 s, fixed");

        addRule("product:*", "9000");
        browser.awaitText("dialog", "has a rule already. Its window is 5 s, fixed");
        browser.press("Replace");
        browser.awaitText("[aria-label=Rules] td", "product:*|9 s, fixed");

        browser.click("[aria-label='Remove product:*']");
        ask("SHIELD", "REMOVE", "product:*");
        browser.press("Remove");
        browser.awaitText(".toast", "was gone already");
    }

    private static void addRule(String pattern, String windowMs) throws Exception {
        browser.press("New rule …");
        browser.type("dialog [name=pattern]", pattern);
        browser.type("dialog [name=within]", windowMs);
        browser.press("Shield");
    }

    @Test
    void theNewerSearchWins() throws Exception {
        ask("MSET", "older:1", "v", "newer:1", "v");
        open("keys", ".found a.key");
        browser.evaluate(DELAY + "window.delayed = 'older'");
        find("older:*");
        browser.until("window.release");
        find("newer:*");
        browser.awaitText(".found header", "newer:*");
        browser.evaluate("release()");
        browser.until("window.isDelivered");
        assertThat(browser.texts(".found a.key")).isEqualTo("newer:1");
    }

    @Test
    void theListKeepsItsPlaceAndLosesAKeyThatIsGone() throws Exception {
        ask("EVAL", "for i = 1, 2500 do redis.call('SET', 'item:' .. i, 'v') end return 'done'", "0");
        open("keys", ".found a.key");
        find("item:*");
        browser.awaitText(".found header", "item:*");
        String header = browser.texts(".found header p");
        browser.press("Show more");
        browser.until("document.querySelector('.found header p').textContent !== " + Browser.quoted(header));
        String listed = browser.texts(".found a.key");
        browser.evaluate("scrollTo(0, 3000)");

        browser.click(".found a.key");
        browser.click(".back");
        browser.until("document.querySelector('.found') && scrollY === 3000");
        assertThat(browser.texts(".found a.key")).isEqualTo(listed);

        String[] firstAndRest = listed.split("\\|", 2);
        browser.click(".found a.key");
        browser.press("Delete");
        ask("DEL", firstAndRest[0]);
        browser.click("dialog .danger");
        browser.awaitText(".toast", "was gone already");
        browser.until("document.querySelector('.found')");
        assertThat(browser.texts(".found a.key")).isEqualTo(firstAndRest[1]);
    }

    @Test
    void aClientOfAReplicaIsFoundAndDisconnected() throws Exception {
        try (NodeClient client = LocalServers.ACCESS.connect(replica)) {
            client.call("CLIENT", "SETNAME", "needle");
            open("activity", "[aria-label=Clients] td");
            browser.type("[aria-label=Filter]", "NEEDLE");
            browser.awaitText("[aria-label='Big keys']", "Nothing matches the filter");
            browser.awaitText("[aria-label=Clients] td", "needle");
            browser.click("[aria-label=Clients] .drop");
            browser.press("Disconnect");
            browser.awaitText(".toast", "is disconnected");
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> !LocalServers.ask(replica, "CLIENT", "LIST").contains("needle"));
        }
    }
}
