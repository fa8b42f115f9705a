package dev.torc.commands.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeConnection;
import dev.torc.commands.FakeProcess;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.ClusterView.Node;
import dev.torc.commands.call.environment.ClusterView.Shard;
import dev.torc.commands.feature.blocking.WatchGate;
import dev.torc.commands.feature.cluster.FixedCluster;
import dev.torc.commands.feature.crossshard.Reservations;
import dev.torc.commands.feature.crossshard.TransactionRecovery;
import dev.torc.commands.feature.formats.FormatLimit;
import dev.torc.commands.feature.formats.OlderServers;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import dev.torc.store.hashing.WholeDatabases;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One shard's side of a cross-shard transaction. It has the slots 0 to 8191, with the keys b (3300) and c (7365). */
class CrossShardCommandsTest {
    private static final String OK = "+OK\r\n";
    private static final String COMMIT = "TORC FINISH t.1 3300 COMMIT";

    private final CommandFixture commands = new CommandFixture();
    private final FixedCluster cluster = join(commands);
    private final Client proxy = commands.newClient();
    private final Client other = commands.newClient();

    private static ClusterView view(long shardEpoch) {
        short[] owners = new short[Slots.COUNT];
        Arrays.fill(owners, Slots.COUNT / 2, Slots.COUNT, (short) 1);
        Node myself = new Node("1", "10.0.0.1", "", 1, 0, "", false);
        Node second = new Node("2", "10.0.0.2", "", 1, 0, "", false);
        List<Shard> shards = List.of(
                new Shard("a", shardEpoch, myself, List.of(), true), new Shard("b", 1, second, List.of(), true));
        return new ClusterView(shardEpoch, myself, shards, List.of(), owners);
    }

    private static FixedCluster join(CommandFixture node) {
        FixedCluster cluster = new FixedCluster(view(1));
        node.server().cluster(cluster);
        node.server().process(new FakeProcess());
        return cluster;
    }

    @AfterEach
    void close() {
        commands.close();
    }

    /** Runs commands that are separated by semicolons, and returns the last reply. */
    private String say(Client client, String script) {
        String reply = "";
        for (String command : script.split("; ", -1)) {
            client.resumed();
            reply = commands.run(client, command.split(" ", -1));
        }
        return reply;
    }

    private void prepare(String queued) {
        assertThat(say(proxy, "MULTI; " + queued + "; TORC PREPARE t.1 3300 0 9000"))
                .isEqualTo(OK);
    }

    private String decide() {
        return say(proxy, "MULTI; INCR b; TORC DECIDE t.1 3300 0 9000");
    }

