package dev.torc.follow.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.follow.TestCache;
import dev.torc.follow.TestPostgres;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** PostgreSQL sends a commit before its readers see it. A load in that gap must not keep the old row. */
@Large
class LateVisibilityTest {
    private static final String RULES = "products: {keys: 'product:{id}'}\noffers: {keys: 'offer:{id}'}";
    private static final String PRICE = "SELECT price FROM products";

    private static LocalPostgres postgres;

    /** Only a transaction that asks for it waits for the synchronous standby, which never comes. */
    @BeforeAll
    static void start() throws IOException {
        postgres = TestPostgres.start("synchronous_standby_names=absent", "synchronous_commit=local");
        postgres.run(
                "CREATE TABLE products (id int PRIMARY KEY, price int)",
                "CREATE TABLE offers (id int PRIMARY KEY)",
                "INSERT INTO products VALUES (1, 0)",
                "CREATE PUBLICATION cached FOR TABLE products, offers");
    }

    @AfterAll
    static void stop() {
        postgres.close();
    }

    @Test
    void aCommitThatWaitsForAStandbyIsInvalidatedWhenReadersSeeIt() throws Exception {
        try (Following following = new Following(postgres, RULES).start()) {
            List<String> old = TestPostgres.ask(postgres, PRICE);
            FutureTask<Boolean> commit = new FutureTask<>(() -> {
                postgres.run("SET synchronous_commit = on", "UPDATE products SET price = price + 1");
                return true;
            });
            Thread.ofPlatform().daemon().start(commit);
            following.awaitProblem("does not show a commit yet");

            assertThat(TestPostgres.ask(postgres, PRICE)).isEqualTo(old);
            following.cache.set("product:1", "offer:1");
            postgres.run("INSERT INTO offers VALUES (1)");
            following.awaitGone("offer:1");
            postgres.run("SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'");
            assertThat(commit.get()).isTrue();
            following.catchUp();

            assertThat(TestPostgres.ask(postgres, PRICE)).isNotEqualTo(old);
            assertThat(following.cache.existing("product:1")).isEmpty();
        }
    }

    @Test
    void aCommitIsInvalidatedWhenTheNamedStandbyHasReplayedIt() throws Exception {
        try (LocalPostgres standby = postgres.standby(FreePort.find());
                Following following = new Following(postgres, RULES)) {
            following.standbys.add(standby.database());
            following.start();
            standby.run("SELECT pg_wal_replay_pause()");
            await().atMost(TestCache.PATIENCE)
                    .until(() -> TestPostgres.ask(standby, "SELECT pg_get_wal_replay_pause_state()")
                            .contains("paused"));
            postgres.run("UPDATE products SET price = price + 1");
            following.awaitProblem("has not replayed a commit yet");

            following.cache.set("product:1");
            standby.run("SELECT pg_wal_replay_resume()");
            following.catchUp();

            assertThat(TestPostgres.ask(standby, PRICE)).isEqualTo(TestPostgres.ask(postgres, PRICE));
            assertThat(following.cache.existing("product:1")).isEmpty();
        }
    }
}
