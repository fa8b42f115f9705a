package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.TorcProcess;
import dev.torc.acceptance.failover.TestCluster.Shape;
import dev.torc.follow.postgres.LocalPostgres;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import dev.torc.peers.RespConnection;
import dev.torc.store.marks.Marks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rules name a spread and a pinned database of a cluster with two shards, and keys under a placement rule. */
@Large
class FollowerDatabasesTest {
    private static final String[] SETTINGS = {"--cluster-databases", "2", "--cluster-whole-databases", "1"};
    private static final int ROWS = 20;
    private static final String RULES = """
            spread: {keys: "k:{id}", database: 1}
            pinned: {keys: "k:{id}", database: 16}
            """;

    @Test
    void keysEndOnlyInTheDatabaseOfTheirRule(@TempDir Path home) throws Exception {
        Programs.require(LocalPostgres.programs() != null, "PostgreSQL is not installed (Debian's package postgresql)");
        Path rules = Files.writeString(home.resolve("rules.yml"), RULES);
        try (LocalPostgres postgres = LocalPostgres.start(FreePort.find());
                TestCluster cluster = new TestCluster(home, new Shape(1, 2, 0, false, false), SETTINGS);
                RespConnection one = cluster.connect(cluster.members(0).getFirst());
                RespConnection other = cluster.connect(cluster.members(1).getFirst())) {
            postgres.run(
                    "CREATE TABLE spread (id int PRIMARY KEY); CREATE TABLE pinned (id int PRIMARY KEY)",
                    "CREATE PUBLICATION torc_postgres FOR ALL TABLES");
            List<RespConnection> shards = List.of(one, other);
            String node = TestCluster.HOST + ":"
                    + cluster.clientPorts().get(cluster.members(0).getFirst());
            List<String> follow = List.of("follow", "--database", postgres.url(), "--server", node, rules.toString());
            try (TorcProcess _ = TorcProcess.launched(home.resolve("follower.log"), follow)) {
                catchUp(shards);
                for (String database : List.of("0", "1", "16")) {
                    fill(shards, database);
                }
                assertThat(sizes(shards)).containsExactly(20, 20, 20);

                postgres.run(
                        "INSERT INTO spread SELECT generate_series(1, 10)",
                        "INSERT INTO pinned SELECT generate_series(1, 15)");
                catchUp(shards);
                assertThat(sizes(shards)).containsExactly(20, 10, 5);

                postgres.run("TRUNCATE spread, pinned");
                catchUp(shards);
                assertThat(sizes(shards)).containsExactly(20, 0, 0);

                // The follower has read the placement before this rule, which takes keys to another shard.
                fill(shards, "1");
                one.expect("TORC", "PLACEMENT", "ADD", "1", "PREFIX", "k:");
                catchUp(shards);
                TestCluster.await("the moved keys are cleaned up")
                        .until(() -> sizes(shards).get(1) <= ROWS);
                fill(shards, "1");
                postgres.run("INSERT INTO spread SELECT generate_series(1, 12)");
                catchUp(shards);
                assertThat(sizes(shards)).containsExactly(20, 8, 0);

                postgres.run("TRUNCATE spread");
                catchUp(shards);
                assertThat(sizes(shards)).containsExactly(20, 0, 0);
            }
        }
    }

    /** Offers each key to each shard. Only the key's own shard takes it. */
    private static void fill(List<RespConnection> shards, String database) throws IOException {
        for (RespConnection shard : shards) {
            shard.expect("SELECT", database);
            for (int id = 1; id <= ROWS; id++) {
                shard.call("SET", "k:" + id, "old");
            }
        }
    }

    private static List<Integer> sizes(List<RespConnection> shards) {
        return IntStream.of(0, 1, 16)
                .mapToObj(database -> shards.stream()
                        .mapToInt(shard -> {
                            shard.expect("SELECT", String.valueOf(database));
                            return Integer.parseInt(shard.expect("DBSIZE").text());
                        })
                        .sum())
                .toList();
    }

    private static void catchUp(List<RespConnection> shards) {
        long nowMs = System.currentTimeMillis();
        for (RespConnection shard : shards) {
            TestCluster.await("the watermark rises").until(() -> heardMs(shard) > nowMs);
        }
    }

    private static long heardMs(RespConnection shard) {
        return Marks.parse(shard.expect("REGION", "MARKS", "database:postgres")
                        .items()
                        .get(2)
                        .text())
                .heardMs();
    }
}
