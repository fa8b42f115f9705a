package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.TorcProcess;
import dev.torc.acceptance.failover.TestCluster.Shape;
import dev.torc.peers.MysqlServer.Kind;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Writers change a real database, and readers load its rows into a cluster by FETCH, while processes are killed and
 * slots move. When the figure has passed a commit, nobody reads the value from before it.
 *
 * <p>Each fault comes once, in a random order; {@code -Dtorc.rounds=N} plays more.
 */
@Nightly
class FollowerFaultsTest {
    private static final long SEED = Long.getLong("torc.seed", 1);
    private static final int ROUNDS = Integer.getInteger("torc.rounds", 1);
    private static final int MOVED_SLOTS = 3_000;

    private enum Blow {
        FOLLOWER_KILLED,
        PRIMARY_KILLED,
        DATABASE_KILLED,
        SHARD_BACK_FROM_OLD_FILES,
        SLOTS_MOVED,
        TABLE_REWRITTEN
    }

    private final Random random = new Random(SEED);

    @Test
    void nobodyReadsAValueThatTheFigureHasPassed(@TempDir Path home) throws Exception {
        try (VersionedTable table = VersionedTable.InPostgres.start()) {
            play(table, home);
        }
    }

    @ParameterizedTest
    @EnumSource
    void theSameHoldsForTheBinaryLog(Kind kind, @TempDir Path home) throws Exception {
        try (VersionedTable table = VersionedTable.InMysql.start(kind)) {
            play(table, home);
        }
    }

    private void play(VersionedTable table, Path home) throws Exception {
        System.out.println("A follower's faults with -Dtorc.seed=" + SEED);
        Path log = home.resolve("follower.log");
        Path rules = Files.writeString(home.resolve("rules.yml"), VersionedRows.RULES);
        try (TestCluster cluster = new TestCluster(home, new Shape(1, 2, 1, false, false), "--appendonly", "no")) {
            List<String> nodes = cluster.clientPorts().stream()
                    .map(port -> TestCluster.HOST + ":" + port)
                    .toList();
            List<String> follow =
                    List.of("follow", "--database", table.url(), "--server", String.join(",", nodes), rules.toString());
            try (TorcProcess follower = TorcProcess.launched(log, follow);
                    VersionedRows rows = new VersionedRows(table, cluster.clientPorts(), SEED)) {
                for (Blow blow : blows()) {
                    rows.awaitWork();
                    strike(blow, cluster, table, follower, follow, rows);
                    rows.checkAllOnceVouchedFor();
                    assertThat(rows.oldReads()).as("after " + blow).isEmpty();
                }
                assertThat(follower.isRunning()).isTrue();
            }
        } finally {
            System.out.println(Files.exists(log) ? Files.readString(log) : "The follower has not started");
        }
    }

    private List<Blow> blows() {
        List<Blow> blows = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            blows.addAll(List.of(Blow.values()));
        }
        Collections.shuffle(blows, random);
        return blows;
    }

    private void strike(
            Blow blow,
            TestCluster cluster,
            VersionedTable table,
            TorcProcess follower,
            List<String> follow,
            VersionedRows rows)
            throws Exception {
        int shard = random.nextInt(2);
        switch (blow) {
            case FOLLOWER_KILLED -> follower.restart(follow);
            case TABLE_REWRITTEN -> rows.rewriteAll();
            case DATABASE_KILLED -> table.restart();
            case PRIMARY_KILLED -> {
                cluster.node(cluster.members(shard).getFirst()).kill();
                cluster.startMissing();
                cluster.awaitBalance();
            }
            case SHARD_BACK_FROM_OLD_FILES -> goBack(cluster, cluster.members(shard), rows);
            case SLOTS_MOVED -> {
                cluster.move(shard, 1 - shard, MOVED_SLOTS / ROUNDS);
                cluster.awaitBalance();
            }
        }
    }

    /** All nodes of a shard lose what they have done since their snapshots, deletes too. */
    private static void goBack(TestCluster cluster, List<Integer> nodes, VersionedRows rows) throws IOException {
        for (int node : nodes) {
            try (RespConnection connection = cluster.connect(node)) {
                TestCluster.await("a snapshot")
                        .until(() -> !connection.call("SAVE").isError());
            }
        }
        rows.awaitWork();
        nodes.forEach(node -> cluster.node(node).kill());
        cluster.startMissing();
        cluster.awaitBalance();
    }
}
