package dev.torc.acceptance.sessions;

import static dev.torc.acceptance.sessions.SessionCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Effort;
import dev.torc.peers.Forwarder;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.Programs;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each test has clients on the primary's machine and on another, or moves them between the two by a failover. */
@Large
class SessionsTest {
    private static final String SETTINGS =
            "busy-reply-threshold 50\ncluster-whole-databases 4\nenable-debug-command yes\nenable-config-rewrite no";

    private static SessionCluster cluster;

    private final List<RespConnection> connections = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void start(@TempDir Path home) throws IOException {
        cluster = new SessionCluster(home, SETTINGS);
    }

    @AfterAll
    static void stop() {
        cluster.close();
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

    private RespConnection connect(int port) throws IOException {
        return connect(port, SessionCluster.APPLICATION_PASSWORD);
    }

    @Test
    void invalidateRunsInsideMulti() throws IOException {
        assertThat(say(connect(port(false)), "SET tagged 1 TAGS 1 t; MULTI; INVALIDATE TAG t; EXISTS tagged; EXEC"))
                .isEqualTo("+OK +OK +QUEUED +QUEUED *2 +OK :0");
    }

    private static int port(boolean isLocal) {
        return (isLocal ? cluster.primary() : cluster.replica()).port();
    }

    /** Sends commands that are separated by semicolons, and returns their replies with blanks for line ends. */
    static String say(RespConnection connection, String commands) {
        post(connection, commands);
        return read(connection, commands.split(";", -1).length);
    }

    static void post(RespConnection connection, String commands) {
        connection.send(commands.replace(";", "\r\n") + "\r\n");
    }

    static String read(RespConnection connection, int replies) {
        return Stream.generate(() -> connection.read().wire().replace("\r\n", " "))
                .limit(replies)
                .collect(Collectors.joining())
                .strip();
    }

    /** Makes an idle RESP3 connection receive another's invalidations, and returns when its proxy knows that. */
    static void redirect(RespConnection tracker, RespConnection target) {
        say(target, "HELLO 3");
        say(
                tracker,
                "CLIENT TRACKING ON REDIRECT " + target.expect("CLIENT", "ID").text());
        say(tracker, "GET tracked; SET tracked v");
        assertThat(read(target, 1)).endsWith("tracked");
    }

    static void awaitBlocked(RespConnection observer, int clients) {
        await().until(() -> say(observer, "INFO clients").contains(" blocked_clients:" + clients + " "));
    }

    @Test
    void clientsOfAllMachinesSeeOneStandaloneServer() throws IOException {
        RespConnection near = connect(port(true));
        RespConnection far = connect(port(false));
        assertThat(say(far, "CLIENT SETNAME far; MULTI; SELECT 9; SET k v; EXEC"))
                .endsWith("*2 +OK +OK");
        assertThat(say(near, "CLIENT LIST"))
                .contains("addr=" + far.localAddress(), "name=far")
                .doesNotContain("torc-cluster");
        assertThat(say(near, "INFO")).contains("redis_mode:standalone", "cluster_enabled:0", "db9:keys=1");
        assertThat(say(near, "INFO proxy")).contains("# Proxy");
        assertThat(say(near, "CLUSTER SLOTS")).contains("cluster support disabled");
        String hello = say(far, "HELLO 3 AUTH default " + SessionCluster.APPLICATION_PASSWORD);
        assertThat(hello).contains("standalone", say(far, "CLIENT ID"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyTheAdminPasswordAdministers(boolean isLocal) throws IOException {
        RespConnection client = connect(port(isLocal));
        for (String command : List.of(
                "CONFIG SET maxmemory 1",
                "CONFIG SET notify-keyspace-events E maxmemory 1",
                "TORC CONFIG GET",
                "ACL LIST",
                "BGSAVE",
                "SYNC",
                "TORC HOST 1",
                "TORC AS default")) {
            assertThat(say(client, command)).as(command).startsWith("-NOPERM");
        }
        assertThat(say(client, "CONFIG GET *"))
                .contains("maxmemory-policy")
                .doesNotContain(SessionCluster.ADMIN_PASSWORD, "manager-password");
        assertThat(say(client, "CONFIG SET notify-keyspace-events Egx")).isEqualTo("+OK");
        assertThat(say(client, "RESET; GET k; AUTH wrong; GET k")).matches("\\+RESET -NOAUTH.* -WRONGPASS.* -NOAUTH.*");

        int length = isLocal ? 77 : 78;
        assertThat(say(client, "AUTH " + SessionCluster.ADMIN_PASSWORD + "; CONFIG SET slowlog-max-len " + length))
                .isEqualTo("+OK +OK");
        assertThat(say(
                        connect(cluster.replica().node().port(), SessionCluster.ADMIN_PASSWORD),
                        "CONFIG GET slowlog-max-len"))
                .endsWith(" " + length);
        assertThat(say(client, "ACL SETUSER reader on >pw +get ~*; AUTH reader pw; GET none; SET k v"))
                .startsWith("+OK +OK $-1 -NOPERM");
        assertThat(say(client, "AUTH application-password; ACL LIST")).startsWith("+OK -NOPERM");
        post(client, "CLIENT REPLY SKIP; AUTH application-password");
        assertThat(say(client, "ECHO heard")).isEqualTo("$5 heard");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFailoverKeepsTheStateOfAConnection(boolean isLocal) throws IOException {
        int port = port(isLocal);
        RespConnection plain = connect(port);
        String id = say(plain, "CLIENT ID");
        say(plain, "FLUSHALL; HELLO 3 SETNAME plain; SELECT 2; SET k two");
        RespConnection queuing = connect(port);
        say(queuing, "MULTI; INCR n");
        RespConnection aborted = connect(port);
        say(aborted, "MULTI; INCR n; NOSUCH");
        RespConnection watching = connect(port);
        say(watching, "WATCH n");
        RespConnection muted = connect(port);
        post(muted, "CLIENT REPLY OFF; INCR quiet");
        RespConnection popping = connect(port);
        post(popping, "BLPOP list 0; ECHO next");
        RespConnection reading = connect(port);
        post(reading, "XREAD BLOCK 0 STREAMS stream $");
        RespConnection listening = connect(port);
        String target = listening.expect("CLIENT", "ID").text();
        say(listening, "SUBSCRIBE __redis__:invalidate");
        RespConnection tracking = connect(port(!isLocal));
        say(tracking, "CLIENT TRACKING ON REDIRECT " + target + "; GET cached");
        RespConnection pushed = connect(port);
        say(pushed, "HELLO 3");
        RespConnection redirecting = connect(port(!isLocal));
        say(redirecting, "HELLO 3");
        redirecting.expect(
                "CLIENT",
                "TRACKING",
                "ON",
                "REDIRECT",
                pushed.expect("CLIENT", "ID").text());
        RespConnection leaving = connect(port);
        RespConnection orphan = connect(port);
        orphan.expect(
                "CLIENT",
                "TRACKING",
                "ON",
                "REDIRECT",
                leaving.expect("CLIENT", "ID").text());
        say(leaving, "QUIT");
        awaitBlocked(plain, 2);

        cluster.failOver();

        assertThat(say(plain, "CLIENT ID; CLIENT GETNAME; GET k; GET none; WAIT 1 0"))
                .isEqualTo(id + " $5 plain $3 two _ :1");
        assertThat(say(queuing, "INCR n; EXEC")).isEqualTo("+QUEUED *2 :1 :2");
        assertThat(say(aborted, "EXEC")).startsWith("-EXECABORT");
        assertThat(say(watching, "MULTI; INCR n; EXEC")).endsWith("*-1");
        post(muted, "INCR quiet");
        assertThat(say(muted, "CLIENT REPLY ON; GET quiet")).isEqualTo("+OK $1 2");
        say(queuing, "RPUSH list job; XADD stream 1-1 f v");
        assertThat(read(popping, 2)).isEqualTo("*2 $4 list $3 job $4 next");
        assertThat(read(reading, 1)).contains("1-1");
        assertThat(read(listening, 1)).as("drop all keys").endsWith("-1");
        assertThat(say(redirecting, "PING")).isEqualTo("+PONG");
        assertThat(read(pushed, 1)).isEqualTo(">2 $10 invalidate _");
        assertThat(say(orphan, "CLIENT TRACKINGINFO")).contains("broken_redirect");
        say(tracking, "GET cached; SET cached v");
        await().until(() -> read(listening, 1).endsWith("cached"));
    }

    @Test
    void failoversAndANewShardLoseAndRepeatNothing(@TempDir Path home) throws Exception {
        try (SessionCluster own = new SessionCluster(home, SETTINGS);
                ExecutorService threads = Executors.newCachedThreadPool()) {
            AtomicBoolean isOver = new AtomicBoolean();
            List<Future<?>> loads = new ArrayList<>();
            RespConnection scanner = connect(own.port(0));
            say(scanner, "SELECT 5");
            String digest = scanner.expect("SCRIPT", "LOAD", "return 7").text();
            scanner.expect("EVAL", "return 8", "0");
            own.awaitScripts(2);
            say(
                    scanner,
                    IntStream.range(0, 300).mapToObj(i -> "SET k" + i + " v").collect(Collectors.joining(";")));
            Set<String> keys = new HashSet<>();
            String cursor = "0";
            RespConnection watching = connect(own.port(1));
            say(watching, "SELECT 16; MSET a 1 b 2; WATCH a; MULTI; INCR a");
            RespConnection target = connect(own.port(0));
            try {
                for (int machine = 0; machine < 2; machine++) {
                    String name = "load" + machine;
                    RespConnection writer = connect(own.port(machine));
                    RespConnection subscriber = connect(own.port(1 - machine));
                    say(subscriber, "SUBSCRIBE " + name);
                    loads.add(threads.submit(() -> countAndPublish(writer, subscriber, name, isOver)));
                }
                for (int i = 0; i < Effort.of(2, 20); i++) {
                    cursor = scan(scanner, cursor, keys);
                    own.failOver();
                }
                assertThat(say(scanner, "PUBSUB NUMSUB load0 load1")).isEqualTo("*4 $5 load0 :1 $5 load1 :1");
                redirect(connect(own.port(1)), target);
                own.addShard(0);
                assertThat(target.read()).as("its cache would go stale").isEqualTo(RespReply.END);
            } finally {
                isOver.set(true);
            }
            for (Future<?> load : loads) {
                load.get();
            }
            while (!cursor.equals("0")) {
                cursor = scan(scanner, cursor, keys);
            }
            assertThat(keys).hasSize(300);
            own.awaitScripts(2);
            IntStream.range(0, 20)
                    .forEach(i -> assertThat(say(scanner, "EVALSHA " + digest + " 1 k" + i))
                            .isEqualTo(":7"));
            assertThat(say(scanner, "RENAME a b")).startsWith("-CROSSSLOT");
            assertThat(say(watching, "EXEC; RENAME a b; GET b")).isEqualTo("*-1 +OK $1 1");
            writeThenRead(scanner);
        }
    }

    private static void countAndPublish(
            RespConnection writer, RespConnection subscriber, String name, AtomicBoolean isOver) {
        for (int n = 1; n < 1_000_000 && !isOver.get(); n++) {
            assertThat(say(writer, "MULTI; INCR " + name)).isEqualTo("+OK +QUEUED");
            assertThat(say(writer, "EXEC; PUBLISH " + name + " " + n)).startsWith("*1 :" + n + " :");
            assertThat(read(subscriber, 1)).endsWith(" " + n);
            LockSupport.parkNanos(1_000_000);
        }
    }

    private static String scan(RespConnection client, String cursor, Set<String> keys) {
        List<RespReply> page = client.expect("SCAN", cursor).items();
        page.getLast().items().forEach(key -> keys.add(key.text()));
        return page.getFirst().text();
    }

    @Test
    void afterALostLinkReadsAreRepeatedAndWritesAreNot() throws IOException {
        RespConnection near = connect(port(true));
        RespConnection far = connect(port(false));
        say(far, "SELECT 3; FLUSHALL; SET k v");
        RespConnection queuing = connect(port(false));
        say(queuing, "MULTI; INCR n");
        RespConnection subscriber = connect(port(false));
        say(subscriber, "SUBSCRIBE news");
        RespConnection reading = connect(port(false));
        post(reading, "XREAD BLOCK 0 STREAMS stream $");
        RespConnection worker = connect(port(false));
        post(worker, "BLPOP list 0");
        post(far, "XREAD BLOCK 0 STREAMS other $; GET k; INCR n; MULTI; INCR n; EXEC; MULTI; GET k; EXEC");
        awaitBlocked(near, 3);
        say(connect(port(false)), "PING");

        Forwarder network = cluster.primary().network();
        network.pause();
        post(connect(port(true)), "XADD stream 1-1 f v"); // its reply waits for the replica
        await().until(() -> say(near, "XLEN stream").equals(":1"));
        network.cut();
        network.resume();

        assertThat(worker.read()).isEqualTo(RespReply.END);
        assertThat(read(reading, 1)).contains("1-1");
        // The old session must be gone before the command that holds up the pipeline ends.
        await().until(() -> say(near, "CLIENT LIST")
                .lines()
                .anyMatch(line -> line.contains(far.localAddress()) && line.matches(".* tot-cmds=[01]\\b.*")));
        say(near, "SELECT 3; XADD other 2-2 f v");
        assertThat(read(far, 1)).contains("2-2");
        assertThat(read(far, 8).replaceAll("UNCERTAIN.*?lost", "?"))
                .isEqualTo("$1 v -? +OK +QUEUED -? +OK +QUEUED *1 $1 v");
        assertThat(far.read()).as("disconnected after an uncertain EXEC").isEqualTo(RespReply.END);
        assertThat(say(near, "GET n")).isEqualTo("$-1");
        assertThat(subscriber.read()).isEqualTo(RespReply.END);
        assertThat(say(queuing, "PING")).isEqualTo("+QUEUED");
        assertThat(say(queuing, "EXEC; EXISTS n")).startsWith("-EXECABORT").endsWith(":0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPipelineMayBeWrittenBeforeAnyReplyIsRead(boolean isLocal) throws IOException {
        writeThenRead(connect(port(isLocal)));
    }

    private static void writeThenRead(RespConnection client) throws IOException {
        String key = "k".repeat(400);
        String value = "v".repeat(1_000);
        client.expect("SET", key, value);
        client.socket().setSendBufferSize(64 << 10);
        client.send(("GET " + key + "\r\n").repeat(20_000) + "*1\r\nx");
        assertThat(Stream.generate(client::read).limit(20_000))
                .allMatch(reply -> reply.text().equals(value));
        client.send("\r\n");
        assertThat(read(client, 1)).startsWith("-ERR Protocol error");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void largeValuesPass(boolean isLocal) throws IOException {
        RespConnection client = connect(port(isLocal));
        String value = "0123456".repeat(500_000);
        client.expect("SET", "large", value);
        post(client, "GETDEL large");
        assertThat(client.read().text().equals(value)).isTrue();
        client.expect("SET", "large", value.substring(0, 270_000));
        post(client, "GETDEL large; QUIT");
        assertThat(client.read().text().length()).isEqualTo(270_000);
        assertThat(read(client, 1)).isEqualTo("+OK");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLongScriptCanBeKilled(boolean isLocal) throws IOException {
        List<RespConnection> others = List.of(connect(port(isLocal)), connect(port(isLocal)));
        others.forEach(other -> say(other, "PING"));
        RespConnection runner = connect(port(isLocal));
        post(runner, "EVAL \"while true do end\" 0");
        for (RespConnection other : others) {
            await().until(() -> say(other, "PING").startsWith("-BUSY"));
        }
        for (int i = 0; i < 20; i++) { // more than there are free links
            assertThat(say(connect(port(isLocal)), "GET k")).startsWith("-BUSY");
        }
        assertThat(say(connect(port(isLocal)), "SCRIPT KILL")).isEqualTo("+OK");
        assertThat(read(runner, 1)).contains("killed");
        others.forEach(other -> assertThat(say(other, "ECHO again")).isEqualTo("$5 again"));
    }

    @Test
    void clientsThatConnectForEachRequestReuseLinksButNoState() throws IOException {
        RespConnection observer = connect(port(true));
        say(connect(port(true), SessionCluster.ADMIN_PASSWORD), "CONFIG RESETSTAT");
        for (int i = 0; i < 100; i++) {
            RespConnection client = connect(port(false));
            assertThat(say(client, "CLIENT INFO; SELECT 4; CLIENT SETNAME used; QUIT"))
                    .contains(" name= ", " db=0 ");
            assertThat(client.read()).isEqualTo(RespReply.END);
        }
        assertThat(say(observer, "INFO commandstats")).doesNotContainPattern("torc\\|host:calls=\\d\\d");
    }

    @Test
    void aClientThatHasOnlyLoggedInIsListedUntilItLeaves() throws IOException {
        RespConnection observer = connect(port(true));
        RespConnection client = connect(port(false));
        String address = " addr=" + client.localAddress();
        await().until(() -> say(observer, "CLIENT LIST").contains(address));
        client.close();
        await().until(() -> !say(observer, "CLIENT LIST").contains(address));
    }

    @Test
    void scriptsGiveTheApplicationsPasswordNoMorePower() throws IOException {
        RespConnection admin = connect(port(true), SessionCluster.ADMIN_PASSWORD);
        String script = "EVAL \"return redis.call('debug', 'sleep', 0)\" 0";
        assertThat(say(admin, "DEBUG SET-DISABLE-DENY-SCRIPTS 1;" + script)).isEqualTo("+OK +OK");
        assertThat(say(connect(port(false)), script)).contains("requires the admin password");
    }

    @Test
    void configRewriteSucceedsOnlyIfEverySettingIsStored() throws IOException {
        RespConnection admin = connect(port(false), SessionCluster.ADMIN_PASSWORD);
        assertThat(say(admin, "CONFIG SET acllog-max-len 7; CONFIG REWRITE")).isEqualTo("+OK +OK");
        say(connect(cluster.primary().node().port(), SessionCluster.ADMIN_PASSWORD), "CONFIG SET acllog-max-len 8");
        assertThat(say(admin, "CONFIG REWRITE")).startsWith("-ERR").endsWith("acllog-max-len");
        assertThat(say(admin, "CONFIG SET acllog-max-len 8; CONFIG REWRITE")).isEqualTo("+OK +OK");
    }

    @Test
    void aPauseSparesTheClustersOwnConnections() throws IOException {
        RespConnection reader = connect(port(false));
        say(reader, "PING");
        say(connect(port(true), SessionCluster.ADMIN_PASSWORD), "CLIENT PAUSE 100000");
        post(reader, "GET none");
        await().until(() -> cluster.primary().node().server().state().pause().waiting() == 1);
        RespConnection node = connect(cluster.primary().node().port(), SessionCluster.ADMIN_PASSWORD);
        assertThat(say(node, "TORC ASK formats; CLIENT UNPAUSE")).matches("\\+\\d+ \\+OK");
        assertThat(read(reader, 1)).isEqualTo("$-1");
    }

    @Test
    void applicationsAreToldThePortsOfProxies() throws IOException {
        cluster.awaitReplica();
        int distance = port(true) - cluster.primary().network().port();
        int replica = cluster.replica().node().port()
                + cluster.primary().replicaPort()
                - cluster.primary().network().port();
        RespConnection client = connect(port(false));
        assertThat(say(client, "ROLE")).contains(" " + replica + " ");
        assertThat(say(client, "INFO"))
                .contains(
                        ",port=" + replica + ",",
                        "tcp_port:" + (cluster.primary().node().port() + distance));
    }

    @Test
    void aScriptTracksOnlyTheKeysThatItReads() throws IOException {
        RespConnection client = connect(port(true));
        say(client, "HELLO 3; CLIENT TRACKING ON; EVAL_RO \"return redis.call('get', KEYS[2])\" 2 declared used");
        say(connect(port(false)), "SET declared 1; SET used 1");
        assertThat(read(client, 1)).endsWith("used");
    }

    @ParameterizedTest
    @ValueSource(strings = {"near", "far", "node"})
    void aPipelineThatIsClosedUnreadRunsToItsEnd(String route) throws IOException {
        int port = route.equals("node") ? cluster.primary().node().port() : port(route.equals("near"));
        RespConnection observer = connect(port(true));
        say(observer, "DEL f");
        try (RespConnection client = connect(port, SessionCluster.ADMIN_PASSWORD)) {
            client.send("INCR f\r\n".repeat(3_000));
        }
        await().untilAsserted(() -> assertThat(say(observer, "GET f")).isEqualTo("$4 3000"));
    }

    @Test
    void aPasswordThatAclSetuserAddsDoesNotAdminister() throws IOException {
        RespConnection admin = connect(port(true), SessionCluster.ADMIN_PASSWORD);
        admin.expect("ACL", "SETUSER", "default", ">added");
        assertThat(say(connect(port(false), "added"), "PING; ACL LIST")).startsWith("+PONG -NOPERM");
        admin.expect("ACL", "SETUSER", "default", "<added");
    }

    @Test
    void clientsThatNeverLogInAreListedAndTimeOut(@TempDir Path home) throws IOException {
        try (SessionCluster own = new SessionCluster(home);
                RespConnection first = new RespConnection(SessionCluster.HOST, own.port(0), 60_000);
                RespConnection second = new RespConnection(SessionCluster.HOST, own.port(1), 60_000);
                RespConnection late =
                        new RespConnection(SessionCluster.HOST, own.replica().port(), 60_000)) {
            RespConnection admin = connect(own.port(0), SessionCluster.ADMIN_PASSWORD);
            await().untilAsserted(() -> assertThat(say(admin, "CLIENT LIST"))
                    .contains(first.localAddress(), second.localAddress(), late.localAddress()));
            assertThat(say(late, "GET k; AUTH application-password; GET k; ACL LIST"))
                    .matches("-NOAUTH.* \\+OK \\$-1 -NOPERM.*");

            post(admin, "CONFIG SET timeout 1");

            assertThat(List.of(first.read(), second.read())).containsOnly(RespReply.END);
        }
    }

    /** The proxy has 64 MB. The smaller request would fit, but not beside the copy that its session keeps. */
    @ParameterizedTest
    @ValueSource(ints = {34_000_000, 70_000_000})
    void aRequestThatExceedsTheProxysMemoryGetsAnError(int bytes) throws IOException {
        assertOversized(connect(port(false)), bytes, "proxy's buffers");
    }

    @Test
    void aRequestThatExceedsTheNodesMemoryGetsAnError(@TempDir Path home) throws IOException {
        try (SessionCluster own = new SessionCluster(home, "network-memory 16mb")) {
            assertOversized(connect(own.primary().port()), 20_000_000, "network-memory");
            assertOversized(connect(own.replica().port()), 20_000_000, "network-memory");
        }
    }

    private static void assertOversized(RespConnection client, int bytes, String limit) {
        client.send("PING\r\n*2\r\n$6\r\nEXISTS\r\n$" + bytes + "\r\n");
        String piece = "x".repeat(bytes / 100);
        IntStream.range(0, 100).forEach(_ -> client.send(piece));
        client.send("\r\n");
        assertThat(read(client, 2)).startsWith("+PONG -ERR not executed").contains(limit);
        assertThat(client.read()).isEqualTo(RespReply.END);
    }

    @Test
    void theReplicaPortReportsAReplicaAndServesReads() throws IOException {
        say(connect(port(true)), "SET shared v");
        SessionCluster.Machine machine = cluster.replica();
        await().until(() -> say(connect(machine.sentinelPort()), "SENTINEL REPLICAS mymaster")
                .contains(":" + machine.replicaPort()));
        RespConnection client = connect(machine.replicaPort());
        assertThat(say(client, "ROLE; GET shared")).startsWith("*5 $5 slave").endsWith("connected :0 $1 v");
        assertThat(say(client, "INFO")).contains(" role:slave ", "master_link_status:up");
        assertThat(say(connect(machine.port()), "INFO")).contains(" role:master ");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTransactionRunsInTheDatabaseThatWasSelectedAfterWatch(boolean isLocal) throws IOException {
        RespConnection client = connect(port(isLocal));
        say(client, "FLUSHALL; SET k zero; WATCH x; SELECT 1; MULTI; SET k one; EXEC");
        assertThat(say(client, "GET k; SELECT 0; GET k")).isEqualTo("$3 one +OK $4 zero");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void infoAndTheProxysMetricsCountRequests(boolean isLocal) throws IOException {
        SessionCluster.Machine machine = isLocal ? cluster.primary() : cluster.replica();
        assertThat(say(connect(machine.port()), "SET hit v; GET hit; INFO stats"))
                .containsPattern("keyspace_hits:[1-9]");
        URI page = URI.create("http://" + SessionCluster.HOST + ":" + machine.adminPort() + "/metrics");
        assertThat(page.toURL().openStream())
                .asString(StandardCharsets.UTF_8)
                .containsPattern("\ntorc_proxy_requests_total [1-9]");
    }

    @Nightly
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theAdminPasswordSavesAndDownloadsASnapshot(boolean isLocal, @TempDir Path home) throws Exception {
        Programs.require("redis-cli", "redis-tools");
        RespConnection admin = connect(port(isLocal), SessionCluster.ADMIN_PASSWORD);
        say(admin, "SET in-the-snapshot v");
        await().until(() -> say(admin, "BGSAVE").equals("+Background saving started"));
        await().until(() -> say(admin, "INFO persistence").contains("rdb_bgsave_in_progress:0"));
        Path file = home.resolve("dump.rdb");
        ProcessBuilder cli = new ProcessBuilder("redis-cli", "-p", "" + port(isLocal), "--rdb", file.toString());
        cli.environment().put("REDISCLI_AUTH", SessionCluster.ADMIN_PASSWORD);
        Process download = cli.start();
        try {
            assertThat(download.onExit().get(1, TimeUnit.MINUTES).exitValue()).isZero();
        } finally {
            download.destroyForcibly();
        }
        assertThat(file)
                .content(StandardCharsets.ISO_8859_1)
                .startsWith("REDIS")
                .contains("in-the-snapshot");
    }
}
