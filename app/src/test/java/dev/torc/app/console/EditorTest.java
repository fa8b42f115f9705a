package dev.torc.app.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.console.Console;
import dev.torc.console.ConsoleServer;
import dev.torc.console.users.Trusted;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.LocalServers;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import dev.torc.peers.RedisServer;
import dev.torc.peers.RespConnection;
import dev.torc.server.RunningServer;
import dev.torc.server.TorcServer;
import dev.torc.topology.Node;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * In Chromium, the editor changes what its user has changed, and the command line quotes as redis-cli does. The
 * overview of the same server shows its sources.
 */
@Large
@SuppressWarnings("NullAway.Init")
class EditorTest {
    @TempDir
    private static Path directory;

    private static TorcServer server;
    private static int memcachedPort;
    private static Node node;
    private static ConsoleServer console;
    private static Browser browser;
    private static int opened;

    @BeforeAll
    static void start() throws Exception {
        memcachedPort = FreePort.find();
        server = RunningServer.plain(directory, "memcached-port " + memcachedPort)
                .server();
        node = new Node("server", 1, "127.0.0.1", server.port(), 0, "", "");
        console = consoleOf(node);
        browser = new Browser(directory.resolve("profile"));
    }

    private static ConsoleServer consoleOf(Node of) throws IOException {
        return new ConsoleServer(
                "127.0.0.1",
                0,
                new Console(new Console.Options(
                        Cluster.at("127.0.0.1:" + of.port()),
                        Set.of(),
                        false,
                        () -> Trusted.THIS_MACHINE,
                        "",
                        (settings, access) -> {
                            throw new IOException("there are no managers in this test");
                        },
                        "")));
    }

    @AfterAll
    static void stop() throws IOException {
        if (browser != null) {
            browser.close();
        }
        console.close();
        server.close();
    }

    @AfterEach
    void thePageThrewNothing() {
        assertThat(browser.problems()).isEmpty();
    }

    @Test
    void theOverviewShowsHowFarADatabaseWasHeard() throws Exception {
        raiseMarks(-3_600_000);
        open(console, "", ".notice.bad");
        browser.until("/database shop is behind. Its commits of the last 1 h/.test(document.body.textContent)");

        raiseMarks(59_000);
        browser.until("document.querySelector('.sources').textContent"
                + " === 'database shop: all commits older than 0.1 s are applied'");
        assertThat(browser.evaluate("document.body.textContent.includes('is behind')"))
                .isEqualTo(false);
    }

    /** Says that the commits of a database are applied up to some milliseconds from now. */
    private static void raiseMarks(long aheadMs) throws IOException {
        try (RespConnection follower = new RespConnection("127.0.0.1", server.port())) {
            String token = follower.call("REGION", "MARKS", "database:shop")
                    .items()
                    .getFirst()
                    .text();
            String marks = "log 1 0:1:" + (System.currentTimeMillis() + aheadMs);
            follower.expect("REGION", "MARKS", "database:shop", "RAISE", token, marks);
        }
    }

    private static String ask(String... words) throws IOException {
        return LocalServers.ask(node, words);
    }

    private static void open(ConsoleServer at, String place, String awaited) throws Exception {
        String query = "?" + opened++;
        browser.open("http://127.0.0.1:" + at.port() + "/" + query + "#/" + place);
        browser.until("location.search === '" + query + "' && document.querySelector('" + awaited + "')");
    }

    private static void open(String key) throws Exception {
        open(console, "keys/" + key, ".about");
    }

    /** Selects a text in the editor, and types another in its place. */
    private static void replace(String old, String typed) throws Exception {
        browser.evaluate("(() => { const area = document.querySelector('main textarea'), old = " + Browser.quoted(old)
                + ", at = area.value.indexOf(old); area.focus(); area.setSelectionRange(at, at + old.length); })()");
        browser.send("Input.insertText", Map.of("text", typed));
    }

    /** Presses a button, and returns the notice that follows. */
    private static String press(String button) throws Exception {
        browser.press(button);
        browser.until("document.querySelector('.toast')");
        return String.valueOf(browser.evaluate("document.querySelector('.toast').textContent"));
    }

