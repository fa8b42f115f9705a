package dev.torc.follow.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.follow.TestCache;
import dev.torc.follow.TestPostgres;
import dev.torc.follow.apply.DatabaseFollower;
import dev.torc.follow.apply.FollowStatus;
import dev.torc.follow.rules.Rule;
import dev.torc.follow.rules.RulesFile;
import dev.torc.nodes.Cluster;
import dev.torc.store.marks.Marks;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A cache that follows a database by some rules, through the publication {@code cached}. */
final class Following implements AutoCloseable {
    private static final AtomicInteger COUNT = new AtomicInteger();
    private static final Duration LEFTOVER_PAUSE = Duration.ofMillis(500);

    final TestCache cache = new TestCache();
    final String name = "test-" + COUNT.incrementAndGet();
    final String slot = PostgresSource.slotOf(name);
    final String source = "database:" + name;
    final List<Database> standbys = new ArrayList<>();
    Duration replay = Duration.ofHours(1);
    FollowStatus status = new FollowStatus(name);
    Cluster cluster = cache.cluster();
    Database database;
    String rules;
    boolean allowsUnboundedSlot;

    private final LocalPostgres postgres;
    private @Nullable DatabaseFollower follower;

    Following(LocalPostgres postgres, String rules) throws IOException {
        this.postgres = postgres;
        this.database = postgres.database();
        this.rules = rules;
    }

    /** Starts a follower, and waits until it has caught up. */
    Following start() throws IOException {
        begin();
        catchUp();
        return this;
    }

    /** Starts a follower whose watermark may stand still. */
    void begin() throws IOException {
        status = new FollowStatus(name);
        follower = another(status);
        await().atMost(TestCache.PATIENCE)
                .until(() -> status.isActive() && !cache.marks(source).equals(Marks.NONE));
    }

    DatabaseFollower another(FollowStatus itsStatus) throws IOException {
        List<Rule> parsed = RulesFile.parse("rules.yml", rules);
        PostgresSource.Options options =
                new PostgresSource.Options(database, standbys, slot, "cached", replay, allowsUnboundedSlot);
        return DatabaseFollower.start(
                new PostgresSource(options, parsed, itsStatus, LEFTOVER_PAUSE), parsed, cluster, itsStatus);
    }

    void catchUp() {
        cache.awaitWatermark(source);
    }

    /** Runs statements, and waits until the watermark has passed them. */
    void commit(String... statements) throws IOException {
        postgres.run(statements);
        catchUp();
    }

    /** Waits until the follower has invalidated some keys, whether the watermark rises or not. */
    void awaitGone(String... keys) {
        await().atMost(TestCache.PATIENCE).until(() -> cache.existing(keys).isEmpty());
    }

    /** Waits until the shard has stored that the follower has read all that is in the log now. */
    void awaitRead() throws SQLException {
        long end = Long.parseLong(TestPostgres.ask(postgres, "SELECT pg_current_wal_lsn() - '0/0'")
                .getFirst());
        await().atMost(TestCache.PATIENCE)
                .until(() -> cache.marks(source).byPartition().values().stream().anyMatch(mark -> mark.offset() > end));
    }

    /** Commits a change, and checks that the follower reads on while the watermark stays before the change. */
    void assertWatermarkStaysBefore(String... statements) throws IOException, SQLException {
        postgres.run(statements);
        long afterMs = System.currentTimeMillis();
        awaitRead();
        awaitRead();
        assertThat(heardMs()).isLessThanOrEqualTo(afterMs);
    }

    long heardMs() {
        return cache.marks(source).heardMs();
    }

    void awaitProblem(String words) {
        await().atMost(TestCache.PATIENCE)
                .until(status::problem, problem -> problem != null && problem.contains(words));
    }

    /** Stops the follower, and waits until its slot is free. */
    void stop() {
        leave();
        await().atMost(TestCache.PATIENCE).until(() -> !ofSlot("active").contains("t"));
    }

    /** Stops the follower. Another one may take its slot. */
    void leave() {
        DatabaseFollower stopped = follower;
        if (stopped != null) {
            stopped.close();
            follower = null;
            await().atMost(TestCache.PATIENCE).until(() -> !stopped.isAlive());
        }
    }

    List<String> ofSlot(String expression) throws Exception {
        return TestPostgres.ask(
                postgres, "SELECT " + expression + " FROM pg_replication_slots WHERE slot_name = '" + slot + "'");
    }

    @Override
    public void close() {
        leave();
        cache.close();
    }
}
