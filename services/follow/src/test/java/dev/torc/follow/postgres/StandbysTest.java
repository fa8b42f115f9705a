package dev.torc.follow.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.follow.TestCache;
import dev.torc.follow.TestPostgres;
import dev.torc.peers.Forwarder;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.Signals;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A named standby that lags, fails or is promoted holds the watermark back, and nothing else. */
@Large
class StandbysTest {
    private static final String RULES = "products: {keys: 'product:{id}'}\noffers: {keys: 'offer:{id}'}";
    private static final String CHANGE_FIRST = "UPDATE products SET price = price + 1 WHERE id = 1";
    private static final String[] KEYS = {"product:1", "product:2", "offer:1"};
    private static final String SLOTS = "SELECT slot_name FROM pg_replication_slots WHERE slot_type = 'logical'";

    private static LocalPostgres primary;
    private static LocalPostgres standby;

    private Following following;
    private TestCache cache;

    @BeforeAll
    static void start() throws IOException {
        primary = shop();
        standby = primary.standby(FreePort.find());
    }

    private static LocalPostgres shop() throws IOException {
        LocalPostgres postgres = TestPostgres.start(
                "hot_standby_feedback=on", "wal_receiver_status_interval=1s", "wal_retrieve_retry_interval=100ms");
        postgres.run(
                "CREATE TABLE products (id int PRIMARY KEY, price int)",
                "INSERT INTO products VALUES (1, 0), (2, 0)",
                "CREATE TABLE offers (id int PRIMARY KEY)",
                "CREATE PUBLICATION cached FOR TABLE products, offers");
        return postgres;
    }

    @AfterAll
    static void stop() {
        standby.close();
        primary.close();
    }

    @BeforeEach
    void prepare() throws IOException {
        prepare(primary, standby);
    }

    private void prepare(LocalPostgres at, LocalPostgres named) throws IOException {
        following = new Following(at, RULES);
        following.standbys.add(named.database());
        cache = following.cache;
    }

    @AfterEach
    void leave() {
        following.close();
    }

    private static void pause(LocalPostgres server) throws IOException {
        server.run("SELECT pg_wal_replay_pause()");
        awaitAnswer(server, "SELECT pg_get_wal_replay_pause_state()", "paused");
    }

    private static void awaitAnswer(LocalPostgres server, String query, String... rows) {
        await().atMost(TestCache.PATIENCE).until(() -> TestPostgres.ask(server, query), List.of(rows)::equals);
    }

    @Test
    void aStandbyThatIsDownStopsNoInvalidationAndGetsItsRowsAgain() throws Exception {
        following.start();
        standby.kill();
        try {
            cache.set(KEYS);
            following.assertWatermarkStaysBefore(CHANGE_FIRST);
            assertThat(cache.existing(KEYS)).containsExactly("product:2", "offer:1");

            following.stop();
            following.begin();
            following.awaitProblem("the standby " + standby.database() + " fails");
            cache.set(KEYS);
        } finally {
            standby.restart();
        }
        following.catchUp();
        assertThat(cache.existing(KEYS)).containsExactly("product:2", "offer:1");
    }

    @Test
    void theSlotMovesOnWithoutAStandbyAndANewFollowerKnowsWhatIsOwed() throws Exception {
        following.replay = Duration.ZERO;
        following.start();
        pause(standby);
        try {
            following.assertWatermarkStaysBefore(CHANGE_FIRST);
            String end =
                    TestPostgres.ask(primary, "SELECT pg_current_wal_lsn()").getFirst();
            await().atMost(TestCache.PATIENCE)
                    .until(() -> following.ofSlot("confirmed_flush_lsn > '" + end + "'"), List.of("t")::equals);
            following.stop();
            cache.set(KEYS);
            following.begin();
            following.assertWatermarkStaysBefore("SELECT 1");
            assertThat(cache.existing(KEYS)).containsExactly(KEYS);
            following.stop();
        } finally {
            standby.run("SELECT pg_wal_replay_resume()");
        }
        following.start();
        assertThat(cache.existing(KEYS)).isEmpty();
    }

    @Test
    void aMigrationIsInvalidatedAgainWhenTheStandbyShowsIt() throws Exception {
        following.start();
        pause(standby);
        try {
            cache.set(KEYS);
            following.assertWatermarkStaysBefore("ALTER TABLE offers ADD rank int DEFAULT 5");
            following.awaitGone("offer:1");
            cache.set(KEYS);
        } finally {
            standby.run("SELECT pg_wal_replay_resume()");
        }
        following.catchUp();
        assertThat(cache.existing(KEYS)).containsExactly("product:1", "product:2");
    }