    private static String memcached(String request) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", memcachedPort)) {
            socket.getOutputStream().write((request + "\r\nquit\r\n").getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    @Test
    void lineEndsStayAroundAndBetweenEdits() throws Exception {
        ask("SET", "text", "\uFEFFone\r\ntwo\nthree\rfour\r\n\0five\r\n");
        open("text");
        replace("one", "1");
        replace("five", "5\n6");
        press("Save");
        assertThat(ask("GET", "text")).isEqualTo("\uFEFF1\r\ntwo\nthree\rfour\r\n\0" + "5\r\n6\r\n");
    }

    @Test
    void formatJsonChangesOnlyTheSpaceBetweenTokens() throws Exception {
        ask(
                "SET",
                "json",
                "{\"id\":1234567890123456789,\"2\":[1.10,1e400,-0,{ },[]],\"1\":\"\\u00e9\\/ \\\",\",\"1\":0}");
        open("json");
        replace(":0}", ":7}");
        browser.press("Format JSON");
        press("Save");
        assertThat(ask("GET", "json")).isEqualTo("""
                {
                  "id": 1234567890123456789,
                  "2": [
                    1.10,
                    1e400,
                    -0,
                    {},
                    []
                  ],
                  "1": "\\u00e9\\/ \\",",
                  "1": 7
                }""");
    }

    @Test
    void jsonIsATreeOfItsOwnTokens() throws Exception {
        ask("SET", "tree", "{\"2\": 12345678901234567890, \"1\": [1.10, {\"a\": {\"b\": \"<b>}\"}}], \"1\": { }}");
        open("tree");
        String leaves = "[...document.querySelectorAll('.json .scalar')].map(leaf => leaf.textContent)";
        assertThat(browser.evaluate(leaves)).isEqualTo(List.of("\"2\": 12345678901234567890", "0: 1.10", "\"1\": { }"));
        browser.click(".json details:not([open]) > summary");
        browser.until(leaves + ".includes('\"b\": \"<b>}\"')");
    }

    @Test
    void aKeyOfEachTypeIsCreatedButNoneIsReplaced() throws Exception {
        for (String type : List.of("string", "json", "ReJSON-RL", "hash", "list", "set", "zset", "stream")) {
            create("new:" + type, type);
            browser.until("document.querySelector('.key-name')?.textContent === 'new:" + type + "'");
            assertThat(ask("TYPE", "new:" + type)).isEqualTo(type.equals("json") ? "string" : type);
            assertThat(Long.parseLong(ask("TTL", "new:" + type))).isBetween(1L, 900L);
        }
        assertThat(ask("GET", "new:json")).isEqualTo("[ 1.10 ]");
        assertThat(ask("JSON.GET", "new:ReJSON-RL")).isEqualTo("[1.1]");
        assertThat(ask("ZSCORE", "new:zset", "7")).isEqualTo("7");
        for (String type : List.of("string", "ReJSON-RL", "hash")) {
            create("new:list", type);
            browser.until("document.querySelector('dialog .error').textContent.includes('exists already')");
            assertThat(ask("LINDEX", "new:list", "0")).isEqualTo("7");
        }
    }

    private static void create(String key, String type) throws Exception {
        open(console, "keys", ".search");
        browser.press("New key …");
        browser.type("dialog [name=key]", key);
        browser.evaluate("(field => { field.value = '" + type + "'; field.dispatchEvent(new Event('change')); })"
                + "(document.querySelector('dialog select'))");
        if (List.of("string", "json", "ReJSON-RL").contains(type)) {
            browser.type("dialog textarea", "[ 1.10 ]");
        } else {
            browser.type("dialog .element input:first-child", "7");
            browser.type("dialog .element input:last-child", "7");
        }
        browser.type("dialog [name=ttl]", "900");
        browser.press("Create");
    }

    @Test
    void aStringKeepsItsTtlTagsAndSoftExpiry() throws Exception {
        ask("SET", "page", "old value", "EX", "5000", "FRESH", "1", "TAGS", "1", "news");
        String expiry = ask("PEXPIRETIME", "page");
        open("page");
        replace("old value", "new");
        press("Save");
        assertThat(List.of(ask("GET", "page"), ask("PEXPIRETIME", "page"), ask("TORC", "TAGS", "page", "news")))
                .containsExactly("new", expiry, "1");
        try (var client = LocalServers.ACCESS.connect(node)) {
            assertThat(client.call("FETCH", "page").item(1).isNull())
                    .as("a value that is not fresh comes with a token")
                    .isFalse();
        }
    }

    @Test
    void aDocumentKeepsItsOrderDigitsTtlAndTags() throws Exception {
        String text = "{\"2\":9007199254740993,\"1\":[\"<img src=x>\",1.5],\"name\":\"old\"}";
        ask("JSON.SET", "document", "$", text);
        ask("EXPIRE", "document", "5000");
        ask("TAG", "document", "news");
        String expiry = ask("PEXPIRETIME", "document");
        open("document");
        assertThat(browser.evaluate("document.querySelector('main textarea').value"))
                .asString()
                .startsWith("{\n  \"2\": 9007199254740993,\n  \"1\": [\n    \"<img src=x>\",");
        assertThat(browser.evaluate("document.querySelector('main img')")).isNull();

        replace("old", "new");
        press("Save");

        assertThat(List.of(
                        ask("JSON.GET", "document"),
                        ask("PEXPIRETIME", "document"),
                        ask("TORC", "TAGS", "document", "news")))
                .containsExactly(text.replace("old", "new"), expiry, "1");
    }

    @Test
    void aDocumentThatIsNotSavedStaysInTheEditor() throws Exception {
        ask("JSON.SET", "kept", "$", "{\"a\":1}");
        open("kept");
        replace("1", "oops");
        assertThat(press("Save")).contains("The document is not saved", "line 2");
        assertThat(ask("JSON.GET", "kept")).isEqualTo("{\"a\":1}");

        ask("JSON.SET", "kept", "$.b", "2");
        replace("oops", "3");
        browser.press("Save");
        browser.until("document.body.textContent.includes('the key has changed since it was shown')");
        assertThat(ask("JSON.GET", "kept")).isEqualTo("{\"a\":1,\"b\":2}");
        assertThat(browser.evaluate("document.querySelector('main textarea').value"))
                .isEqualTo("{\n  \"a\": 3\n}");
    }

    @Test
    void aLargeDocumentIsShownByPathAndCannotBeSaved() throws Exception {
        ask("JSON.SET", "huge", "$", "{\"text\":\"" + "x".repeat(2 << 20) + "\",\"id\":9007199254740993}");
        open("huge");
        browser.press("$[\"id\"]");
        browser.until("document.querySelector('.json .scalar')?.textContent === '0: 9007199254740993'");
        assertThat(browser.evaluate("document.querySelectorAll('main textarea, main .edit').length"))
                .isEqualTo(0L);
    }

    @Test
    void aListOfOneTypeOffersNoDeleteByPattern() throws Exception {
        ask("JSON.SET", "typed:document", "$", "1");
        ask("SET", "typed:string", "1");
        String found = "[...document.querySelectorAll('.found .key')].map(key => key.textContent).sort().join()";
        open(console, "keys", ".found header");
        browser.type(".search input", "typed:*");
        browser.press("Find");
        browser.until(found + " === 'typed:document,typed:string' && document.querySelector('.found .danger')");

        browser.evaluate("(field => { field.value = 'ReJSON-RL'; field.dispatchEvent(new Event('change')); })"
                + "(document.querySelector('.search select'))");

        browser.until(found + " === 'typed:document' && !document.querySelector('.found .danger')");
    }

    @Test
    void aBloomFilterShowsItsTypeAndSize() throws Exception {
        ask("BF.RESERVE", "filter", "0.01", "10000");
        open("filter");
        assertThat(browser.evaluate("document.querySelector('main').textContent"))
                .asString()
                .contains("MBbloom--", "KB of memory", "This is a Bloom filter.");
    }

    @Test
    void aStringKeepsMemcachedsFlags() throws Exception {
        memcached("set flagged 77 0 9\r\nold value");
        open("flagged");
        replace("old value", "new");
        press("Save");
        assertThat(memcached("get flagged")).isEqualTo("VALUE flagged 77 3\r\nnew\r\nEND\r\n");
    }

    @Test
    void aFieldKeepsItsTtlAndLineEnds() throws Exception {
        ask("HSETEX", "user", "EX", "5000", "FIELDS", "1", "address", "Street\r\nBern");
        ask("TAG", "user", "people");
        String before = fieldExpiry();
        open("user");
        browser.click(".values button.cell");
        replace("Bern", "Basel");
        press("Save");
        assertThat(List.of(ask("HGET", "user", "address"), fieldExpiry(), ask("TORC", "TAGS", "user", "people")))
                .containsExactly("Street\r\nBasel", before, "1");

        open("user");
        browser.type(".add input", "address");
        assertThat(press("Add")).contains("already");
        assertThat(ask("HGET", "user", "address")).isEqualTo("Street\r\nBasel");
    }

    private static String fieldExpiry() throws IOException {
        try (var client = LocalServers.ACCESS.connect(node)) {
            return client.call("HPEXPIRETIME", "user", "FIELDS", "1", "address")
                    .item(0)
                    .text();
        }
    }

    /** Each line makes a key, changes it while the editor is open, and reads what that change has left. */
    @Test
    void whatOthersHaveChangedMeanwhileStays() throws Exception {
        for (String line : List.of(
                "SET k 1 | SET k 2 | GET k",
                "SET k 1 | DEL k | EXISTS k",
                "HSET k f 1 | HSET k f 2 | HGET k f",
                "HSET k f 1 | DEL k | EXISTS k",
                "RPUSH k 1 | LPUSH k 2 | LINDEX k 0",
                "ZADD k 1 m | ZADD k 2 m | ZSCORE k m",
                "ZADD k 1 m | DEL k | EXISTS k")) {
            String[] steps = line.split(" \\| ", -1);
            ask("DEL", "k");
            ask(steps[0].split(" ", -1));
            open("k");
            browser.evaluate("document.querySelector('.values button.cell')?.click()");
            replace("1", "3");
            ask(steps[1].split(" ", -1));
            String left = ask(steps[2].split(" ", -1));
            assertThat(press("Save")).as(line).contains("has changed");
            assertThat(ask(steps[2].split(" ", -1))).as(line).isEqualTo(left);
        }
    }

    @Test
    void elementsAndScoresAreSavedAndAddedButBringNoKeyBack() throws Exception {
        ask("RPUSH", "list", "a\r\nb");
        open("list");
        browser.click(".values button.cell");
        replace("b", "c");
        press("Save");
        assertThat(ask("LINDEX", "list", "0")).isEqualTo("a\r\nc");

        ask("ZADD", "scores", "0.1", "ann");
        open("scores");
        browser.click(".values button.cell");
        replace("0.1", "2.5");
        press("Save");
        assertThat(ask("ZSCORE", "scores", "ann")).isEqualTo("2.5");

        for (String make : List.of("HSET g f v", "RPUSH g v", "SADD g v", "ZADD g 1 v", "XADD g * f v")) {
            ask(make.split(" ", -1));
            for (boolean isGone : List.of(false, true)) {
                open("g");
                browser.evaluate("document.querySelectorAll('.add input').forEach(input => input.value = '5')");
                if (isGone) {
                    ask("DEL", "g");
                }
                assertThat(press("Add")).as(make).contains(isGone ? "has changed" : "is changed");
            }
            assertThat(ask("EXISTS", "g")).as(make).isEqualTo("0");
        }
    }

    @Test
    void aTtlStaysUnlessAnotherIsTyped() throws Exception {
        ask("SET", "timed", "v", "PX", "5000400");
        String expiry = ask("PEXPIRETIME", "timed");
        open("timed");
        press("Set");
        assertThat(ask("PEXPIRETIME", "timed")).isEqualTo(expiry);

        open("timed");
        browser.type("input[inputmode=decimal]", "-1");
        assertThat(press("Set")).contains("expected");
        assertThat(ask("PEXPIRETIME", "timed")).isEqualTo(expiry);

        open("timed");
        browser.type("input[inputmode=decimal]", "9000");
        press("Set");
        assertThat(Long.parseLong(ask("TTL", "timed"))).isBetween(8_000L, 9_000L);
    }

    @Test
    void stringsAndFieldsOfRedisAreSavedToo() throws Exception {
        try (RedisServer redis = RedisServer.start(Files.createDirectories(directory.resolve("redis")), "--save", "")) {
            Node other = new Node("redis", 1, "127.0.0.1", redis.port(), 0, "", "");
            LocalServers.ask(other, "SET", "s", "old", "EX", "5000");
            LocalServers.ask(other, "HSET", "h", "f", "old");
            try (ConsoleServer ofRedis = consoleOf(other)) {
                for (String key : List.of("s", "h")) {
                    open(ofRedis, "keys/" + key, ".about");
                    browser.evaluate("document.querySelector('.values button.cell')?.click()");
                    replace("old", "new");
                    assertThat(press("Save")).contains("is changed");
                }
            }
            assertThat(List.of(LocalServers.ask(other, "GET", "s"), LocalServers.ask(other, "HGET", "h", "f")))
                    .containsOnly("new");
            assertThat(Long.parseLong(LocalServers.ask(other, "TTL", "s"))).isPositive();
        }
    }

    @Test
    void theCommandLineReadsAndWritesQuotesAsRedisCliDoes() throws Exception {
        Programs.require("redis-cli", "redis-tools");
        ask("SET", "large", "9007199254740993");
        ask("RPUSH", "many", "a", "", "b\"", "4", "5", "6", "7", "8", "9", "10");
        open(console, "shell", ".prompt");
        for (String line : List.of(
                "ECHO \"\\x00\\xff\\x4A\\xzz\\x4\"",
                "ECHO \"\\a\\b\\n\\r\\t\\\\\\\"\\q\"",
                "ECHO 'it\\'s \\n \\\\ \"'",
                "ECHO a\"b c\"",
                "ECHO a\\nb",
                "ECHO \"a\"b",
                "ECHO 'a''b'",
                "ECHO \"open",
                "ECHO ''",
                "ECHO é\u00a0€\u00a0",
                "  ECHO\t\"(nil)\"  ",
                "PING",
                "GET missing",
                "INCRBY large 0",
                "LRANGE many 0 -1",
                "LRANGE missing 0 -1",
                "EVAL \"return {1, {'a', {}, false}, {ok = 'fine'}}\" 0")) {
            browser.evaluate("document.querySelector('.log').replaceChildren()");
            browser.type(".prompt", line);
            browser.evaluate("document.querySelector('.console-line').requestSubmit()");
            String answer = "document.querySelector('.log .reply, .log .error')";
            browser.until(answer);
            String shown = Objects.toString(browser.evaluate(answer + ".firstChild.textContent"));
            assertThat(shown.replaceFirst("^(Invalid argument\\(s\\)).*", "$1"))
                    .as(line)
                    .isEqualTo(redisCli(line));
        }
    }

    private static String redisCli(String line) throws IOException {
        Process cli = new ProcessBuilder("redis-cli", "--no-raw", "-h", "127.0.0.1", "-p", "" + node.port())
                .redirectErrorStream(true)
                .start();
        try (OutputStream input = cli.getOutputStream()) {
            input.write((line + "\n").getBytes(UTF_8));
        }
        // redis-cli adds a line with the time that a slow reply took
        return new String(cli.getInputStream().readAllBytes(), UTF_8).replaceFirst("\n(\\([0-9.]+s\\)\n)?$", "");
    }

    @Test
    void sqlShowsNumbersWithAllTheirDigits() throws Exception {
        open(console, "sql", ".sql textarea");
        browser.evaluate("window.fetch = async () => new Response('{\"columns\": [\"a\", \"b\", \"c\"],"
                + " \"rows\": [[1.10, 1234567890123456789, 0.12345678901234567890]]}')");
        browser.type(".sql textarea", "select 1");
        browser.press("Run");
        browser.until("document.querySelector('.result tbody')");
        assertThat(browser.evaluate("[...document.querySelectorAll('.result td.number')].map(td => td.textContent)"))
                .isEqualTo(List.of("1.10", "1234567890123456789", "0.12345678901234567890"));
    }

    @Test
    void quotesDoNotHideADangerousCommand() throws Exception {
        ask("SET", "kept", "v");
        open(console, "shell", ".prompt");
        browser.type(".prompt", "'flushall'");
        browser.evaluate("document.querySelector('.console-line').requestSubmit()");
        browser.until("document.querySelector('dialog, .log .reply')");
        assertThat(ask("EXISTS", "kept")).isEqualTo("1");
    }

    @Test
    void keysAreListedInNaturalOrder() throws Exception {
        List<String> keys = List.of("sorted:1", "sorted:2", "sorted:10", "sorted:a", "sorted:b");
        for (String key : keys) {
            ask("SET", key, "value");
        }

        open(console, "keys", ".found a.key");

        assertThat(
                        browser.evaluate(
                                "[...document.querySelectorAll('.found a.key')].map(key => key.textContent).filter(key => key.startsWith('sorted:'))"))
                .isEqualTo(keys);
    }
}
