package dev.torc.follow.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.follow.TestCache;
import dev.torc.follow.TestPostgres;
import dev.torc.follow.apply.DatabaseFollower;
import dev.torc.follow.apply.FollowStatus;
import dev.torc.nodes.Cluster;
import dev.torc.peers.Forwarder;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.Signals;
import dev.torc.store.marks.Marks;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a follower does when it, the cache or the slot has lost something. */
@Large
class RecoveryTest {
    private static final String CHANGE_FIRST = "UPDATE products SET price = price + 1 WHERE id = 1";
    private static final String[] KEYS = {"product:1", "product:2", "session:1"};

    private LocalPostgres postgres;
    private Following following;
    private TestCache cache;

    @BeforeEach
    void prepare() throws IOException {
        postgres = TestPostgres.empty();
        prepare(postgres);
    }

    private void prepare(LocalPostgres at) throws IOException {
        at.run(
                "CREATE TABLE products (id int PRIMARY KEY, price int)",
                "INSERT INTO products VALUES (1, 0), (2, 0)",
                "CREATE PUBLICATION cached FOR TABLE products");
        following = new Following(at, "products: {keys: 'product:{id}', tags: 'shows:{id}'}");
        cache = following.cache;
    }

    @AfterEach
    void stop() {
        following.close();
    }

    @Test
    void theFirstStartEndsValuesOfWhichNobodyKnowsTheAge() throws IOException {
        cache.set(KEYS);
        assertStartEndsTheTable();
        assertThat(following.status.gaps()).isZero();
    }

    private void assertStartEndsTheTable() throws IOException {
        cache.setTagged("page", "shows:2");
        cache.setTagged("cart", "user:2");
        following.start();
        assertThat(cache.existing(KEYS)).containsExactly("session:1");
        assertThat(cache.existing("page", "cart")).containsExactly("cart");
    }

    @Test
    void aNewFollowerGoesOnWhereTheCacheIs() throws IOException {
        following.start().commit("UPDATE products SET price = 5 WHERE id = 2");
        following.stop();
        cache.set(KEYS);
        postgres.run(CHANGE_FIRST);
        following.start();
        assertThat(cache.existing(KEYS)).containsExactly("product:2", "session:1");
    }

    @Test
    void theMarksOfOneDatabaseOfTheCacheDoNotCountForAnother() throws IOException {
        following.start().stop();
        cache.call("SELECT", "1");
        cache.set(KEYS);
        following.cluster = Cluster.at("redis://" + cache.address() + "/1");
        following.start();
        assertThat(cache.existing(KEYS)).containsExactly("session:1");
    }

    @Test
    void aCacheThatWentBackGetsTheChangesAgain() throws IOException {
        Marks before = following.start().cache.marks(following.source);
        following.commit(CHANGE_FIRST);
        goBack(before);
        assertThat(cache.existing(KEYS)).containsExactly("product:2", "session:1");
        assertThat(following.status.gaps()).isZero();
    }

    @Test
    void aCacheThatWentBackBehindTheSlotLosesItsTables() throws IOException {
        following.replay = Duration.ZERO;
        Marks before = following.start().cache.marks(following.source);
        following.commit(CHANGE_FIRST);
        long offset = cache.marks(following.source).of(0).offset();
        await().atMost(TestCache.PATIENCE)
                .until(() -> following.ofSlot("confirmed_flush_lsn - '0/0' >= " + offset), List.of("t")::equals);
        goBack(before);
        assertThat(cache.existing(KEYS)).containsExactly("session:1");
        assertThat(following.status.gaps()).isPositive();
    }

    /** Brings old values and old marks back under a running follower, as a restore does. */
    private void goBack(Marks marks) {
        cache.set(KEYS);
        cache.call("REGION", "MARKS", following.source, "LOWER", marks.toString());
        following.catchUp();
    }

    @Test
    void theWatermarkComesBackAfterFlushall() throws IOException {
        following.start();
        cache.call("FLUSHALL");
        following.catchUp();
        cache.set(KEYS);
        following.commit(CHANGE_FIRST);
        assertThat(cache.existing(KEYS)).containsExactly("product:2", "session:1");
    }

    @Test
    void aRefusedInvalidationStopsTheWatermarkAndIsMadeUpFor() throws IOException {
        following.start();
        cache.set(KEYS);
        cache.call("ACL", "SETUSER", "default", "-del");
        long beforeMs = commitAndTime();
        following.awaitProblem("NOPERM");
        assertThat(following.heardMs()).isLessThanOrEqualTo(beforeMs);

        cache.call("ACL", "SETUSER", "default", "+del");
        following.catchUp();
        assertThat(cache.existing(KEYS)).containsExactly("product:2", "session:1");
    }

    private long commitAndTime() throws IOException {
        postgres.run(CHANGE_FIRST);
        return System.currentTimeMillis();
    }

    @Test
    void aDroppedSlotEndsTheTablesAndTheFollowerGoesOn() throws IOException {
        following.start().stop();
        cache.set(KEYS);
        assertThat(PostgresSource.dropSlot(postgres.database(), following.slot)).isTrue();
        postgres.run(CHANGE_FIRST);
        assertRecoveredFromAGap();
    }

    @Test
    void aPublicationThatWasMadeAnewDoesNotBlockTheSlot() throws IOException {
        following.start().stop();
        cache.set(KEYS);
        postgres.run("DROP PUBLICATION cached", CHANGE_FIRST, "CREATE PUBLICATION cached FOR TABLE products");
        assertRecoveredFromAGap();
    }