    @Test
    void aStandbyThatLagsDoesNotWaitForOneThatIsSilent() throws Exception {
        try (Forwarder network = new Forwarder(TestPostgres.port(standby))) {
            following.standbys.addFirst(TestPostgres.through(network, standby));
            following.start();
            network.pause();
            pause(standby);
            try {
                following.assertWatermarkStaysBefore(CHANGE_FIRST);
                cache.set(KEYS);
            } finally {
                standby.run("SELECT pg_wal_replay_resume()");
            }
            following.awaitGone("product:1");
            following.assertWatermarkStaysBefore("SELECT 1");
            network.resume();
            following.catchUp();
            assertThat(cache.existing(KEYS)).containsExactly("product:2", "offer:1");
        }
    }

    @Test
    void aServerThatIsNoCopyOfThePrimaryHoldsTheWatermarkBack() throws Exception {
        following.standbys.add(TestPostgres.empty().database());
        following.begin();
        following.awaitProblem("neither a standby nor the primary");
        cache.set(KEYS);
        following.assertWatermarkStaysBefore(CHANGE_FIRST);
        assertThat(cache.existing(KEYS)).containsExactly("product:2", "offer:1");
    }

    /** Aurora's readers refuse this function. */
    @Test
    void aStandbyNeedNotTellItsPlaceInTheLog() throws Exception {
        primary.run("CREATE USER cache REPLICATION", "REVOKE ALL ON FUNCTION pg_last_wal_replay_lsn FROM PUBLIC");
        awaitAnswer(standby, "SELECT has_function_privilege('public', 'pg_last_wal_replay_lsn()', 'execute')", "f");
        following.database = Database.at(primary.url().replace("postgres@", "cache@"), null);
        following.standbys.set(0, Database.at(standby.url().replace("postgres@", "cache@"), null));
        following.start();
        cache.set(KEYS);
        following.commit(CHANGE_FIRST);
        assertThat(cache.existing(KEYS)).containsExactly("product:2", "offer:1");
    }

    @Test
    void afterASwitchoverTheNamedStandbyIsFollowedAndTheOldSlotIsDropped() throws Exception {
        following.close();
        try (LocalPostgres first = shop();
                LocalPostgres second = first.standby(FreePort.find())) {
            prepare(second, second);
            following.database = Database.at(
                    first.url().replaceFirst("/postgres$", ",") + second.url().split("@", -1)[1]
                            + "?targetServerType=primary",
                    null);
            following.start();

            Path data = shutDown(first);
            second.run("SELECT pg_promote()", "SELECT pg_create_physical_replication_slot('first', true)");
            following.catchUp();
            cache.set(KEYS);
            following.commit(CHANGE_FIRST);
            assertThat(cache.existing(KEYS)).containsExactly("product:2", "offer:1");

            following.stop();
            Files.createFile(data.resolve("standby.signal"));
            Files.writeString(
                    data.resolve("postgresql.auto.conf"),
                    "primary_slot_name = 'first'\nprimary_conninfo = 'host=127.0.0.1 user=postgres port="
                            + URI.create(second.url()).getPort() + "'\n");
            first.restart();
            String holdsVacuum = "SELECT catalog_xmin IS NOT NULL FROM pg_replication_slots WHERE slot_name = 'first'";
            awaitAnswer(second, holdsVacuum, "t");
            assertACopyThatKeepsUpStays(first);

            following.start();
            awaitAnswer(first, SLOTS);
            awaitAnswer(second, holdsVacuum, "f");
            assertThat(TestPostgres.ask(second, SLOTS)).containsExactly(following.slot);
        }
    }

    private void assertACopyThatKeepsUpStays(LocalPostgres server) throws SQLException {
        long position =
                Long.parseLong(TestPostgres.ask(server, "SELECT confirmed_flush_lsn - '0/0' FROM pg_replication_slots")
                        .getFirst());
        try (LeftoverSlots leftovers =
                new LeftoverSlots(server.database(), List.of(), new ReplicationSlot(following.slot), Duration.ZERO)) {
            leftovers.dropBefore(position);
        }
        assertThat(TestPostgres.ask(server, SLOTS)).containsExactly(following.slot);
    }

    /** Stops a server after its standbys have all of its log. Returns its folder. */
    private static Path shutDown(LocalPostgres postgres) throws Exception {
        Path data = Path.of(TestPostgres.ask(postgres, "SHOW data_directory").getFirst());
        long pid = Long.parseLong(
                Files.readAllLines(data.resolve("postmaster.pid")).getFirst());
        ProcessHandle server = ProcessHandle.of(pid).orElseThrow();
        Signals.send("INT", pid);
        await().atMost(TestCache.PATIENCE).until(() -> !server.isAlive());
        return data;
    }
}