    private static boolean wasWoken(Client client) {
        return ((FakeConnection) client.connection()).takeResumed();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET b",
                "SET b 9",
                "MGET b {b}x",
                "WATCH b",
                "FLUSHALL",
                "MULTI; GET c; EXEC",
                "EVAL return(redis.call('GET','b')) 0",
                "INVALIDATE TAG x"
            })
    void commandsOnReservedKeysWaitForTheCommit(String script) {
        other.forOneShard(true);
        prepare("SET b 1; SET c 2");

        assertThat(say(other, script)).isEmpty();
        assertThat(other.postponed()).isTrue();
        assertThat(say(proxy, COMMIT)).isEqualTo("*2\r\n+OK\r\n+OK\r\n");

        assertThat(wasWoken(other)).isTrue();
        assertThat(say(other, script.substring(script.lastIndexOf(';') + 1).strip()))
                .matches("(?s)[$*+].*");
    }

    @Test
    void aStuckPartRefusesCommandsImmediatelyAndOnlyOnItsOwnSlots() {
        prepare("SET b 1");
        commands.advance(2_001);

        assertThat(say(other, "GET b")).startsWith("-TRYAGAIN");
        assertThat(say(other, "MULTI; GET b; EXEC")).startsWith("-TRYAGAIN");
        assertThat(say(other, "SET c 1")).isEqualTo(OK);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SET b 2", "MULTI; PING; SET b 2; EXEC", "EVAL return(redis.call('INCR','d')) 1 d"})
    void aProxysLaterWritesInTheGroupDoNotOvertakeARefusedOne(String write) {
        commands.keyspace().homes(Homes.of(WholeDatabases.NONE, "0,3300,kb,kd"));
        other.acceptDeferredReplies();
        prepare("SET b 1");
        commands.advance(2_001);
        assertThat(say(other, "GET b")).startsWith("-TRYAGAIN");
        assertThat(say(other, "SET d 1")).isEqualTo(OK);

        assertThat(say(other, write)).startsWith("-TRYAGAIN");
        assertThat(say(other, "SET d 2")).startsWith("-TRYAGAIN");
        assertThat(say(other, "MULTI; SET d 2; EXEC")).startsWith("-TRYAGAIN");
        assertThat(say(other, "GET d")).isEqualTo("$1\r\n1\r\n");
        assertThat(say(other, "SET c 2")).isEqualTo(OK);
        assertThat(say(commands.newClient(), "SET d 3")).isEqualTo(OK);

        commands.advance(8_000);
        assertThat(say(other, "SET d 4")).isEqualTo(OK);
    }

    @Test
    void anotherTransactionGivesUpOnASlowPartWhileCommandsStillWait() {
        prepare("SET b 1");
        commands.advance(501);

        assertThat(say(commands.newClient(), "MULTI; SET b 2; TORC PREPARE t.2 3300 0 9000"))
                .startsWith("-TRYAGAIN");
        assertThat(say(other, "SET b 3")).isEmpty();
        assertThat(other.postponed()).isTrue();
    }

    @Test
    void anAbortedPartChangesNothing() {
        prepare("SET b 1");

        assertThat(say(other, "TORC FINISH t.1 3300 ABORT")).isEqualTo(OK);
        assertThat(say(proxy, COMMIT)).isEqualTo(OK);
        assertThat(say(other, "EXISTS b")).isEqualTo(":0\r\n");
    }

    @Test
    void aWatchedKeyNeitherChangesNorExpiresBeforeTheCommit() {
        say(other, "SET c 5 PX 100");
        say(proxy, "WATCH c");
        prepare("INCR c");
        commands.advance(200);
        say(other, "SCAN 0 COUNT 100000");
        for (int i = 0; i < commands.keyspace().partitions(); i++) {
            commands.keyspace().expireSome(i, commands.nowMs(), 1_000);
        }

        assertThat(say(proxy, COMMIT)).isEqualTo("*1\r\n:6\r\n");
    }

    @Test
    void aChangedWatchedKeyPreventsThePreparation() {
        say(proxy, "WATCH c");
        say(other, "SET c 1");

        assertThat(say(proxy, "MULTI; SET b 1; TORC PREPARE t.1 3300 0 9000")).isEqualTo("*-1\r\n");
        assertThat(say(other, "TORC STATE t.1 3300")).isEqualTo("+NONE\r\n");
    }

    @ParameterizedTest
    @CsvSource({
        "MULTI; SET b 1; TORC PREPARE t.1 3300 0 9000; TORC FINISH t.1 3300 ABORT, true",
        "MULTI; SET b 1; TORC DECIDE t.1 3300 0 9000, true",
        "MULTI; SET a 1; TORC DECIDE t.1 3300 0, true",
        "MULTI; SET b 1; TORC DECIDE t.1 9000 0, true",
        "MULTI; TORC DECIDE t.1 3300 0, false",
        "MULTI; TORC PREPARE t.1 3300 0 9000; TORC FINISH t.1 3300 COMMIT, false"
    })
    void keysStayWatchedUntilAStepCommits(String steps, boolean areWatched) {
        say(proxy, "WATCH c; " + steps);
        say(other, "SET c 1");

        assertThat(say(proxy, "MULTI; SET b 2; EXEC")).isEqualTo(areWatched ? "*-1\r\n" : "*1\r\n+OK\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"KEYS *", "DBSIZE", "FLUSHDB", "FLUSHALL"})
    void aProxysTransactionOnAllKeysIsRefusedOnceTheShardIsNotTheOnlyOne(String command) {
        say(other, "SET b 1");
        proxy.sharedByProxy();

        assertThat(say(proxy, "MULTI; " + command + "; EXEC")).startsWith("-TRYAGAIN");
        assertThat(say(other, "EXISTS b")).isEqualTo(":1\r\n");
        assertThat(say(other, "MULTI; " + command + "; EXEC")).startsWith("*1\r\n");
    }

    @Test
    void aMigrationWaitsForOpenWatchesAndPostponesNewOnes() {
        WatchGate gate = WatchGate.of(commands.server());
        say(proxy, "WATCH b");

        assertThat(gate.close(SlotSet.NONE)).isFalse();
        assertThat(say(other, "WATCH c")).isEmpty();
        assertThat(say(proxy, "WATCH {b}x; MULTI; SET b 1; EXEC")).isEqualTo("*1\r\n+OK\r\n");
        assertThat(gate.close(SlotSet.NONE)).isTrue();

        gate.reopen();
        assertThat(wasWoken(other)).isTrue();
        assertThat(say(other, "WATCH c")).isEqualTo(OK);
        commands.advance(500);
        assertThat(gate.close(SlotSet.range(3300, 3300)))
                .as("an idle watch on other slots delays nothing")
                .isTrue();
    }

    @Test
    void anAbandonedWatchDelaysOnlyTheMigrationOfItsSlotsAndOnlyForTenSeconds() {
        WatchGate gate = WatchGate.of(commands.server());
        SlotSet ofB = SlotSet.range(3300, 3300);
        say(proxy, "WATCH b");
        commands.advance(1_000);
        assertThat(gate.drain("other", SlotSet.range(9000, 9000))).isTrue();
        assertThat(gate.drain("move", ofB)).isFalse();

        commands.advance(8_000);
        assertThat(gate.drain("move", ofB)).isFalse();
        assertThat(say(other, "WATCH b; UNWATCH")).isEqualTo(OK);
        assertThat(gate.close(ofB)).isFalse();

        commands.advance(1_000);
        assertThat(gate.drain("move", ofB)).isTrue();
        assertThat(gate.close(ofB)).isTrue();
    }

    @Test
    void overlappingSlowWatchesPostponeNewOnesOnTheSameSlots() {
        WatchGate gate = WatchGate.of(commands.server());
        SlotSet ofB = SlotSet.range(3300, 3300);
        assertThat(gate.drain("move", ofB)).isTrue();
        commands.advance(100);
        say(proxy, "WATCH b");
        commands.advance(1_000);
        assertThat(gate.drain("move", ofB)).isFalse();

        assertThat(say(other, "WATCH c")).isEqualTo(OK);
        assertThat(say(other, "WATCH {b}y")).isEmpty();
        assertThat(say(proxy, "WATCH {b}x; MULTI; SET b 1; EXEC")).isEqualTo("*1\r\n+OK\r\n");
        assertThat(gate.drain("move", ofB)).isTrue();
        assertThat(wasWoken(other)).isFalse();

        gate.reopen();
        assertThat(wasWoken(other)).isTrue();
    }

    @Test
    void aPreparedPartSurvivesAFullCacheALostPermissionAndAFlushOfScripts() {
        say(other, "ACL SETUSER shop on nopass ~b +multi +exec +set +evalsha +incr");
        String digest =
                say(other, "SCRIPT LOAD return(redis.call('INCR',KEYS[1]))").split("\r\n", -1)[1];
        say(proxy, "AUTH shop x");
        prepare("SET b 1; EVALSHA " + digest + " 1 b");

        say(other, "ACL SETUSER shop -set; SCRIPT FLUSH; CONFIG SET maxmemory-policy noeviction maxmemory 1");

        assertThat(say(proxy, COMMIT)).isEqualTo("*2\r\n+OK\r\n:2\r\n");
    }

    @Test
    void aScriptKeepsItsUsersPermissionsWhenANodeCommitsIt() {
        say(other, "ACL SETUSER shop on nopass ~b +@all");
        say(proxy, "AUTH shop x");
        prepare("EVAL return(redis.call('SET','c','1')) 0");
        other.member(true);

        assertThat(say(other, COMMIT + " QUIET")).isEqualTo(OK);
        assertThat(say(other, "ACL LOG")).contains("lua", "shop");
        assertThat(say(other, "EXISTS c")).isEqualTo(":0\r\n");
    }

    @Test
    void aBlockedCommandDoesNotWriteToAReservedKey() {
        say(commands.client(), "CONFIG SET cluster-multi-slot-commands yes");
        say(other, "BLMOVE c b LEFT LEFT 0");
        prepare("LLEN b");

        say(commands.client(), "RPUSH c job");

        assertThat(commands.heard(other)).startsWith("-TRYAGAIN");
        assertThat(say(proxy, COMMIT)).isEqualTo("*1\r\n:0\r\n");
        assertThat(say(other, "LLEN c")).isEqualTo(":1\r\n");
    }

    @Test
    void aCommandThatNeedsAllKeysKeepsNewPartsOutUntilItHasRun() {
        prepare("SET b 1");
        say(other, "FLUSHDB");
        Client second = commands.newClient();

        assertThat(say(second, "MULTI; SET c 1; TORC PREPARE t.2 7365 0 9000")).isEmpty();
        say(proxy, COMMIT);
        assertThat(say(other, "FLUSHDB")).isEqualTo(OK);

        assertThat(wasWoken(second)).isTrue();
        assertThat(say(second, "TORC PREPARE t.2 7365 0 9000")).isEqualTo(OK);
    }

    @Test
    void aCopyOfTheNotesRestoresALargePart() {
        String value = "v ".repeat(400_000);
        say(proxy, "MULTI");
        commands.run(proxy, "SET", "b", value);
        say(proxy, "TORC PREPARE t.1 3300 0 9000");

        try (CommandFixture successor = new CommandFixture(CommandFixture.ALL_COMMANDS, 2)) {
            join(successor);
            commands.keyspace()
                    .invalidations()
                    .notesOfCopy()
                    .forEach(note -> successor.keyspace().note(note.db(), note.text(), note.number()));

            assertThat(successor.run("TORC", "STATE", "t.1", "3300")).isEqualTo("+PREPARED\r\n");
            assertThat(successor.run(COMMIT.split(" ", -1))).isEqualTo("*1\r\n+OK\r\n");
            assertThat(successor.run("GET", "b")).isEqualTo("$800000\r\n" + value + "\r\n");
        }
    }

    @Test
    void aStandaloneServerDropsAPartThatHasComeWithAClustersData() {
        prepare("SET b 1");
        commands.server().cluster(null);
        TransactionRecovery recovery =
                new TransactionRecovery(commands.server(), (_, _, _) -> new CompletableFuture<>());

        recovery.look();
        commands.advance(2_000);
        recovery.look();

        assertThat(say(other, "EXISTS b")).isEqualTo(":0\r\n");
    }

    @Test
    void aPartThatIsTooLargeIsRefused() {
        say(proxy, "MULTI");
        commands.run(proxy, "SET", "b", "v".repeat(9 << 20));

        assertThat(say(proxy, "TORC PREPARE t.1 3300 0 9000"))
                .startsWith("-EXECABORT")
                .contains("8 MB");
        assertThat(say(proxy, "EXISTS b")).isEqualTo(":0\r\n");
    }

    @Test
    void aDecisionIsReportedUntilItIsForgotten() {
        say(proxy, "TORC TICKET t 3300");

        assertThat(decide()).isEqualTo("*1\r\n:1\r\n");
        assertThat(commands.endTurn(proxy)).as("waits for the replicas").isTrue();
        assertThat(say(other, "TORC FINISH t.1 9 COMMIT; TORC STATE t.1 3300")).isEqualTo("+COMMITTED\r\n");
        assertThat(say(other, COMMIT + "; TORC STATE t.1 3300")).isEqualTo("+NONE\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"question", "failover", "migration", "other connection"})
    void aLateDecisionIsRefused(String event) {
        say(proxy, "TORC TICKET t 3300");
        Reservations reservations = Reservations.of(commands.server());
        switch (event) {
            case "question" -> say(other, "TORC STATE t.1 3300");
            case "failover" -> cluster.view(view(3));
            case "migration" -> {
                reservations.close(() -> {});
                reservations.reopen();
            }
            default -> say(other, "TORC TICKET t 3300");
        }

        assertThat(decide()).startsWith("-TRYAGAIN");
        assertThat(say(other, "EXISTS b")).isEqualTo(":0\r\n");
    }

    @Test
    void aMigrationWaitsForOpenTransactionsAndHoldsBackNewOnes() {
        Reservations reservations = Reservations.of(commands.server());
        AtomicBoolean isDrained = new AtomicBoolean();
        prepare("SET b 1");

        assertThat(reservations.close(() -> isDrained.set(true))).isFalse();
        assertThat(say(other, "MULTI; SET c 1; TORC PREPARE t.2 7365 0 9000")).isEmpty();
        say(proxy, COMMIT);

        assertThat(isDrained).isTrue();
        assertThat(reservations.close(() -> {})).isTrue();
    }

    @Test
    void aTransactionForAllShardsIsRefusedIfTheProxyMissesOne() {
        assertThat(say(proxy, "MULTI; INVALIDATE TAG x; TORC DECIDE t.1 3300 1"))
                .startsWith("-TRYAGAIN");
        assertThat(say(proxy, "MULTI; INVALIDATE TAG x; EXEC"))
                .startsWith("-EXECABORT")
                .contains("only this shard");
    }

    @Test
    void nothingIsPreparedWhileANodeWouldIgnoreIt() {
        OlderServers.of(commands.server()).limit(new FormatLimit(6, "node 10.0.0.3:1"));

        assertThat(say(proxy, "MULTI; SET b 1; TORC PREPARE t.1 3300 0 9000")).contains("OLDNODE node 10.0.0.3:1");
    }
}
