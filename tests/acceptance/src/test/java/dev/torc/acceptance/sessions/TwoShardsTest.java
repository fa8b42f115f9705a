package dev.torc.acceptance.sessions;

import static dev.torc.acceptance.sessions.SessionsTest.say;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.backup.BackupCommand;
import dev.torc.copy.Definitions;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.ClusterClient;
import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The first test adds a second shard. No command may then answer for only one of them. */
@Large
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TwoShardsTest {
    private static final String ONE_SHARD = "-ERR a script runs on one shard";

    private static SessionCluster cluster;
    private static List<String> privilegesWithOneShard = List.of();

    private final List<RespConnection> connections = new ArrayList<>();
    private RespConnection application;

    @BeforeAll
    static void start(@TempDir Path home) throws IOException {
        cluster = new SessionCluster(home, "cluster-whole-databases 4");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void connect() throws IOException {
        application = connect(cluster.port(0), SessionCluster.APPLICATION_PASSWORD);
        application.expect("FLUSHALL");
    }

    @AfterEach
    void disconnect() {
        connections.forEach(RespConnection::close);
    }

    private RespConnection connect(int port, String password) throws IOException {
        RespConnection connection = new RespConnection(SessionCluster.HOST, port, 60_000);
        connections.add(connection);
        connection.expect("AUTH", password);
        return connection;
    }

    private String eval(String source) {
        return application.call("EVAL", source, "1", "k").wire();
    }

    @Test
    @Order(1)
    void oneShardServesEverythingAndScansSurviveItsGrowth() throws Exception {
        assertThat(eval("redis.call('set', KEYS[1], 1, 'TAGS', 1, 't') return redis.call('dbsize')"))
                .isEqualTo(":1\r\n");
        assertThat(eval("redis.call('invalidate', 'tag', 't') return redis.call('exists', KEYS[1])"))
                .isEqualTo(":0\r\n");

        privilegesWithOneShard = privileges();

        List<String> names = IntStream.range(0, 600).mapToObj(i -> "n" + i).toList();
        List<Scan> scans =
                IntStream.range(0, 8).mapToObj(i -> new Scan("set" + i)).toList();
        for (Scan scan : scans) {
            say(application, "SADD " + scan.key + " " + String.join(" ", names));
            scan.step();
        }
        cluster.failOver();
        scans.forEach(Scan::step);
        FutureTask<Boolean> growth = new FutureTask<>(() -> {
            cluster.addShard(0);
            return true;
        });
        Thread.ofVirtual().start(growth);
        for (int round = 0; !growth.isDone(); round++) {
            application.expect("SET", "entry" + round, "stale", "TAGS", "1", "t");
            assertThat(eval("redis.call('incr', KEYS[1]) return redis.call('invalidate', 'tag', 't')"))
                    .isEqualTo("+OK\r\n");
            assertThat(say(application, "EXISTS entry" + round)).isEqualTo(":0");
        }
        assertThat(growth.get()).isTrue();
        for (Scan scan : scans) {
            while (!scan.cursor.equals("0")) {
                scan.step();
            }
            assertThat(scan.seen).hasSameElementsAs(names);
        }
    }

    private final class Scan {
        final String key;
        final Set<String> seen = new HashSet<>();
        String cursor = "0";

        Scan(String key) {
            this.key = key;
        }

        void step() {
            List<RespReply> page =
                    application.expect("SSCAN", key, cursor, "COUNT", "200").items();
            cursor = page.getFirst().text();
            page.getLast().items().forEach(name -> seen.add(name.text()));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'keys', '*'",
                "'scan', 0",
                "'dbsize'",
                "'randomkey'",
                "'flushdb'",
                "'flushall'",
                "'invalidate', 'all'"
            })
    void aScriptThatNeedsOtherShardsHasNoEffect(String words) {
        say(application, "SET k before");
        assertThat(eval("redis.call('set', KEYS[1], 'after') return redis.call(" + words + ")"))
                .startsWith(ONE_SHARD);
        assertThat(eval("return redis.call(unpack({" + words + "}))")).startsWith(ONE_SHARD);
        assertThat(say(application, "GET k")).isEqualTo("$6 before");
    }

    @Test
    void functionsAndWatchedTransactionsAreCheckedToo() {
        application.expect("FUNCTION", "LOAD", """
                #!lua name=counting
                redis.register_function('count', function(keys)
                  redis.call('set', keys[1], 1) return redis.call('dbsize')
                end)""");
        assertThat(say(application, "FCALL count 1 k; EXISTS k"))
                .startsWith(ONE_SHARD)
                .endsWith(":0");
        assertThat(say(application, "WATCH k; MULTI; FCALL count 1 k; EXEC")).contains(ONE_SHARD);
    }

    @Test
    void permissionsAreCheckedBeforeSlots() throws IOException {
        try (RespConnection admin = administrator();
                RespConnection shop = administrator()) {
            say(admin, "ACL SETUSER slots on >word ~shop:* +@all");
            shop.expect("AUTH", "slots", "word");

            assertThat(say(shop, "SMOVE hr:{a} hr:{b} x")).startsWith("-NOPERM");
            assertThat(say(shop, "SMOVE shop:{a} shop:{b} x")).startsWith("-CROSSSLOT");
            say(admin, "ACL DELUSER slots");
        }
    }

    @Test
    void aBranchThatIsNotTakenStopsNoScript() {
        assertThat(eval("redis.call('set', KEYS[1], 1) if ARGV[1] then redis.call('flushdb') end return 1"))
                .isEqualTo(":1\r\n");
    }

    @Test
    void aPinnedDatabaseIsWhole() {
        say(application, "SELECT 16; MSET a 1 b 2 c 3");
        assertThat(eval("redis.call('set', KEYS[1], 1) return redis.call('dbsize')"))
                .isEqualTo(":4\r\n");
        assertThat(eval("redis.call('invalidate', 'match', 'a*') return redis.call('exists', 'a')"))
                .isEqualTo(":0\r\n");
        assertThat(eval("return redis.call('flushall')")).startsWith(ONE_SHARD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"'tag', 'page:1'", "'family', 'page:'", "'tag', 'other', 'page:1'"})
    void aScriptInvalidatesOnAllShardsBeforeItsReplyAndKeepsWhatItWritesAfterwards(String words) {
        String[] keys = IntStream.range(0, 20).mapToObj(i -> "entry" + i).toArray(String[]::new);
        for (int round = 0; round < 20; round++) {
            for (String key : keys) {
                application.expect("SET", key, "stale", "TAGS", "1", "page:1");
            }
            assertThat(eval("redis.call('invalidate', " + words + ")"
                            + " return redis.call('set', KEYS[1], 'fresh', 'TAGS', 1, 'page:1')"))
                    .isEqualTo("+OK\r\n");
            assertThat(say(application, "EXISTS " + String.join(" ", keys) + "; GET k"))
                    .isEqualTo(":0 $5 fresh");
        }
    }

    @Test
    void aReadThatIsPipelinedBehindAnInvalidatingScriptIsNotStale() {
        String source = "if ARGV[1] == 'yes' then redis.call('invalidate', 'tag', 'page:2') end return 1";
        String digest = application.expect("SCRIPT", "LOAD", source).text();
        for (int round = 0; round < 10; round++) {
            String keys = tagEntries("page:2");
            assertThat(say(application, "EVALSHA " + digest + " 1 k no; EXISTS " + keys))
                    .isEqualTo(":1 :20");
            assertThat(say(application, "EVALSHA " + digest + " 1 k yes; EXISTS " + keys))
                    .isEqualTo(":1 :0");
        }
    }

    @Test
    void resetEndsSubscriptionsBeforeItsReply() {
        String logIn = "AUTH " + SessionCluster.APPLICATION_PASSWORD;
        for (int round = 0; round < 50; round++) {
            say(application, "SUBSCRIBE left; PSUBSCRIBE le*; SSUBSCRIBE left");
            assertThat(say(application, "RESET; " + logIn + "; PUBLISH left x; SPUBLISH left x"))
                    .isEqualTo("+RESET +OK :0 :0");
        }
    }

    @Test
    void resetNeedsNoPermissionToUnsubscribe() throws IOException {
        RespConnection admin = administrator();
        say(admin, "ACL SETUSER listener on >word &* +subscribe +ping");
        try {
            application.expect("AUTH", "listener", "word");
            say(application, "SUBSCRIBE left");
            assertThat(say(application, "RESET; GET k")).startsWith("+RESET -NOAUTH");
        } finally {
            say(admin, "ACL DELUSER listener");
        }
    }

    @Test
    void aCopyToAnotherDatabaseGetsAdviceThatWorks() {
        assertThat(say(application, "COPY a b DB 3"))
                .contains("CROSSSLOT", "one hash tag")
                .doesNotContain("placement");
        assertThat(say(application, "COPY a b DB 0")).endsWith("placement add --key a --key b");
        assertThat(say(application, "SET {h}a 1; COPY {h}a {h}b DB 3")).isEqualTo("+OK :1");
    }

    @Test
    void aRuleForIdentifiersKeepsTheirKeysTogether() throws IOException {
        String rename = "RENAME 9f3a07c1.reply c0ffee00.reply";
        say(application, "SET 9f3a07c1.reply x");
        assertThat(say(application, rename)).startsWith("-CROSSSLOT").endsWith("placement add --identifiers");

        RespConnection administrator = administrator();
        administrator.expect("TORC", "PLACEMENT", "ADD", "0", "IDENTIFIERS");
        try {
            SessionCluster.await().until(() -> say(application, rename).equals("+OK"));
            assertThat(say(application, "MOVE c0ffee00.reply 1")).contains("CROSSSLOT", "placement list");
            assertThat(say(application, "SORT list BY weight:*")).endsWith("add --database 0 --prefix ''");
        } finally {
            administrator.expect("TORC", "PLACEMENT", "REMOVE", "0", "IDENTIFIERS");
        }
        assertThat(say(application, "GET c0ffee00.reply")).isEqualTo("$1 x");
    }

    @Test
    void aScriptThatWaitsForASilentShardDelaysNoOtherClient() throws IOException {
        RespConnection node = connect(cluster.primary().network().port(), SessionCluster.ADMIN_PASSWORD);
        String key = Stream.iterate("k", name -> name + "k")
                .filter(name -> node.call("EXISTS", name).wire().equals(":0\r\n"))
                .findFirst()
                .orElseThrow();
        List<RespConnection> bystanders = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            bystanders.add(connect(cluster.port(0), SessionCluster.APPLICATION_PASSWORD));
        }
        cluster.otherPrimary().network().pause();
        try {
            application.send(
                    "EVAL \"redis.call('incr', KEYS[1]) redis.call('invalidate', 'tag', 't')\" 1 " + key + "\r\n");
            SessionCluster.await().until(() -> node.call("EXISTS", key).text().equals("1"));
            bystanders.forEach(bystander -> bystander.expect("INCR", key));
            assertThat(application.hasInput()).isFalse();
            assertThat(application.read().text())
                    .startsWith("UNCERTAIN the command may")
                    .contains("INVALIDATE");
        } finally {
            cluster.otherPrimary().network().resume();
        }
        assertThat(say(application, "GET " + key)).isEqualTo("$1 5");
    }

    @Test
    void aTransactionSurvivesAChangeOfRulesBeforeItsExec() throws IOException {
        List<RespConnection> clients = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            clients.add(connect(cluster.port(0), SessionCluster.APPLICATION_PASSWORD));
            say(clients.get(i), "MULTI; INCR ruled:" + i);
        }
        say(administrator(), "TORC PLACEMENT ADD 0 PREFIX ruled:");
        for (int i = 0; i < clients.size(); i++) {
            assertThat(say(clients.get(i), "EXEC")).isEqualTo("*1 :1");
            say(clients.get(i), "MULTI; INCR ruled:" + i + "; INCR ruled:other" + i);
        }
        say(administrator(), "TORC PLACEMENT REMOVE 0 PREFIX ruled:");
        for (int i = 0; i < clients.size(); i++) {
            boolean isAlone = i % 2 == 0;
            assertThat(say(clients.get(i), isAlone ? "EXEC" : "EXEC; GET ruled:other" + i))
                    .isEqualTo(isAlone ? "*2 :2 :1" : "*2 :2 :1 $1 1");
        }
    }

    @Test
    void commandsOnSeveralKeysSurviveTheRemovalOfTheirRule() throws Exception {
        String keys = IntStream.range(0, 8).mapToObj(i -> "apart:" + i).collect(Collectors.joining(" "));
        String pairs = keys.replace(" ", " %1$d ") + " %1$d";
        RespConnection administrator = administrator();
        RespConnection queuing = connect(cluster.port(0), SessionCluster.APPLICATION_PASSWORD);
        for (int change = 0; change < 3; change++) {
            say(administrator, "TORC PLACEMENT ADD 0 PREFIX apart:");
            SessionCluster.await()
                    .until(() -> say(application, "SUNION " + keys).matches("\\*0|-WRONGTYPE.*"));
            say(queuing, "MULTI; EXISTS " + keys);
            FutureTask<String> removal =
                    new FutureTask<>(() -> say(administrator, "TORC PLACEMENT REMOVE 0 PREFIX apart:"));
            Thread.ofVirtual().start(removal);
            int round = 0;
            do {
                round = (round + 1) % 10;
                assertThat(say(application, "MSET " + pairs.formatted(round) + "; MGET " + keys))
                        .isEqualTo("+OK *8" + (" $1 " + round).repeat(8));
                assertThat(say(application, "WATCH " + keys + "; UNWATCH")).isEqualTo("+OK +OK");
            } while (!removal.isDone());
            assertThat(removal.get()).isEqualTo("+OK");
            assertThat(say(queuing, "EXEC")).isEqualTo("*1 :8");
        }
    }

    @Test
    void aFunctionThatBeginsToInvalidateHoldsItsPipeline() throws IOException {
        String library = "#!lua name=replaced\nredis.register_function('replaced', function() %s return 1 end)";
        RespConnection node = connect(cluster.primary().network().port(), SessionCluster.ADMIN_PASSWORD);
        node.expect("FUNCTION", "LOAD", "REPLACE", library.formatted(""));
        try {
            String keys = tagEntries("page:3");
            assertThat(say(application, "FCALL replaced 1 k; EXISTS " + keys)).isEqualTo(":1 :20");
            assertThat(librariesThatToolsSee()).containsKey("replaced");

            application.expect(
                    "FUNCTION", "LOAD", "REPLACE", library.formatted("redis.call('invalidate', 'tag', 'page:3')"));
            assertThat(say(application, "FCALL replaced 1 k; EXISTS " + keys)).isEqualTo(":1 :0");
        } finally {
            node.expect("FUNCTION", "DELETE", "replaced");
        }
    }

    @Test
    void readsAreRepeatedBehindAScriptThatInvalidatesUnexpectedly() {
        String keys = tagEntries("page:4");
        String run = "EVALSHA "
                + application
                        .expect("SCRIPT", "LOAD", "redis.call(unpack(ARGV)) return 4")
                        .text() + " 1 k ";
        assertThat(say(application, run + "PING")).isEqualTo(":4");
        assertThat(say(application, run + "PING; EXISTS " + keys)).isEqualTo(":4 :20");

        assertThat(say(application, run + "INVALIDATE TAG page:4; EXISTS " + keys + "; SET later 1; GET later"))
                .isEqualTo(":4 :0 +OK $1 1");
    }

    @Test
    void aRepeatedReadDoesNotSeeALaterWrite() {
        tagEntries("page:5");
        String run = "EVALSHA "
                + application
                        .expect("SCRIPT", "LOAD", "redis.call(unpack(ARGV)) return 5")
                        .text() + " 1 k ";
        assertThat(say(application, run + "PING")).isEqualTo(":5");
        String updates = IntStream.range(0, 20)
                .mapToObj(i -> "; GET entry" + i + "; SET entry" + i + " later")
                .collect(Collectors.joining());

        assertThat(say(application, run + "INVALIDATE TAG page:5" + updates))
                .contains("-ERR not executed: the read has overtaken an earlier script's INVALIDATE", "$-1")
                .doesNotContain("stale", "later");
    }

    @Test
    void aFunctionThatIsReplacedThroughAnotherProxyLeavesNoStaleRead() throws IOException {
        String library = "#!lua name=elsewhere\nredis.register_function('elsewhere', function() %s return 1 end)";
        RespConnection other = connect(cluster.port(1), SessionCluster.ADMIN_PASSWORD);
        other.expect("FUNCTION", "LOAD", "REPLACE", library.formatted(""));
        try {
            String keys = tagEntries("page:6");
            assertThat(say(application, "FCALL elsewhere 1 k; EXISTS " + keys)).isEqualTo(":1 :20");

            other.expect("FUNCTION", "LOAD", "REPLACE", library.formatted("redis.call('invalidate', 'tag', 'page:6')"));
            assertThat(say(application, "FCALL elsewhere 1 k; EXISTS " + keys)).isEqualTo(":1 :0");
        } finally {
            other.expect("FUNCTION", "DELETE", "elsewhere");
        }
    }

    /** Stores 20 stale values with a tag, on both shards, and returns their keys. */
    private String tagEntries(String tag) {
        List<String> keys = IntStream.range(0, 20).mapToObj(i -> "entry" + i).toList();
        keys.forEach(key -> application.expect("SET", key, "stale", "TAGS", "1", tag));
        return String.join(" ", keys);
    }

    private static Map<String, String> librariesThatToolsSee() throws IOException {
        String url = "redis://:" + SessionCluster.ADMIN_PASSWORD + "@" + SessionCluster.HOST + ":" + cluster.port(0);
        try (ClusterClient client = new ClusterClient(Cluster.at(url), Duration.ofMinutes(1))) {
            return Definitions.libraries(client).getFirst();
        }
    }

    @Test
    void aWatchedKeyThatARuleHasMovedCannotChangeUnnoticed() throws IOException {
        List<RespConnection> clients = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            clients.add(connect(cluster.port(0), SessionCluster.APPLICATION_PASSWORD));
            say(clients.get(i), "WATCH watched:" + i);
        }
        say(administrator(), "TORC PLACEMENT ADD 0 PREFIX watched:");
        try {
            for (int i = 0; i < clients.size(); i++) {
                application.expect("SET", "watched:" + i, "theirs");
                assertThat(say(clients.get(i), "MULTI; SET watched:" + i + " ours; EXEC"))
                        .isEqualTo("+OK +QUEUED *-1");
            }
        } finally {
            say(administrator(), "TORC PLACEMENT REMOVE 0 PREFIX watched:");
        }
    }

    @Test
    void aBackupThroughTheProxyReadsEachShard(@TempDir Path backups) throws IOException {
        IntStream.range(0, 50).forEach(i -> application.expect("SET", "entry" + i, "x"));

        assertThat(backUp(SessionCluster.ADMIN_PASSWORD, backups, 0)).contains("50 keys");
        assertThat(backUp(SessionCluster.APPLICATION_PASSWORD, backups.resolve("other"), 1))
                .contains("Use the admin password");
        administrator().expect("ACL", "LOG", "RESET");
    }

    private static String backUp(String password, Path to, int exitCode) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        String server = "redis://:" + password + "@" + SessionCluster.HOST + ":" + cluster.port(0);
        int code = new CommandLine(new BackupCommand())
                .setOut(writer)
                .setErr(writer)
                .execute("--server", server, "--to", to.toString());
        assertThat(code).as(output.toString()).isEqualTo(exitCode);
        return output.toString();
    }

    @Test
    void aScriptInvalidatesManyTags() {
        for (int i = 0; i < 2_500; i += 50) {
            application.expect("SET", "entry" + i, "stale", "TAGS", "1", "tag" + i);
        }
        eval("for i = 0, 2499 do redis.call('invalidate', 'tag', 'tag' .. i) end");
        assertThat(say(application, "KEYS entry*")).isEqualTo("*0");
    }

    @Test
    void aScriptInATransactionMayNotInvalidate() {
        application.expect("MULTI");
        application.expect("EVAL", "redis.call('set', KEYS[1], 1) redis.call('invalidate', 'tag', 't')", "1", "k");
        assertThat(say(application, "EXEC; EXISTS k")).contains(ONE_SHARD).endsWith(":0");
    }

    private RespConnection administrator() throws IOException {
        return connect(cluster.port(0), SessionCluster.ADMIN_PASSWORD);
    }

    private List<String> askPrimaries(String command) throws IOException {
        List<String> replies = new ArrayList<>();
        for (int port : cluster.portsOfPrimaries()) {
            replies.add(say(connect(port, SessionCluster.ADMIN_PASSWORD), command));
        }
        return replies;
    }

    /** Returns which settings the applications' password can read, and how its other requests end. */
    private List<String> privileges() {
        Stream<String> settings = application.expect("CONFIG", "GET", "*").entries().stream()
                .map(setting -> setting.getFirst().text());
        Stream<String> replies = Stream.of("""
                CONFIG GET requirepass; CONFIG SET hz 11; CONFIG SET notify-keyspace-events K hz 11; CONFIG RESETSTAT
                CONFIG REWRITE; ACL LIST; ACL SETUSER x on; ACL LOG; ACL WHOAMI; BGSAVE; SAVE; LASTSAVE; HOTKEYS GET
                HOTKEYS START METRICS 1 CPU; LATENCY LATEST; LATENCY RESET; LATENCY DOCTOR; LATENCY HISTOGRAM get
                MEMORY STATS; MEMORY DOCTOR; MEMORY PURGE; MEMORY USAGE k; TORC CONFIG GET; SHIELD LIST; SLOWLOG LEN
                MODULE LIST""".split("; |\n"))
                .map(command -> command + ": " + say(application, command).replaceAll("^([^-]).*|(?s)\\n.*", "$1"));
        return Stream.concat(settings, replies).toList();
    }

    @Test
    void theApplicationsPasswordKeepsItsPrivilegesAndGainsNone() {
        assertThat(privileges()).isEqualTo(privilegesWithOneShard).doesNotContain("requirepass");
        assertThat(say(application, "MULTI; ACL LIST; CONFIG GET requirepass; EXEC"))
                .contains("-NOPERM", "-EXECABORT")
                .doesNotContain(SessionCluster.ADMIN_PASSWORD);
    }

    @Test
    void theAdminPasswordChangesAllShards() throws IOException {
        RespConnection admin = administrator();
        assertThat(say(admin, "CONFIG SET slowlog-max-len 77; ACL SETUSER shop on >secret +get ~a*"))
                .isEqualTo("+OK +OK");
        assertThat(askPrimaries("CONFIG GET slowlog-max-len")).hasSize(2).allMatch(reply -> reply.endsWith(" 77"));
        assertThat(say(admin, "CONFIG GET requirepass; CONFIG REWRITE"))
                .endsWith(SessionCluster.ADMIN_PASSWORD + " +OK");
        assertThat(say(application, "SLOWLOG GET 128")).contains("(redacted)").doesNotContain("secret");

        RespConnection shop = connect(cluster.port(0), SessionCluster.APPLICATION_PASSWORD);
        say(shop, "AUTH shop secret");
        assertThat(say(shop, "BGSAVE")).startsWith("-NOPERM");
        IntStream.range(0, 20).forEach(i -> say(shop, "GET k" + i));
        assertThat(admin.expect("ACL", "LOG", "100").items()).hasSize(20);
        assertThat(admin.expect("ACL", "LOG").items()).hasSize(10);
        assertThat(say(admin, "ACL LOG RESET; ACL LOG; ACL DELUSER shop")).isEqualTo("+OK *0 :1");

        assertThat(say(admin, "BGSAVE SCHEDULE")).startsWith("+Background saving");
        SessionCluster.await()
                .untilAsserted(() ->
                        assertThat(askPrimaries("INFO persistence")).noneMatch(info -> info.contains("rdb_saves:0")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "3"})
    void statisticsCoverAllShards(String protocol) throws IOException {
        RespConnection admin = administrator();
        admin.expect("HELLO", protocol);
        assertThat(say(admin, "CONFIG RESETSTAT; HOTKEYS START METRICS 1 NET COUNT 64"))
                .isEqualTo("+OK +OK");
        IntStream.range(0, 20).forEach(i -> say(application, "SET k" + i + " " + "x".repeat(100 * i + 1)));
        assertThat(say(admin, "HOTKEYS STOP")).isEqualTo("+OK");

        assertThat(say(admin, "HOTKEYS GET"))
                .contains("selected-slots *1 *2 :0 :16383")
                .containsPattern("by-net-bytes .40 .3 k19 :\\d+ .3 k18 :\\d+ .3 k17 ");
        assertThat(say(admin, "MEMORY STATS")).contains("keys.count :20 ");
        assertThat(say(admin, "LATENCY HISTOGRAM set")).contains("calls :20 ").endsWith(":20");
        assertThat(admin.expect("MEMORY", "DOCTOR").text().split("# 127.0.0.1:", -1))
                .hasSize(3);
        assertThat(say(admin, "HOTKEYS RESET; HOTKEYS GET")).isEqualTo(protocol.equals("2") ? "+OK $-1" : "+OK _");
    }

    @Test
    void eachKeyThatAnyShardEvictsHasOneEvent() throws IOException {
        RespConnection admin = administrator();
        RespConnection subscriber = connect(cluster.port(1), SessionCluster.APPLICATION_PASSWORD);
        String limit =
                admin.expect("CONFIG", "GET", "maxmemory").get("maxmemory").text();
        String policy = admin.expect("CONFIG", "GET", "maxmemory-policy")
                .get("maxmemory-policy")
                .text();
        admin.expect(
                "CONFIG", "SET", "notify-keyspace-events", "Ee", "maxmemory", "8mb", "maxmemory-policy", "allkeys-lru");
        try {
            subscriber.expect("SUBSCRIBE", "__keyevent@0__:evicted");
            List<String> keys =
                    IntStream.range(0, 600).mapToObj(i -> "page:" + i).toList();
            SessionCluster.await()
                    .until(() -> askPrimaries("INFO memory").stream()
                            .allMatch(info -> info.contains("maxmemory:" + (8 << 20))));
            Random random = new Random(1);
            byte[] incompressible = new byte[50_000];
            for (String key : keys) {
                random.nextBytes(incompressible);
                application.expect("SET", key, RespReply.latin1(incompressible), "EX", "3600");
            }
            admin.expect("CONFIG", "SET", "maxmemory", limit);
            assertThat(askPrimaries("INFO stats")).hasSize(2).noneMatch(info -> info.contains("evicted_keys:0"));

            List<String> seen = new ArrayList<>();
            application.expect("KEYS", "*").items().forEach(key -> seen.add(key.text()));
            while (seen.size() < keys.size()) {
                seen.add(subscriber.read().items().getLast().text());
            }
            assertThat(seen).containsExactlyInAnyOrderElementsOf(keys);
        } finally {
            admin.expect("CONFIG", "SET", "notify-keyspace-events", "", "maxmemory", limit, "maxmemory-policy", policy);
        }
    }

    @Test
    void aPatternThatAllShardsServeIsCountedOnce() throws IOException {
        connect(cluster.port(1), SessionCluster.APPLICATION_PASSWORD).expect("PSUBSCRIBE", "*");
        assertThat(say(application, "PUBSUB NUMPAT")).isEqualTo(":1");
    }

    @Test
    void aClusterClientSeesOneNodesKeys() throws IOException {
        IntStream.range(0, 40).forEach(i -> say(application, "SET k" + i + " 1"));
        long sum = 0;
        for (int port : cluster.portsOfPrimaries()) {
            RespReply size =
                    connect(port, SessionCluster.ADMIN_PASSWORD).expect("EVAL", "return redis.call('dbsize')", "0");
            sum += Long.parseLong(size.text());
        }
        assertThat(sum).isEqualTo(40);
    }
}
