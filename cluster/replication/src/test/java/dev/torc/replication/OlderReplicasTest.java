package dev.torc.replication;

import static dev.torc.replication.FollowTest.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.commands.feature.formats.FormatLimit;
import dev.torc.commands.feature.formats.OlderServers;
import dev.torc.links.MessageType;
import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import dev.torc.store.Change;
import dev.torc.store.FormatLevel;
import dev.torc.store.hashing.TagHash;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A primary sends an older replica only what it can hold, and refuses commands that would create anything else. */
@Large
class OlderReplicasTest {
    private static final String XADD = "xadd s 1-1 f v";
    private static final String FUNCTION =
            "function load \"#!lua name=l\\nredis.register_function('f', function() return 1 end)\"";

    private Node primary;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        primary = new Node(directory, "primary", "regions \"eu=1 us=2\"", "region eu", "region-replicate shared:*");
    }

    @AfterEach
    void stop() throws IOException {
        primary.close();
    }

    private OlderReplica linked(int level) throws IOException {
        OlderReplica replica = new OlderReplica(primary, level);
        assertThat(replica.follow()).isEmpty();
        replica.readUntil(MessageType.COPIED);
        return replica;
    }

    private void setWithLease(String value) throws IOException {
        try (RespConnection client = new RespConnection("127.0.0.1", primary.port)) {
            client.expect(
                    "SET",
                    "k",
                    value,
                    "LEASE",
                    client.expect("FETCH", "k").items().get(1).text());
        }
    }

    /** A large frame takes another way through the sender. */
    @ParameterizedTest
    @ValueSource(ints = {1, 300_000})
    void onlyTheSecondLevelGetsTheMarkOfALease(int bytes) throws IOException {
        try (OlderReplica first = linked(FormatLevel.FIRST);
                OlderReplica second = linked(FormatLevel.STREAMS)) {
            setWithLease("v".repeat(bytes));

            assertThat(first.nextCause()).isEqualTo(Change.Cause.COMMAND);
            assertThat(second.nextCause()).isEqualTo(Change.Cause.REGION);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                XADD,
                "xgroup create s g $ mkstream",
                "hexpire h 100 fields 1 f",
                "hpexpire h 100000 fields 1 f",
                "hexpireat h 4102444800 fields 1 f",
                "hpexpireat h 4102444800000 fields 1 f",
                "hsetex h ex 100 fields 1 f v",
                "hgetex h ex 100 fields 1 f",
                "mset plain 1 shared:1 2",
                FUNCTION,
                "eval \"return redis.call('xadd', 's', '*', 'f', 'v')\" 0"
            })
    void whatTheFirstLevelCannotHoldIsRefused(String command) throws IOException {
        primary.ask("hset h f v");
        try (OlderReplica replica = linked(FormatLevel.FIRST)) {
            assertThat(primary.ask(command))
                    .startsWith("-OLDNODE replica 127.0.0.1:" + replica.port() + " runs an older version of Torc")
                    .contains("format level 1 (expected: 2;");
            assertThat(primary.ask("set plain 1")).isEqualTo("+OK");
            assertThat(replica.nextCause()).isEqualTo(Change.Cause.COMMAND);
        }
    }

    @Test
    void restoreIsRefusedByItsPayload() throws IOException {
        try (RespConnection client = new RespConnection("127.0.0.1", primary.port)) {
            List.of(XADD, "hsetex h ex 100 fields 1 f v", "rpush l a").forEach(line -> client.expect(line.split(" ")));
            String stream = client.expect("DUMP", "s").text();
            String hash = client.expect("DUMP", "h").text();
            String list = client.expect("DUMP", "l").text();
            client.expect("FLUSHALL");
            try (OlderReplica _ = linked(FormatLevel.FIRST)) {
                assertThat(client.call("RESTORE", "s", "0", stream).text()).contains("cannot hold a stream");
                assertThat(client.call("RESTORE", "h", "0", hash).text()).contains("a hash whose fields expire");
                assertThat(client.call("RESTORE", "l", "0", list).text()).isEqualTo("OK");
            }
        }
    }

    @Test
    void aTransactionIsRefusedWhenItIsQueuedAndWhenItRuns() throws IOException {
        primary.ask("multi");
        assertThat(primary.ask(XADD)).isEqualTo("+QUEUED");
        try (OlderReplica _ = linked(FormatLevel.FIRST);
                RespConnection late = new RespConnection("127.0.0.1", primary.port)) {
            late.expect("MULTI");
            assertThat(late.call(XADD.split(" ")).text()).startsWith("OLDNODE");
            assertThat(late.call("EXEC").text()).startsWith("EXECABORT");

            primary.ask("exec");
            assertThat(late.expect("EXISTS", "s").text()).isEqualTo("0");
        }
    }

    /** Another region's invalidation cannot be refused. The replica copies everything again, without the dead keys. */
    @Test
    void theSecondLevelNeverPassesOverAFamilyOfTags() throws IOException {
        try (OlderReplica replica = linked(FormatLevel.STREAMS)) {
            assertThat(primary.ask("invalidate family f")).startsWith("-OLDNODE");
            assertThat(primary.ask("region invalidate us " + TagHash.ALL_FAMILIES + " 0"))
                    .isEqualTo("+OK");
            assertThatIOException().isThrownBy(replica::nextCause);
        }
    }

    @Test
    void theSecondLevelGetsStreams() throws IOException {
        primary.ask(XADD);
        try (OlderReplica replica = linked(FormatLevel.STREAMS)) {
            assertThat(primary.ask("xadd s 2-1 f v")).isEqualTo("2-1");
            assertThat(replica.nextCause()).isEqualTo(Change.Cause.COMMAND);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "xadd s idmp p m * f v",
                "xadd s idmpauto p * f v",
                "xidmprecord s p m 1-1",
                "xcfgset s idmp-maxsize 5",
                "xnack s g fail ids 1 1-1",
                "xreadgroup group g c claim 0 streams s >"
            })
    void theSecondLevelGetsNoProducersAndNoClaimQueue(String command) throws IOException {
        primary.ask(XADD);
        primary.ask("xgroup create s g 0");
        try (OlderReplica replica = linked(FormatLevel.STREAMS)) {
            assertThat(primary.ask(command)).startsWith("-OLDNODE").contains("format level 2 (expected: 3;");
            OlderServers older = OlderServers.of(primary.server().state());
            awaitTrue(() -> {
                older.replicas(FormatLimit.NONE); // as if the replica had come while the command ran
                return !primary.ask(command).startsWith("-");
            });
            assertThatThrownBy(replica::nextCause).isInstanceOf(EOFException.class);
        }
        try (OlderReplica late = new OlderReplica(primary, FormatLevel.STREAMS)) {
            assertThat(late.follow()).startsWith("-OLDNODE").contains("XADD IDMP", "format level 2 (expected: 3;");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {FormatLevel.FIRST, FormatLevel.STREAMS, FormatLevel.ANNOUNCED})
    void noReleasedLevelGetsACopyWithAnOpaqueValue(int level) throws IOException {
        primary.ask("json.set d $ 1");
        try (OlderReplica late = new OlderReplica(primary, level)) {
            assertThat(late.follow()).startsWith("-OLDNODE").contains("a JSON document", "(expected: 4;");
        }
    }

    @Test
    void aStreamWithProducersIsNotCarriedInBesideTheSecondLevel() throws IOException {
        try (RespConnection client = new RespConnection("127.0.0.1", primary.port)) {
            client.expect("XADD", "s", "IDMP", "p", "m", "*", "f", "v");
            String payload = client.expect("DUMP", "s").text();
            String effects =
                    client.expect("ENTRY", "GET", "s").items().getFirst().text();
            client.expect("FLUSHALL");
            try (OlderReplica _ = linked(FormatLevel.STREAMS)) {
                assertThat(client.call("RESTORE", "s", "0", payload).text()).startsWith("OLDNODE");
                assertThat(client.call("ENTRY", "APPLY", "s", effects).text()).startsWith("OLDNODE");
            }
        }
    }

    /** Level 0 stands for a replica that does not answer, and level 3 for another server at the replica's address. */
    @ParameterizedTest
    @ValueSource(ints = {0, FormatLevel.ANNOUNCED})
    void aReplicaOfUnknownLevelCountsAsTheFirst(int answered) throws IOException {
        try (OlderReplica _ = linked(answered)) {
            assertThat(primary.ask(XADD)).startsWith("-OLDNODE");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {XADD, "hsetex h ex 100 fields 1 f v", "set shared:1 v", FUNCTION})
    void aReplicaThatComesAfterSuchDataIsRefusedAndStopsNothing(String command) throws IOException {
        primary.ask(command);
        try (OlderReplica replica = new OlderReplica(primary, FormatLevel.FIRST)) {
            assertThat(replica.follow()).startsWith("-OLDNODE replica").contains("cannot hold");
            assertThat(primary.ask("xadd other 1-1 f v")).isEqualTo("1-1");
        }
    }

    @Test
    void anOlderReplicaGetsNoLibraryThatUsesValkeysServer() throws IOException {
        String load = "function load replace \"#!lua name=l\\nredis.register_function('f', function() %s end)\"";
        try (OlderReplica _ = linked(FormatLevel.STREAMS)) {
            assertThat(primary.ask(load.formatted("return server.call('ping')")))
                    .startsWith("-OLDNODE replica")
                    .contains("a library that uses 'server': format level 2 (expected: 4;");
            assertThat(primary.ask(load.formatted("local server = {server = 1} return server.server")))
                    .isEqualTo("l");
        }
    }

    @Test
    void aLinkEndsRatherThanCarryWhatACommandWasNotRefusedFor() throws IOException {
        try (OlderReplica replica = linked(FormatLevel.FIRST)) {
            OlderServers older = OlderServers.of(primary.server().state());
            awaitTrue(() -> {
                older.replicas(FormatLimit.NONE); // as if the replica had come while the command ran
                return primary.ask(XADD).equals("1-1");
            });

            assertThatThrownBy(replica::nextCause).isInstanceOf(EOFException.class);
        }
    }

    @Test
    void aReplicaCountsWhileItIsAwayUntilItComesUpgraded() throws IOException {
        try (OlderReplica replica = linked(FormatLevel.FIRST)) {
            replica.disconnect();
            awaitTrue(() -> primary.info("connected_slaves").equals("0"));
            assertThat(primary.ask(XADD)).startsWith("-OLDNODE");

            assertThat(replica.follow("formats", Integer.toString(FormatLevel.CURRENT + 1)))
                    .isEmpty();
            assertThat(primary.ask(XADD)).isEqualTo("1-1");
        }
    }

    @Test
    void aReplicaThatStaysAwayIsForgotten() throws IOException {
        linked(FormatLevel.FIRST).close();
        primary.ask("config set repl-timeout 1");

        awaitTrue(() -> primary.ask(XADD).equals("1-1"));
    }

    @Test
    void aReplicaCopiesAnewIfItHasMissedWhatItCannotHold() throws IOException {
        try (OlderReplica replica = linked(FormatLevel.FIRST)) {
            replica.disconnect();
            assertThat(replica.follow()).isEmpty();
            assertThat(primary.info("sync_full")).isEqualTo("1");

            replica.disconnect();
            primary.ask("config set repl-timeout 1");
            awaitTrue(() -> primary.ask(XADD).equals("1-1"));
            primary.ask("config set repl-timeout 20");
            primary.ask("del s");

            assertThat(replica.follow()).isEmpty();
            assertThat(primary.info("sync_full")).isEqualTo("2");
        }
    }
}
