package dev.torc.acceptance.versions;

import static dev.torc.acceptance.Build.TODAY;
import static dev.torc.acceptance.TorcProcess.HOST;
import static dev.torc.acceptance.TorcProcess.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Build;
import dev.torc.acceptance.TorcProcess;
import dev.torc.peers.Large;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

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

    @Test
    void theLastReleaseFollowsTodaysPrimaryAndLeadsTodaysReplica() throws Exception {
        Build release = Build.SIXTH;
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
            assertThat(today.call("XADD", "new", "1-1", "f", "v").text()).isEqualTo("1-1");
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

    @Test
    void serversProxiesAndRelaysRefuseAnOlderReleaseAndGiveTheUpgradeStep() throws Exception {
        String step = "older than 1.2.0. Upgrade to 1.2.0 first, or stop all machines";
        try (TorcProcess today = TorcProcess.server(home, "today").start(TODAY);
                TorcProcess old = TorcProcess.server(home, "old").start(Build.FIFTH);
                TorcProcess proxy = new TorcProcess(home, "proxy");
                TorcProcess relay = new TorcProcess(home, "relay")) {
            today.call("SET", "own", "today");
            old.call("SET", "own", "old");

            replicaOf(old, today);
            await("the old replica is refused")
                    .until(() -> old.info("master_link_problem").contains(step));
            assertThat(today.log()).contains(step);
            old.call("REPLICAOF", "NO", "ONE");
            replicaOf(today, old);
            await("the old primary is refused")
                    .until(() -> today.info("master_link_problem").contains(step));
            assertThat(today.call("GET", "own").text()).isEqualTo("today");
            assertThat(old.call("GET", "own").text()).isEqualTo("old");

            proxy.with("proxy", "--bind", HOST, "--port", Integer.toString(proxy.port), "--server", old.address());
            relay.with("relay", "--region", "eu", "--kafka", HOST + ":" + relay.port, "--server", old.address());
            for (TorcProcess process : List.of(proxy, relay)) {
                process.launch(TODAY);
                assertThat(process.awaitExit()).isOne();
                assertThat(process.log()).contains(old.address(), step);
            }
        }
    }
}
