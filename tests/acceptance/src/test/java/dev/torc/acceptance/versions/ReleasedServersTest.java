package dev.torc.acceptance.versions;

import static dev.torc.acceptance.Build.FIRST;
import static dev.torc.acceptance.Build.TODAY;
import static dev.torc.acceptance.TorcProcess.HOST;
import static dev.torc.acceptance.TorcProcess.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Build;
import dev.torc.acceptance.TorcProcess;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Single servers of the releases meet today's servers and files. */
@Large
class ReleasedServersTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path home;

    @BeforeAll
    static void needHistory() throws Exception {
        Build.assumeHistory();
    }

    /** A release answers before its start has ended, and would make two links for a REPLICAOF in that time. */
    private static void replicaOf(TorcProcess replica, TorcProcess primary) throws IOException {
        await("the end of the start").until(() -> replica.log().contains("Ready to accept connections"));
        replica.call("REPLICAOF", HOST, Integer.toString(primary.port));
    }

    private static void follow(TorcProcess replica, TorcProcess primary) throws IOException {
        replicaOf(replica, primary);
        awaitFollows(replica, primary);
    }

    private static void awaitFollows(TorcProcess replica, TorcProcess primary) {
        await("the replica has everything")
                .until(() -> replica.info("master_link_status").equals("up")
                        && replica.info("master_repl_offset").equals(primary.info("master_repl_offset")));
    }

    @ParameterizedTest
    @MethodSource("dev.torc.acceptance.Build#releasesToRun")
    void aReleaseFollowsTodaysPrimaryAndLeadsTodaysReplica(Build release) throws Exception {
        try (TorcProcess today = TorcProcess.server(home, "today").start(TODAY);
                TorcProcess old = TorcProcess.server(home, "old").start(release)) {
            follow(old, today);
            today.call("FLUSHALL");
            Sample.write(today::call, release.level);
            awaitFollows(old, today);
            Sample.verify(old::call, release.level);
            assertThat(old.call("DBSIZE")).isEqualTo(today.call("DBSIZE"));
            assertThat(today.info("sync_full")).isEqualTo("1");

            assertThat(today.call("FAILOVER").text()).isEqualTo("OK");
            awaitFollows(today, old);
            Sample.writeWithLease(old::call, "from-old");
            awaitFollows(today, old);
            assertThat(today.call("GET", "from-old").text()).isEqualTo("loaded");

            assertThat(old.call("FAILOVER").text()).isEqualTo("OK");
            await("today's server leads").until(() -> today.info("role").equals("master"));
            awaitFollows(old, today);
            assertThat(today.call("XADD", "new", "1-1", "f", "v").text())
                    .startsWith(release == FIRST ? "OLDNODE replica " + old.address() : "1-1");
            awaitFollows(old, today);

            old.start(release); // its own journal has what the link brought
            Sample.verify(old::call, release.level);
        }
    }

    @Test
    void originsSurviveTheLastReleaseAndItsCountersBecomeState() throws Exception {
        try (TorcProcess today = TorcProcess.server(home, "today").start(TODAY);
                TorcProcess old = TorcProcess.server(home, "old").start(Build.SIXTH)) {
            today.call("SET", "lock", "token", "NX", "EX", "3600");
            today.call("HSETEX", "fields", "EX", "3600", "FIELDS", "1", "f", "v");
            follow(old, today);
            today.call("SETBIT", "bits", "9", "1");
            awaitFollows(old, today);
            old.call("REPLICAOF", "NO", "ONE");
            old.call("EXPIRE", "lock", "7200");
            old.call("HSET", "fields", "permanent", "v");
            old.call("INCR", "counter");
            old.call("PFADD", "visitors", "ann");
            old.call("SET", "page", "text");
            old.call("SET", "number", "1", "EX", "3600");
            follow(today, old);
            old.start(TODAY);

            for (TorcProcess server : List.of(today, old)) {
                for (String key : List.of("bits", "fields", "counter", "visitors")) {
                    assertThat(server.call("TORC", "CLASS", key).text()).as(key).isEqualTo("state");
                }
                assertThat(server.call("TORC", "CLASS", "lock").text()).isEqualTo("short-lived");
                assertThat(server.call("TORC", "CLASS", "page").text()).isEqualTo("cache-entry");
                assertThat(server.call("TORC", "CLASS", "number").text()).isEqualTo("cache-entry");
            }
        }
    }

    @Nightly
    @ParameterizedTest
    @EnumSource(names = {"FIRST", "SECOND"})
    void aReleaseCopiesAPatternThatSparesKeysAndFinishesIt(Build release) throws Exception {
        try (TorcProcess today = TorcProcess.server(home, "today").start(TODAY);
                TorcProcess old = TorcProcess.server(home, "old").start(release);
                RespConnection client = today.connect()) {
            client.expect("MSET", "page:old", "v", "user:1", "v");
            client.expect("MULTI");
            client.expect("INVALIDATE", "MATCH", "page:*");
            for (int i = 0; i < 100; i++) {
                client.expect("SET", "page:" + i, "later");
            }
            client.expect("CLIENT", "PAUSE", "600000", "WRITE"); // the walk waits
            client.expect("EXEC");

            follow(old, today);
            assertThat(old.call("DBSIZE").text()).isEqualTo("102");
            old.call("REPLICAOF", "NO", "ONE");

            await("the walk ends").until(() -> old.call("DBSIZE").text().equals("1"));
            client.expect("CLIENT", "UNPAUSE");
        }
    }

    /** The question for the level needs no login, so it does not depend on the replica's password. */
    @Nightly
    @Test
    void theSecondReleaseIsRecognizedBehindItsOwnPassword() throws Exception {
        try (TorcProcess today = TorcProcess.server(home, "today").start(TODAY);
                TorcProcess old = TorcProcess.server(home, "old", "--requirepass", "secret")) {
            Sample.write(today::call, Build.SECOND.level);
            old.launch(Build.SECOND, "--replicaof", HOST, Integer.toString(today.port));

            await("the replica follows").until(() -> today.info("slave0").contains("state=online"));
        }
    }

    @Nightly
    @Test
    void aReplicaThatCannotHoldTheDataKeepsItsOwn() throws Exception {
        try (TorcProcess today = TorcProcess.server(home, "today").start(TODAY);
                TorcProcess old = TorcProcess.server(home, "old").start(FIRST)) {
            today.call("XADD", "stream", "1-1", "f", "v");
            old.call("SET", "own", "1");
            replicaOf(old, today);

            await("a refusal").until(() -> old.info("master_link_problem").contains("cannot hold a stream"));
            assertThat(old.call("GET", "own").text()).isEqualTo("1");
            assertThat(today.call("XADD", "stream", "2-1", "f", "v").text()).isEqualTo("2-1");
        }
    }

    @Nightly
    @ParameterizedTest
    @EnumSource(names = {"FIRST", "SECOND"})
    void aReleaseRefusesTodaysJournalAndLoadsTodaysDump(Build release) throws Exception {
        try (TorcProcess server = TorcProcess.server(home, "server").start(release)) {
            server.call("SET", "before", "1");
            server.start(TODAY);
            Sample.write(server::call, release.level);
            assertRefuses(server, release, "journal version 3");

            server.start(TODAY);
            server.call("BGREWRITEAOF");
            await("a new base").until(() -> server.log().contains("Journal rewritten"));
            assertRefuses(server, release, "no RDB file");

            server.start(TODAY);
            server.call("SAVE");
            server.dropJournal();
            server.start(release);
            Sample.verify(server::call, release.level);
            assertThat(server.call("GET", "before").text()).isEqualTo("1");
        }
    }

    @Nightly
    @Test
    void theThirdReleaseOpensTodaysJournal() throws Exception {
        try (TorcProcess server = TorcProcess.server(home, "server").start(TODAY)) {
            Sample.write(server::call, Build.THIRD.level);
            server.start(Build.THIRD);

            Sample.verify(server::call, Build.THIRD.level);
        }
    }

    @Nightly
    @Test
    void theThirdReleaseRefusesFilesWithOpaqueValuesAndHarmsNone() throws Exception {
        try (TorcProcess server = TorcProcess.server(home, "server").start(TODAY)) {
            Sample.write(server::call, TODAY.level);
            assertRefuses(server, Build.THIRD, "(expected: one that this version knows)");
            server.start(TODAY);
            Sample.verify(server::call, TODAY.level);

            server.call("BGREWRITEAOF");
            await("a new base").until(() -> server.log().contains("Journal rewritten"));
            assertRefuses(server, Build.THIRD, "(expected: one that this version knows)");
            server.start(TODAY);
            Sample.verify(server::call, TODAY.level);

            server.call("SAVE");
            server.dropJournal();
            assertRefuses(server, Build.THIRD, "'document' (a value of the module ReJSON-RL)");
        }
    }

    @Nightly
    @Test
    void theThirdReleaseNeverGetsAnOpaqueValue() throws Exception {
        try (TorcProcess today = TorcProcess.server(home, "today").start(TODAY);
                TorcProcess old = TorcProcess.server(home, "old").start(Build.THIRD)) {
            today.call("JSON.SET", "document", "$", "[1]");
            String payload = today.call("DUMP", "document").text();
            String effect =
                    today.call("ENTRY", "GET", "document").items().getFirst().text();
            assertThat(old.call("RESTORE", "k", "0", payload).text()).startsWith("ERR Bad data format");
            assertThat(old.call("ENTRY", "APPLY", "k", effect).text()).startsWith("ERR bad effects");

            replicaOf(old, today);
            await("a refusal").until(() -> old.info("master_link_problem").contains("cannot hold a JSON document"));
            today.call("DEL", "document");
            awaitFollows(old, today);

            assertThat(List.of(
                            today.call("JSON.SET", "k", "$", "1"),
                            today.call("BF.ADD", "k", "item"),
                            today.call("RESTORE", "k", "0", payload),
                            today.call("ENTRY", "APPLY", "k", effect)))
                    .extracting(RespReply::text)
                    .allMatch(text -> text.startsWith("OLDNODE ") && text.contains("format level 3 (expected: 4;"));
        }
    }

    @Nightly
    @Test
    void theFirstReleaseRefusesADumpWithWhatItCannotHold() throws Exception {
        try (TorcProcess server = TorcProcess.server(home, "server").start(TODAY)) {
            Sample.write(server::call, TODAY.level);
            server.call("SAVE");
            server.dropJournal();

            assertRefuses(server, FIRST, "dump.rdb");
        }
    }

    @Nightly
    @Test
    void aReleasedRegionTakesTodaysCounts() throws Exception {
        try (TorcProcess today = region("eu").start(TODAY);
                TorcProcess old = region("us").start(Build.SECOND)) {
            today.call("HINCRBY", "hash", "f", "5");
            today.call("ZINCRBY", "scores", "1.5", "m");
            today.call("INCRBYFLOAT", "fraction", "0.25");
            today.call("HSET", "gone", "f", "v");
            tell(today, old, "hash", "scores", "fraction", "gone");
            today.call("HDEL", "gone", "f");
            tell(today, old, "gone");

            assertThat(old.call("HGETALL", "hash").items())
                    .extracting(RespReply::text)
                    .containsExactly("f", "5");
            assertThat(old.call("ZCARD", "scores").text()).isEqualTo("1");
            assertThat(old.call("ZSCORE", "scores", "m").text()).isEqualTo("1.5");
            assertThat(old.call("GET", "fraction").text()).isEqualTo("0.25");
            assertThat(old.call("EXISTS", "gone").text()).isEqualTo("0");

            old.call("HINCRBY", "hash", "f", "2");
            tell(old, today, "hash");
            assertThat(today.call("HGET", "hash", "f").text()).isEqualTo("7");
        }
    }

    private TorcProcess region(String name) throws IOException {
        return TorcProcess.server(home, name, "--regions", "eu=1 us=2", "--region", name, "--region-replicate", "*");
    }

    private static void tell(TorcProcess from, TorcProcess to, String... keys) throws IOException {
        for (String key : keys) {
            String event =
                    from.call("REGION", "CHANGED", key).items().getFirst().text();
            assertThat(to.call("REGION", "MERGE", key, event).items().getFirst().text())
                    .as(key)
                    .isEqualTo("1");
        }
    }

    private static void assertRefuses(TorcProcess server, Build release, String reason) throws Exception {
        server.launch(release);
        assertThat(server.awaitExit()).isNotZero();
        assertThat(server.log()).contains(reason);
    }
}
