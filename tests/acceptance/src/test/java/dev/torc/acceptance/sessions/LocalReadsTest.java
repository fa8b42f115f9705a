package dev.torc.acceptance.sessions;

import static dev.torc.acceptance.sessions.SessionCluster.await;
import static dev.torc.acceptance.sessions.SessionsTest.post;
import static dev.torc.acceptance.sessions.SessionsTest.read;
import static dev.torc.acceptance.sessions.SessionsTest.say;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.call.ServerState;
import dev.torc.coordination.ClusterSecret;
import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.server.session.HeldReplies;
import dev.torc.tier.FileDrive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads at a replica with {@code local-reads}, by READONLY clients and by plain clients of its machine's port. */
@Large
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LocalReadsTest {
    private static SessionCluster cluster;

    private final List<RespConnection> connections = new ArrayList<>();
    private RespConnection primary;
    private RespConnection replica;
    private RespConnection port;

    @BeforeAll
    static void start(@TempDir Path home) throws IOException {
        // By default, writes would wait for a cut-off replica anyway, and hide a missing wait for its lease.
        cluster = new SessionCluster(
                home, "local-reads yes", "notify-keyspace-events K$", "replicas-confirm invalidations");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void connectAndAwaitLease() throws IOException {
        primary = connect(cluster.primary().node().port());
        replica = connect(cluster.replica().node().port());
        replica.expect("READONLY");
        port = connect(cluster.replica().port());
        await().until(() -> count("read_lease_held") == 1);
    }

    @AfterEach
    void disconnect() {
        connections.forEach(RespConnection::close);
    }

    private RespConnection connect(int to) throws IOException {
        RespConnection connection = new RespConnection(SessionCluster.HOST, to, 20_000);
        connections.add(connection);
        connection.expect("AUTH", SessionCluster.ADMIN_PASSWORD);
        return connection;
    }

    private long count(String field) {
        return info(replica, "replication", field + ":");
    }

    private static long info(RespConnection at, String section, String prefix) {
        return Long.parseLong(say(at, "INFO " + section).replaceFirst(".* " + prefix + "(\\d+).*", "$1"));
    }

    private void awaitLocalRead(String key, String value) {
        long before = count("local_reads_served");
        await().until(() -> {
            assertThat(port.call("GET", key).text()).isEqualTo(value);
            return count("local_reads_served") > before;
        });
    }

    private void assertFreshOrRedirected(String key, String value) {
        assertThat(replica.call("GET", key).text()).matches(value + "|(ASK|MOVED) .*");
    }

    @Test
    void readsReflectEachAcknowledgedWriteAcrossAFailover() throws IOException {
        for (int i = 0; i < 200; i++) {
            if (i == 100) {
                cluster.failOver();
                connectAndAwaitLease();
            }
            primary.expect("SET", "k", "v" + i);
            assertFreshOrRedirected("k", "v" + i);
            assertThat(port.call("GET", "k").text()).isEqualTo("v" + i);
        }
        awaitLocalRead("k", "v199");
    }

    /** Each observer would hear of the write while the cut-off replica still has its lease and the old value. */
    @ParameterizedTest
    @MethodSource("observations")
    void noClientObservesAWriteThatALeaseHolderLacks(String observing) throws IOException {
        say(primary, "SET job old; DEL queue");
        RespConnection observer = connect(cluster.primary().node().port());
        if (observing.startsWith("BLPOP")) {
            post(observer, observing);
            SessionsTest.awaitBlocked(primary, 1);
        } else {
            say(observer, observing);
        }
        assertReplicaIsNotStaleAfter(() -> {
            if (observing.startsWith("GET")) {
                await().until(() -> say(observer, observing).endsWith("new"));
            } else {
                assertThat(read(observer, 1)).startsWith("*");
            }
        });
    }

    static List<String> observations() {
        List<String> all = List.of("BLPOP queue 0", "SUBSCRIBE news", "GET job", "SUBSCRIBE __keyspace@0__:job");
        return Effort.of(all.subList(0, 3), all);
    }

    @ParameterizedTest
    @MethodSource("invalidations")
    void anInvalidationWaitsForALeaseHolderThatIsCutOff(String invalidation) throws IOException {
        say(primary, "SET gone 1; TAG gone t");
        awaitLocalRead("gone", "1");
        cluster.primary().network().pause();
        try {
            assertThat(say(primary, invalidation)).doesNotStartWith("-");
            assertThat(say(replica, "GET gone")).startsWith("-ASK ");
        } finally {
            cluster.primary().network().resume();
        }
        cluster.failOver();
    }

    static List<String> invalidations() {
        return Effort.of(
                List.of("INVALIDATE TAG t"),
                List.of("INVALIDATE TAG t", "INVALIDATE MATCH go*", "FLUSHALL", "PEXPIRE gone 1"));
    }

    /** Cuts the replica off, writes, and reads there as soon as a client has observed the write. */
    private void assertReplicaIsNotStaleAfter(Runnable observation) throws IOException {
        cluster.primary().network().pause();
        try {
            post(primary, "SET job new; LPUSH queue 1; PUBLISH news 1");
            observation.run();
            assertFreshOrRedirected("job", "new");
            assertThat(read(primary, 3)).startsWith("+OK :1");
        } finally {
            cluster.primary().network().resume();
        }
        cluster.failOver(); // a new primary does not bar the replica for flapping
    }

    @Test
    void aTrackingMessageWaitsForTheLeaseHolders() throws IOException {
        RespConnection tracker = connect(cluster.primary().node().port());
        say(tracker, "SET job old; DEL queue; HELLO 3; CLIENT TRACKING ON; GET job");

        assertReplicaIsNotStaleAfter(() -> assertThat(read(tracker, 1)).contains("invalidate"));
    }

    @Test
    void aFailedWatchWaitsForTheLeaseHolders() throws IOException {
        RespConnection watcher = connect(cluster.primary().node().port());
        say(watcher, "SET job old; DEL queue; WATCH job");

        assertReplicaIsNotStaleAfter(() -> {
            await().until(() -> HeldReplies.areAny(stateOf(cluster.primary())) || count("read_lease_held") == 0);
            assertThat(say(watcher, "MULTI; EXEC")).isEqualTo("+OK *-1");
        });
    }

    private static ServerState stateOf(SessionCluster.Machine machine) {
        return machine.node().server().state();
    }

    /** Without the replica's acknowledgement, the write commits only when the lease has expired. */
    @Test
    void aReplicaHoldsItsTrackingMessagesUntilTheCommit() throws IOException {
        RespConnection tracker = connect(cluster.replica().node().port());
        say(tracker, "HELLO 3; CLIENT TRACKING ON BCAST PREFIX fenced");
        CompletableFuture<Boolean> repaired = new CompletableFuture<>();
        cluster.primary().network().changeRequests(request -> repaired.join() ? request : "");
        try {
            post(primary, "SET fenced 1");
            assertThat(read(tracker, 1)).contains("fenced");
            assertThat(count("read_lease_held")).isZero();
        } finally {
            repaired.complete(true);
        }
        cluster.failOver();
    }

    @Test
    void keyspaceReadsAtACutOffReplicaAreNotStale() throws IOException {
        say(primary, "FLUSHALL; SET first 1");
        assertThat(say(replica, "DBSIZE; RANDOMKEY; KEYS *")).isEqualTo(":1 $5 first *1 $5 first");
        List<RespConnection> readers = new ArrayList<>();
        cluster.primary().network().pause();
        try {
            primary.expect("DEL", "first");
            for (String command : List.of("DBSIZE", "RANDOMKEY", "KEYS *", "SCAN 0 COUNT 100000")) {
                readers.add(connect(cluster.replica().node().port()));
                post(readers.getLast(), command);
            }
            readers.forEach(reader -> assertThat(read(reader, 1)).startsWith("-TRYAGAIN"));
        } finally {
            cluster.primary().network().resume();
        }
        assertThat(say(replica, "DBSIZE")).isEqualTo(":0");
        cluster.failOver();
    }

    @Test
    void aReplicaListsNoUncommittedKey() throws IOException {
        CompletableFuture<Boolean> repaired = new CompletableFuture<>();
        cluster.primary().network().changeRequests(request -> repaired.join() ? request : "");
        try {
            post(primary, "SET listed 1");
            await().until(() -> !say(replica, "KEYS listed").equals("*0"));
            assertThat(count("read_lease_held")).isZero();
        } finally {
            repaired.complete(true);
        }
        cluster.failOver();
    }

    /** In a full cache, any command may evict. The replica is cut off, so these evictions cannot commit yet. */
    @Test
    void aSessionLinkOpensAlthoughItsGreetingEvicts() throws IOException {
        RespConnection link = connect(cluster.primary().node().port());
        String limit =
                primary.call("CONFIG", "GET", "maxmemory").items().getLast().text();
        say(primary, "SETEX evicted 600 1; CONFIG SET maxmemory-policy volatile-random");
        cluster.primary().network().pause();
        try {
            String login = "AUTH " + ClusterSecret.USER + " " + SessionCluster.SECRET;
            assertThat(say(link, "CONFIG SET maxmemory 1; " + login + "; TORC HOST 1"))
                    .isEqualTo("+OK +OK +OK");
        } finally {
            cluster.primary().network().resume();
            primary.expect("CONFIG", "SET", "maxmemory", limit, "maxmemory-policy", "noeviction");
        }
        assertThat(say(primary, "EXISTS evicted")).isEqualTo(":0");
        cluster.failOver();
    }

    @Test
    void aSearchAtAReplicaRunsAtThePrimary() {
        say(primary, "FT.CREATE index PREFIX 1 doc: SCHEMA n NUMERIC; HSET doc:1 n 1");

        assertThat(say(replica, "FT.SEARCH index * NOCONTENT")).endsWith("doc:1");
        assertThat(say(primary, "INFO commandstats")).contains("cmdstat_torc|search");
        primary.expect("FT.DROPINDEX", "index");
    }

    /** As in Lettuce, requests keep coming while earlier ones await their commit. Each must run exactly once. */
    @Test
    void aSharedConnectionStaysInStepAcrossFailovers() throws Exception {
        say(port, "DEL shared; SELECT 1; DEL shared");
        FutureTask<Boolean> failovers = new FutureTask<>(() -> {
            cluster.failOver();
            cluster.failOver();
            return true;
        });
        Thread.ofPlatform().start(failovers);
        ArrayDeque<String> expected = new ArrayDeque<>();
        int[] counts = new int[2];
        for (int i = 0; i < 1_000 || !failovers.isDone(); i++) {
            int db = i / 100 % 2;
            post(port, "SELECT " + db + "; INCR shared");
            expected.add("+OK :" + ++counts[db]);
            if (expected.size() > 20) {
                assertThat(read(port, 2)).isEqualTo(expected.remove());
            }
        }

        failovers.get();
        expected.forEach(replies -> assertThat(read(port, 2)).isEqualTo(replies));
    }

    @Test
    void aValueThatAReplicasSsdHasLostIsReadAtThePrimary(@TempDir Path home) throws IOException {
        String value = "x".repeat(20_000);
        try (SessionCluster own = new SessionCluster(
                home,
                "local-reads yes",
                "ssd-dir " + SessionCluster.NODE_DIRECTORY,
                "ssd-size 64mb",
                "compression no",
                "maxmemory 8mb",
                "maxmemory-policy allkeys-lru")) {
            RespConnection client = connect(own.replica().port());
            RespConnection node = connect(own.replica().node().port());
            RespConnection owner = connect(own.primary().node().port());
            client.callAll(IntStream.range(0, 1_500)
                    .mapToObj(i -> List.of("SET", "k" + i, value))
                    .toList());
            node.expect("READONLY");
            await().until(() -> info(node, "replication", "read_lease_held:") == 1);
            Files.write(home.resolve("node-" + node.port()).resolve(FileDrive.NAME), new byte[0]);

            for (int i = 0; i < 1_500; i += 7) {
                String replies =
                        say(node, (i % 2 == 0 ? "GET k" : "MGET k") + i) + say(client, "EXISTS k" + i + "; GET k" + i);
                if (say(owner, "EXISTS k" + i).equals(":1")) { // a fast writer makes the primary evict some
                    assertThat(replies).doesNotContain("$-1").endsWith(":1 $20000 " + value);
                }
            }
            assertThat(info(node, "ssd", "ssd_errors:") + info(node, "ssd", "ssd_damaged_values:"))
                    .isPositive();
        }
    }

    @Test
    void aReplicaWithoutALinkRedirectsInsteadOfFailing() throws IOException {
        replica.expect("CONFIG", "SET", "replica-serve-stale-data", "no");
        cluster.primary().network().pause();
        try {
            replica.expect("CLIENT", "KILL", "TYPE", "master");
            await().until(() -> say(replica, "INFO replication").contains("master_link_status:down")
                    && count("read_lease_held") == 0);

            assertThat(say(replica, "GET k")).startsWith("-ASK ");
        } finally {
            cluster.primary().network().resume();
            replica.expect("CONFIG", "SET", "replica-serve-stale-data", "yes");
        }
        cluster.failOver();
    }

    @Test
    void thePortsInfoCountsLocalReads() {
        primary.expect("SET", "counted", "1");
        awaitLocalRead("counted", "1");
        primary.expect("CONFIG", "RESETSTAT");
        port.callAll(Collections.nCopies(300, List.of("STRLEN", "counted")));
        port.callAll(Collections.nCopies(200, List.of("STRLEN", "absent")));

        await().until(() -> say(port, "INFO commandstats").contains("cmdstat_strlen:calls=500,"));
        assertThat(info(port, "stats", "keyspace_hits:")).isGreaterThanOrEqualTo(300);
        assertThat(info(port, "stats", "keyspace_misses:")).isGreaterThanOrEqualTo(200);
        assertThat(say(primary, "INFO commandstats")).doesNotContain("cmdstat_strlen:calls=500,");
    }

    @Test
    void thePortsMonitorShowsEveryRead() throws IOException {
        primary.expect("SET", "shown", "1");
        awaitLocalRead("shown", "1");
        RespConnection monitor = connect(cluster.replica().port());
        monitor.expect("MONITOR");

        assertThat(say(replica, "INFO replication")).contains("a client runs MONITOR");
        say(port, "GET shown; ECHO end");
        assertThat(read(monitor, 1)).endsWith("\"GET\" \"shown\"");
        monitor.close();
        awaitLocalRead("shown", "1");
    }

    @Test
    void aProxyLearnsOfTheSettingFromItsConnections() throws IOException {
        for (String next : List.of("no", "yes")) {
            RespConnection link = connect(cluster.replica().node().port());
            assertThat(say(link, "READONLY; CLIENT CAPA proxy-reads-first"))
                    .isEqualTo(next.equals("no") ? "+OK +OK local-reads" : "+OK +OK");
            primary.expect("TORC", "CONFIG", "SET", "local-reads", next);
            assertThat(link.read().kind()).isEqualTo(RespReply.CLOSED);
        }
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void withSeveralShardsAMachineStillReadsItsOwnCopy() throws IOException {
        cluster.addShard(1);
        String key = IntStream.range(0, 100)
                .mapToObj(i -> "own" + i)
                .filter(each -> !primary.call("SET", each, "0").isError())
                .findFirst()
                .orElseThrow();
        awaitLocalRead(key, "0");
        for (int i = 1; i < 10; i++) {
            assertThat(say(port, "GET k; INCR k; GET k".replace("k", key))).isEqualTo("$1 %d :%d $1 %d", i - 1, i, i);
        }
        awaitLocalRead(key, "9");
        port.callAll(Collections.nCopies(50, List.of("BITCOUNT", key)));
        await().until(() -> say(port, "INFO commandstats").contains("cmdstat_bitcount:calls=50,"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HSCAN h 0",
                "XREAD STREAMS s 0",
                "EVAL_RO return 1 k",
                "OBJECT ENCODING k",
                "HKEYS h",
                "HVALS h",
                "TOUCH k"
            })
    void aReplicaFetchesWhatOnlyThePrimaryCanAnswer(String command) {
        say(primary, "DEL h k; HSET h f v; SET k 1");

        assertThat(say(replica, command)).isEqualTo(say(primary, command)).doesNotContain("-ASK");
    }

    @Test
    void aReplicaFetchesTransactionsAndScriptsWithTheClientsState() {
        say(primary, "SELECT 2; DEL t; HSET t f v; ACL SETUSER narrow on nopass ~t +@all");
        say(replica, "HELLO 3 AUTH narrow any; SELECT 2");

        assertThat(say(replica, "MULTI; HGETALL t; PING; EXEC; HLEN t"))
                .isEqualTo("+OK +QUEUED +QUEUED *2 %1 $1 f $1 v +PONG :1");
        String sha1 = replica.call("SCRIPT", "LOAD", "return redis.call('hget', ARGV[1], 'f')")
                .text();
        assertThat(say(replica, "EVALSHA " + sha1 + " 1 t t")).isEqualTo("$1 v");
        assertThat(say(replica, "EVALSHA " + sha1 + " 1 t other")).contains("key");
        assertThat(replica.call("EVAL", "return redis.call('del', KEYS[1])", "1", "t")
                        .text())
                .startsWith("MOVED ");
        assertThat(say(replica, "MULTI; HLEN t; SELECT 0; EXEC; HLEN t"))
                .contains("-MOVED ")
                .endsWith(":1");
    }

    @Test
    void aReplicaFetchesAScriptThatNamesNoKey() {
        say(primary, "SET unnamed v");

        assertThat(replica.call("EVAL_RO", "return redis.call('get', 'unnamed')", "0")
                        .text())
                .isEqualTo("v");
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis.pcall('del', KEYS[1]) return 1", "#!lua\nreturn 1"})
    void aScriptThatWouldWriteIsRedirectedEvenIfItCatchesErrors(String script) {
        say(primary, "SET kept v");

        assertThat(replica.call("EVAL", script, "1", "kept").text()).startsWith("MOVED ");
        assertThat(say(replica, "GET kept")).isEqualTo("$1 v");
    }

    @Test
    void aScriptThatDeclaresWritesIsRedirectedInsideMulti() {
        say(replica, "MULTI");

        assertThat(replica.call("EVAL", "#!lua\nreturn 1", "1", "kept").text()).startsWith("MOVED ");
        assertThat(say(replica, "EXEC")).startsWith("-EXECABORT");
    }

    @Test
    void aTransactionWhoseScriptWritesIsRedirectedAsAWhole() {
        say(primary, "SET kept v");
        say(replica, "MULTI; GET kept");
        replica.expect("EVAL", "return redis.call('del', KEYS[1])", "1", "kept");

        assertThat(say(replica, "EXEC; GET kept")).startsWith("-MOVED ").endsWith("$1 v");
    }

    @ParameterizedTest
    @CsvSource({"TIMEOUT, *-1", "ERROR, -UNBLOCKED"})
    void aFetchedBlockingReadIsCountedAndCanBeUnblocked(String reason, String reply) throws IOException {
        try (RespConnection operator = connect(cluster.replica().node().port())) {
            String id = replica.call("CLIENT", "ID").text();
            post(replica, "XREAD BLOCK 0 STREAMS empty $");
            await().until(() -> info(operator, "clients", "blocked_clients:") == 1);

            assertThat(say(operator, "CLIENT UNBLOCK " + id + " " + reason)).isEqualTo(":1");
            assertThat(read(replica, 1).strip()).startsWith(reply);
            await().until(() -> info(primary, "clients", "blocked_clients:") == 0);
            assertThat(say(replica, "PING")).isEqualTo("+PONG");
        }
    }

    @Test
    void aReplicaAcceptsWatchButLeavesItsTransactionToThePrimary() {
        assertThat(say(replica, "WATCH w; MULTI; GET w; EXEC")).startsWith("+OK +OK +QUEUED -MOVED ");
    }

    @Test
    void aTrackingClientDoesNotKeepAFetchedValue() {
        say(primary, "DEL h; HSET h f v");
        say(replica, "HELLO 3; CLIENT TRACKING ON");

        assertThat(say(replica, "HKEYS h") + read(replica, 1))
                .startsWith("*1 $1 f")
                .contains("invalidate");
    }

    @Test
    void redirectsForDifferentSlotsOfAShardAreIdentical() throws IOException {
        cluster.primary().network().pause();
        try {
            assertThat(say(replica, "HVALS a")).startsWith("-ASK ").isEqualTo(say(replica, "HVALS b"));
        } finally {
            cluster.primary().network().resume();
        }
        cluster.failOver();
    }

    @Test
    void thePrimaryCountsReadsThatWaitForACommit() {
        long before = info(primary, "replication", "local_reads_waited:");

        await().until(() -> {
            say(primary, "SET waited 1; GET waited");
            return info(primary, "replication", "local_reads_waited:") > before;
        });
    }

    @Test
    void aToolCanOptOutOfLoadingThePrimary() {
        long before = count("local_reads_unsupported");
        assertThat(say(replica, "CLIENT CAPA stale-reads; HKEYS none; MULTI; HLEN none; EXEC"))
                .isEqualTo("+OK *0 +OK +QUEUED *1 :0");
        assertThat(count("local_reads_unsupported")).isEqualTo(before);
        say(replica, "RESET; AUTH " + SessionCluster.ADMIN_PASSWORD + "; READONLY; HKEYS none");
        assertThat(count("local_reads_unsupported")).isEqualTo(before + 1);
    }

    @Test
    void aMissAtThePortIsNotified() throws IOException {
        RespConnection subscriber = connect(cluster.primary().port());
        say(subscriber, "SUBSCRIBE __keyevent@0__:keymiss");
        say(port, "CONFIG SET notify-keyspace-events Em; SET present 1");
        awaitLocalRead("present", "1");
        say(port, "GET missed");

        assertThat(read(subscriber, 1)).endsWith("missed");
        say(port, "CONFIG SET notify-keyspace-events K$");
    }

    @Test
    void withRequiredReplicasASubscriberHearsOfNoWriteThatMayBeUndone(@TempDir Path home) throws IOException {
        try (SessionCluster own =
                new SessionCluster(home, "local-reads yes", "min-replicas-to-ack 1", "replica-ack-timeout 500")) {
            RespConnection writer = connect(own.primary().node().port());
            RespConnection subscriber = connect(own.primary().node().port());
            await().until(() -> info(writer, "replication", "read_lease_holders:") == 1);
            say(subscriber, "SUBSCRIBE news");
            own.stopManager();
            own.primary().network().pause();
            post(writer, "MULTI; LPUSH queue job; PUBLISH news queued; EXEC");

            assertThat(subscriber.read()).isEqualTo(RespReply.END);
        }
    }

    /** Without the manager, the primary cannot drop its silent replica, so it acknowledges no write. */
    @Nightly
    @Test
    void aHeldReadSucceedsWhileWritesCannot(@TempDir Path home) throws IOException {
        try (SessionCluster own = new SessionCluster(home, "local-reads yes")) {
            RespConnection writer = connect(own.primary().node().port());
            RespConnection reader = connect(own.primary().node().port());
            await().until(() -> info(reader, "replication", "read_lease_holders:") == 1);
            own.stopManager();
            own.primary().network().pause();
            post(writer, "SET held 1");

            assertThat(await().until(() -> say(reader, "GET held"), reply -> !reply.equals("$-1")))
                    .isEqualTo("$1 1");
        }
    }

    @Test
    void aShieldedMissGoesToThePrimaryAndAHitStaysLocal() {
        primary.expect("SET", "row:hit", "1");
        primary.expect("SHIELD", "ADD", "row:*");
        awaitLocalRead("row:hit", "1");

        await().until(() -> {
            assertThat(port.call("GET", "row:" + System.nanoTime()).kind()).isEqualTo(RespReply.NULL_BULK);
            return count("local_reads_shielded") > 0;
        });
        assertThat(say(primary, "INFO shield")).containsPattern("shield_loads:[1-9]");
        primary.expect("SHIELD", "REMOVE", "row:*");
    }

    @Test
    void aTrackingClientOfThePortHearsOfTheKeysThatItRead() {
        say(port, "SET tracked 1; HELLO 3; CLIENT TRACKING ON");
        port.expect("GET", "tracked");
        primary.expect("SET", "tracked", "2");

        assertThat(read(port, 1)).contains("invalidate").endsWith("tracked");
    }

    @Test
    void aClientThatReadsOnlyLocallyIsNotIdleAndCanBeKilled() {
        say(port, "CONFIG SET timeout 3600; SET i 1");
        String id = port.expect("CLIENT", "ID").text();
        await().until(() -> !say(primary, "CLIENT LIST ID " + id).contains(" idle=0 "));
        await().until(() -> {
            awaitLocalRead("i", "1");
            return say(primary, "CLIENT LIST ID " + id).contains(" idle=0 ");
        });

        assertThat(say(primary, "CLIENT KILL ID " + id)).isEqualTo(":1");
        assertThat(port.read().kind()).isEqualTo(RespReply.CLOSED);
    }

    @Test
    void aLongPipelineReturnsToTheReplicaAfterAWrite() {
        List<List<String>> pipeline = new ArrayList<>(List.of(List.of("INCR", "first")));
        pipeline.addAll(Collections.nCopies(200, List.of("GET", "long")));
        port.expect("SET", "long", "1");

        await().until(() -> {
            long before = count("local_reads_served");
            assertThat(port.callAll(pipeline).stream().skip(1).map(RespReply::text))
                    .containsOnly("1");
            return count("local_reads_served") - before > 150;
        });
    }

    @Test
    void aPipelineKeepsItsOrder() {
        List<String> get = List.of("GET", "p");
        port.expect("SET", "p", "1");
        awaitLocalRead("p", "1");

        assertThat(port.callAll(List.of(get, List.of("INCR", "p"), get, List.of("MULTI"), get, List.of("DISCARD"))))
                .extracting(reply -> reply.text())
                .containsExactly("1", "2", "2", "OK", "QUEUED", "OK");
    }

    @Test
    void invalidationsExpiryAndLargeValuesAreExact() {
        for (String ending : List.of("INVALIDATE TAG t", "INVALIDATE MATCH e*", "FLUSHALL", "PEXPIRE e 1")) {
            say(primary, "SET e 1; TAG e t");
            awaitLocalRead("e", "1");
            say(primary, ending);
            await().until(() -> say(primary, "EXISTS e").equals(":0"));
            assertThat(port.call("EXISTS", "e").text()).as(ending).isEqualTo("0");
        }
        primary.expect("SETRANGE", "large", "999999", "x");
        assertThat(port.call("GET", "large").text()).hasSize(1_000_000);
        primary.expect("SET", "e", "2");
        awaitLocalRead("e", "2");
    }

    @Test
    void aLocalReadHasItsClientsDatabaseAndPermissions() {
        say(primary, "ACL SETUSER reader on >secret ~* +@all; SET a zero; SELECT 1; SET a one");
        port.expect("AUTH", "reader", "secret");
        port.expect("SELECT", "1");
        awaitLocalRead("a", "one");

        primary.expect("ACL", "SETUSER", "reader", "resetkeys");

        assertThat(port.call("GET", "a").text()).startsWith("NOPERM");

        primary.expect("ACL", "SETUSER", "reader", "allkeys");
        awaitLocalRead("a", "one");
        primary.expect("ACL", "DELUSER", "reader");
        assertThat(port.call("GET", "a").text()).isNotEqualTo("one");
    }
}
