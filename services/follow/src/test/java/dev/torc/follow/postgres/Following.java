package dev.torc.follow.postgres;

import static org.awaitility.Awaitility.await;

import dev.torc.follow.TestCache;
import dev.torc.follow.TestPostgres;
import dev.torc.follow.apply.DatabaseFollower;
import dev.torc.follow.apply.FollowStatus;
import dev.torc.follow.rules.Rule;
import dev.torc.follow.rules.RulesFile;
import dev.torc.nodes.Cluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A cache that follows a database by some rules, through the publication {@code cached}. */
final class Following implements AutoCloseable {
    private static final AtomicInteger COUNT = new AtomicInteger();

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

    private final LocalPostgres postgres;
    private @Nullable DatabaseFollower follower;

    Following(LocalPostgres postgres, String rules) throws IOException {
        this.postgres = postgres;
        this.database = postgres.database();
        this.rules = rules;
    }

    /** Starts a follower, and waits until it has caught up. */
    Following start() throws IOException {
        status = new FollowStatus(name);
        follower = another(status);
        catchUp();
        return this;
    }

    DatabaseFollower another(FollowStatus itsStatus) throws IOException {
        List<Rule> parsed = RulesFile.parse("rules.yml", rules);
        PostgresSource.Options options = new PostgresSource.Options(database, standbys, slot, "cached", replay);
        return DatabaseFollower.start(new PostgresSource(options, parsed, itsStatus), parsed, cluster, itsStatus);
    }

    void catchUp() {
        cache.awaitWatermark(source);
    }

    /** Runs statements, and waits until the watermark has passed them. */
    void commit(String... statements) throws IOException {
        postgres.run(statements);
        catchUp();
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
