package dev.torc.acceptance.failover;

import static dev.torc.acceptance.failover.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Build;
import dev.torc.acceptance.failover.TestCluster.Shape;
import dev.torc.peers.Directories;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real managers lose their state. The simulator's {@code LostManagersTest} covers many more orders of events. */
@Large
class RestoredManagersTest {
    private static final int KEYS = 300;
    private static final String[] DURABLE = {"--appendfsync", "always"};

    @TempDir
    Path home;

    @Test
    void aReplacedNodeServesNoStaleValuesAndMigratedSlotsKeepTheirKeys() throws Exception {
        try (TestCluster cluster = new TestCluster(home, new Shape(1, 2, 0, false, false), DURABLE)) {
            cluster.addNode(Build.TODAY);
            await("a spare").until(() -> cluster.report().idleSpares().size() == 1);
            write(cluster, "old");
            Directories.copy(cluster.managerDirectory(), home.resolve("copy"));
            int replaced = cluster.primary();
            cluster.operate(
                    "replace", cluster.node(replaced).address(), cluster.node(2).address());
            await("the node is replaced").until(() -> cluster.members(0).equals(List.of(2)));
            cluster.move(0, 1, 500);
            cluster.awaitBalance();
            write(cluster, "new");
            int[] owners = cluster.topology().owners();
            IntStream.range(0, 3).forEach(node -> cluster.node(node).kill());

            cluster.restoreManager(home.resolve("copy"));
            await("the manager sees the copy")
                    .until(() -> cluster.manager().log().contains("is a copy"));
            cluster.startManager(); // a restart must not make it forget
            cluster.startNode(0);
            cluster.startNode(1);

            await("only the shard with a missing node waits")
                    .ignoreExceptions()
                    .until(() -> cluster.report().lineage().waiting().keySet().equals(Set.of("shard-1")));
            assertThat(cluster.operate("status"))
                    .contains(cluster.node(2).address() + " has not reported", "torc cluster continue shard-1");
            cluster.startNode(2);
            assertValues(cluster, "new");

            cluster.restoreManager(Files.createDirectory(home.resolve("empty")));

            assertValues(cluster, "new");
            assertThat(cluster.topology().owners()).isEqualTo(owners);
            write(cluster, "newer");
        }
    }

    /** Without its identity file, the manager cannot recognize the copy, as with a restored disk image. */
    @Nightly
    @Test
    void anOperatorChoosesBetweenDivergedNodes() throws Exception {
        try (TestCluster cluster = new TestCluster(home, new Shape(1, 1, 1, false, false), DURABLE)) {
            int first = cluster.primary();
            int second = 1 - first;
            write(cluster, "old");
            Path copy = home.resolve("copy");
            Directories.copy(cluster.managerDirectory(), copy);
            Files.delete(copy.resolve("identity"));
            cluster.node(first).pause();
            await("a failover").until(() -> cluster.primary() == second);
            await("writes")
                    .ignoreExceptions()
                    .until(() -> !cluster.node(second).call("SET", "ready", "1").isError());
            write(cluster, "new");
            cluster.node(second).stop();
            cluster.restoreManager(copy);
            cluster.node(first).resume();
            await("the outdated primary serves")
                    .ignoreExceptions()
                    .until(() -> cluster.report().isServed() && !cluster.listsReplica("shard-1"));

            cluster.startNode(second);

            String choice = "--with " + cluster.node(second).address();
            await("a conflict")
                    .until(() -> !cluster.report().lineage().waiting().isEmpty());
            await("the conflict is shown").until(() -> cluster.operate("status"), status -> status.contains(choice));
            await("the stale value is gone")
                    .until(() -> cluster.node(first).call("GET", "k0").isError());
            cluster.operate(("continue shard-1 " + choice).split(" "));
            assertValues(cluster, "new");
            cluster.awaitEqualData();
        }
    }

    private static void write(TestCluster cluster, String value) throws IOException {
        assertThat(atPrimaries(cluster, key -> List.of("SET", key, value))).hasSize(KEYS);
    }

    private static void assertValues(TestCluster cluster, String value) throws IOException {
        cluster.awaitComplete();
        assertThat(atPrimaries(cluster, key -> List.of("GET", key)))
                .hasSize(KEYS)
                .containsOnly(value);
    }

    /** Sends a command for each key to every primary, and returns the replies that are no errors. */
    private static List<String> atPrimaries(TestCluster cluster, Function<String, List<String>> command)
            throws IOException {
        List<List<String>> commands =
                IntStream.range(0, KEYS).mapToObj(i -> command.apply("k" + i)).toList();
        List<String> replies = new ArrayList<>();
        Topology topology = cluster.topology();
        for (Shard shard : topology.shards()) {
            try (RespConnection primary =
                    new RespConnection(TestCluster.HOST, topology.primary(shard).port())) {
                primary.callAll(commands).stream()
                        .filter(reply -> !reply.isError())
                        .forEach(reply -> replies.add(reply.text()));
            }
        }
        return replies;
    }
}