    @Test
    void postgresGivesUpTheSlotOfAStoppedFollowerInsteadOfItsDisk() throws Exception {
        following.close();
        try (LocalPostgres small = TestPostgres.start("max_slot_wal_keep_size=32MB")) {
            postgres = small;
            prepare(small);
            following.start().stop();
            cache.set(KEYS);
            for (int i = 0; i < 5; i++) {
                small.run(CHANGE_FIRST, "SELECT pg_switch_wal()");
            }
            small.run("CHECKPOINT");
            assertThat(following.ofSlot("wal_status")).containsExactly("lost");
            assertRecoveredFromAGap();
            assertThat(following.status.metrics())
                    .contains("torc_follow_slot_limit_bytes{source=\"" + following.source + "\"} 33554432");
        }
    }

    /** PostgreSQL waits at its end until each stream has confirmed all, which this follower would do in an hour. */
    @Test
    void postgresShutsDownBesideAFollowerAndIsFollowedAgain() throws Exception {
        following.close();
        try (LocalPostgres own = TestPostgres.start()) {
            postgres = own;
            prepare(own);
            following.start().commit(CHANGE_FIRST);
            String pid = TestPostgres.ask(own, "SELECT split_part(pg_read_file('postmaster.pid'), E'\\n', 1)")
                    .getFirst();
            ProcessHandle server = ProcessHandle.of(Long.parseLong(pid)).orElseThrow();

            Signals.send("INT", server.pid());
            await().atMost(TestCache.PATIENCE).until(() -> !server.isAlive());

            cache.set(KEYS);
            own.restart();
            following.commit(CHANGE_FIRST);
            assertThat(cache.existing(KEYS)).containsExactly("product:2", "session:1");
        }
    }

    /** The standby has no slot, and lacks the last commit. No log will ever name the row that has gone back. */
    @Test
    void aPromotedStandbyEndsTheTablesAndIsFollowed() throws Exception {
        following.close();
        try (LocalPostgres primary = TestPostgres.start()) {
            prepare(primary);
            try (LocalPostgres standby = primary.standby(FreePort.find())) {
                String hosts = primary.url().replaceFirst("/postgres$", ",")
                        + standby.url().split("@", -1)[1] + "?targetServerType=primary";
                following.database = Database.at(hosts, null);
                following.start();
                standby.kill();
                following.commit(CHANGE_FIRST);
                cache.set(KEYS);
                cache.setTagged("page", "shows:1");
                cache.setTagged("cart", "user:1");

                primary.kill();
                standby.restart();
                standby.run("SELECT pg_promote()");
                following.catchUp();

                assertThat(TestPostgres.ask(standby, "SELECT sum(price) FROM products"))
                        .containsExactly("0");
                assertThat(cache.existing(KEYS)).containsExactly("session:1");
                assertThat(cache.existing("page", "cart")).containsExactly("cart");
                assertThat(following.status.gaps()).isPositive();

                cache.set(KEYS);
                standby.run(CHANGE_FIRST);
                following.catchUp();
                assertThat(cache.existing(KEYS)).containsExactly("product:2", "session:1");
            }
        }
    }

    /** The pause is longer than the five seconds after which the driver would give a stream up. */
    @Test
    void aPauseOfTheNetworkCostsNeitherTheSlotNorTheTables() throws Exception {
        try (Forwarder network = new Forwarder(TestPostgres.port(postgres))) {
            following.database = TestPostgres.through(network, postgres);
            following.start();
            cache.set(KEYS);
            network.pause();
            postgres.run(CHANGE_FIRST);
            Thread.sleep(7_000);
            network.resume();
            following.catchUp();
            assertThat(cache.existing(KEYS)).containsExactly("product:2", "session:1");

            network.cut();
            following.catchUp();
            assertThat(cache.existing(KEYS)).containsExactly("product:2", "session:1");
            assertThat(following.status.gaps()).isZero();
        }
    }

    @Test
    void aRowThatPostgresCannotSendCostsTheSlotAndNotAllLaterRows() throws Exception {
        following.close();
        postgres = TestPostgres.empty(15);
        prepare(postgres);
        postgres.run(
                "CREATE TABLE others (id int PRIMARY KEY)",
                "ALTER PUBLICATION cached ADD TABLE others WHERE (1 / id > 0)");
        following.start();
        cache.set(KEYS);
        following.commit("INSERT INTO others VALUES (0)", CHANGE_FIRST);
        assertThat(cache.existing(KEYS)).containsExactly("session:1");
        assertThat(following.status.gaps()).isPositive();
    }

    private void assertRecoveredFromAGap() throws IOException {
        assertStartEndsTheTable();
        assertThat(following.status.gaps()).isPositive();

        cache.set(KEYS);
        following.commit(CHANGE_FIRST);
        assertThat(cache.existing(KEYS)).containsExactly("product:2", "session:1");
    }

    @Test
    void aSecondFollowerStandsByAndTakesOver() throws IOException {
        following.start();
        FollowStatus second = new FollowStatus(following.name);
        try (DatabaseFollower _ = following.another(second)) {
            following.catchUp();
            assertThat(second.isActive()).isFalse();
            cache.set(KEYS);

            following.leave();
            following.commit(CHANGE_FIRST);
            await().atMost(TestCache.PATIENCE).until(second::isActive);
            assertThat(cache.existing(KEYS)).containsExactly("product:2", "session:1");
        }
    }

    @Test
    void anotherUsersMessageIsNoHeartbeat() throws IOException {
        long futureMs = System.currentTimeMillis() + Duration.ofDays(1).toMillis();
        following.start().commit("SELECT pg_logical_emit_message(true, 'torc', 'guess " + futureMs + "')");
        assertThat(following.heardMs()).isLessThan(futureMs);
    }
}
