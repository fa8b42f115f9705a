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
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One of two shards falls silent, refuses commands, and dies. The follower goes on at the other one. */
@Large
class FollowerMissingShardTest {
    private static final String SOURCE = "database:postgres";
    private static final String[] SETTINGS = {"--cluster-require-full-coverage", "no", "--appendonly", "yes"};

    @Test
    void theOtherShardGoesOnAndTheMissingOneCatchesUp(@TempDir Path home) throws Exception {
        Programs.require(LocalPostgres.programs() != null, "PostgreSQL is not installed (Debian's package postgresql)");
        Path log = home.resolve("follower.log");
        Path rules = Files.writeString(home.resolve("rules.yml"), VersionedRows.RULES);
        try (LocalPostgres postgres = LocalPostgres.start(FreePort.find());
                TestCluster cluster = new TestCluster(home, new Shape(1, 2, 0, false, false), SETTINGS)) {
            postgres.run(VersionedRows.TABLE);
            Shard healthy = new Shard(cluster, cluster.members(0).getFirst());
            Shard weak = new Shard(cluster, cluster.members(1).getFirst());
            String node = TestCluster.HOST + ":" + cluster.clientPorts().get(healthy.node);
            List<String> follow = List.of("follow", "--database", postgres.url(), "--server", node, rules.toString());
            try (TorcProcess follower = TorcProcess.launched(log, follow)) {
                List<Shard> both = List.of(healthy, weak);

                fill(both);
                cluster.node(weak.node).pause();
                changeRows(postgres, both, healthy);
                cluster.node(weak.node).resume();
                weak.assertRowEnded();

                fill(both);
                weak.call("CONFIG", "SET", "min-replicas-to-write", "1");
                long changedMs = changeRows(postgres, both, healthy);
                try (RespConnection connection = cluster.connect(weak.node)) {
                    String sinceMs = String.valueOf(System.currentTimeMillis() - changedMs);
                    assertThat(connection
                                    .call("REGION", "FRESH", sinceMs, SOURCE)
                                    .text())
                            .startsWith("STALE");
                }
                weak.call("CONFIG", "SET", "min-replicas-to-write", "0");
                weak.assertRowEnded();

                fill(both);
                weak.call("WAITAOF", "1", "0", "0");
                cluster.node(weak.node).kill();
                follower.restart(follow);
                changeRows(postgres, both, healthy);
                cluster.startMissing();
                weak.assertRowEnded();

                fill(both);
                weak.call("REGION", "MARKS", SOURCE, "LOWER", weak.marks().log() + " 1 0:1:1");
                weak.awaitWatermark();
                assertThat(weak.existing()).as("far behind").isEmpty();
                assertThat(healthy.existing()).hasSize(3);
            }
        } finally {
            System.out.println(Files.exists(log) ? Files.readString(log) : "The follower has not started");
        }
    }

    private static void fill(List<Shard> shards) throws IOException {
        for (Shard shard : shards) {
            shard.awaitWatermark();
            shard.call("SET", shard.item(), "old");
            shard.call("SET", shard.page(), "old", "TAGS", "1", "shows:" + shard.id);
            shard.call("SET", shard.unchangedPage(), "right", "TAGS", "1", "shows:-1");
        }
    }

    /** Changes each shard's row, sees that one shard hears of it, and returns the time after the commit. */
    private static long changeRows(LocalPostgres postgres, List<Shard> shards, Shard hearing) throws IOException {
        postgres.run("UPDATE items SET version = version + 1 WHERE id IN (%d, %d)"
                .formatted(shards.getFirst().id, shards.getLast().id));
        long changedMs = System.currentTimeMillis();
        hearing.assertRowEnded();
        return changedMs;
    }

    /** A shard's only node, with the values of one row. */
    private static final class Shard {
        private final TestCluster cluster;
        private final int node;
        private final int id;

        Shard(TestCluster cluster, int node) throws IOException {
            this.cluster = cluster;
            this.node = node;
            try (RespConnection connection = cluster.connect(node)) {
                this.id = IntStream.range(0, 300)
                        .filter(row -> !connection.call("GET", "item:" + row).isError())
                        .findFirst()
                        .orElseThrow();
            }
        }

        String item() {
            return "item:" + id;
        }

        String page() {
            return "page:{" + item() + "}";
        }

        String unchangedPage() {
            return "other:{" + item() + "}";
        }

        void call(String... words) throws IOException {
            try (RespConnection connection = cluster.connect(node)) {
                connection.expect(words);
            }
        }

        Marks marks() throws IOException {
            try (RespConnection connection = cluster.connect(node)) {
                return Marks.parse(connection
                        .expect("REGION", "MARKS", SOURCE)
                        .items()
                        .get(2)
                        .text());
            }
        }

        void awaitWatermark() {
            long nowMs = System.currentTimeMillis();
            TestCluster.await("the watermark rises").ignoreExceptions().until(() -> marks().heardMs() > nowMs);
        }

        List<String> existing() throws IOException {
            try (RespConnection connection = cluster.connect(node)) {
                return Stream.of(item(), page(), unchangedPage())
                        .filter(key -> connection.expect("EXISTS", key).text().equals("1"))
                        .toList();
            }
        }

        void assertRowEnded() throws IOException {
            awaitWatermark();
            assertThat(existing()).containsExactly(unchangedPage());
        }
    }
}
