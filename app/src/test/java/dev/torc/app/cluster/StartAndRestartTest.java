package dev.torc.app.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.app.logging.LogProvider;
import dev.torc.manager.ClusterObserver;
import dev.torc.manager.ClusterReport;
import dev.torc.peers.FakeServer;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.topology.Health;
import dev.torc.topology.Lineage;
import dev.torc.topology.Node;
import dev.torc.topology.Places;
import dev.torc.topology.Pulse;
import dev.torc.topology.ShardControl.Upstream;
import dev.torc.topology.SlotTransfers.Progress;
import dev.torc.topology.Topology;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A cluster of one node in this process. */
@Large
class StartAndRestartTest {
    private static final Set<String> WATCHED = Set.of(TryParts.class.getName(), "org.apache.zookeeper.ZooKeeper");
    private static final Set<String> STARTERS = ConcurrentHashMap.newKeySet();

    /** A thread calls {@code childValue} when it creates another one. */
    private static final ThreadLocal<Boolean> SPY = new InheritableThreadLocal<>() {
        @Override
        protected Boolean childValue(Boolean parent) {
            String kind = Thread.currentThread().isVirtual() ? "virtual " : "platform ";
            StackWalker.getInstance().forEach(frame -> {
                if (WATCHED.contains(frame.getClassName())) {
                    STARTERS.add(kind + frame.getClassName());
                }
            });
            return parent;
        }
    };

    private static TryCluster cluster;
    private static ClusterObserver observer;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        LogProvider.choose();
        TryPlan plan = TryPlan.of(1, 0, 0, FreePort.forTryCluster(1), directory);
        SPY.set(true);
        try {
            cluster = TryCluster.start(plan, false, news -> {});
        } finally {
            SPY.remove();
        }
        observer = ManagerAccess.observe(plan);
        TryClusterTest.awaitComplete(observer);
    }

    @AfterAll
    static void stop() {
        observer.close();
        cluster.close();
    }

    /** Virtual threads that load many classes at once can block all their carriers for good. */
    @Test
    void nodesAndTheirClientsOfZooKeeperStartOnPlatformThreads() {
        assertThat(STARTERS)
                .containsExactlyInAnyOrderElementsOf(
                        WATCHED.stream().map(name -> "platform " + name).toList());
    }

    @Test
    void aRestartGoesOnPastSparesThatDoNotKnowTheirUsers() throws IOException {
        try (FakeServer first = new FakeServer();
                FakeServer second = new FakeServer()) {
            Topology spares = Topology.EMPTY.withNodes(List.of(spare("a", first), spare("b", second)));

            assertThat(restart(spares, Map.of("a", pulseOfSpare("a"), "b", pulseOfSpare("b"))))
                    .hasSize(2)
                    .allMatch(line -> line.contains(" was skipped "));
        }
    }

    @Test
    void aRestartLeavesOutASpareThatIsDown() throws IOException {
        try (FakeServer successor = new FakeServer()) {
            Node dead = spare("a", successor);

            assertThat(restart(Topology.EMPTY.withNodes(List.of(dead)), Map.of()))
                    .containsExactly(dead.address() + " is skipped, because it is down and in no shard");
        }
    }

    private static Pulse pulseOfSpare(String id) {
        return new Pulse(id + ".1", 0, 0, 0, true, Upstream.HEARD, "", Progress.NONE, Health.GOOD);
    }

    private static List<String> restart(Topology topology, Map<String, Pulse> pulses) throws IOException {
        RestartCommand restart = new RestartCommand();
        StringWriter out = new StringWriter();
        new CommandLine(restart).setOut(new PrintWriter(out));
        ClusterReport report =
                new ClusterReport(topology, Map.of(), pulses, Map.of(), List.of(), Places.NONE, null, Lineage.NONE);
        assertThat(restart.run(observer, report)).isZero();
        return out.toString().lines().toList();
    }

    @Test
    void aPrimaryHandsOverOnlyWhenItsReplicasAreWarm() throws IOException {
        AtomicInteger coldAnswers = new AtomicInteger(3);
        try (FakeServer warming = new FakeServer();
                FakeServer older = new FakeServer()) {
            List<Node> members = List.of(spare("primary", older), spare("a", older), spare("b", warming));
            warming.answer(_ -> "$6\r\nwarm:" + (coldAnswers.getAndDecrement() > 0 ? 0 : 1) + "\r\n");
            older.answer(_ -> "$5\r\nhz:10\r\n");
            RestartCommand restart = new RestartCommand();
            new CommandLine(restart).setErr(new PrintWriter(new StringWriter()));

            restart.awaitWarm(observer, members);

            assertThat(coldAnswers).hasValue(-1);
        }
    }

    @Test
    void aReplicaThatStaysColdIsNamed() throws IOException {
        try (FakeServer cold = new FakeServer()) {
            List<Node> members = List.of(spare("primary", cold), spare("a", cold));
            cold.answer(_ -> "$6\r\nwarm:0\r\n");
            RestartCommand restart = new RestartCommand();
            StringWriter out = new StringWriter();
            new CommandLine(restart).setOut(new PrintWriter(out)).parseArgs("--patience", "0");

            restart.awaitWarm(observer, members);

            assertThat(out.toString()).contains(cold.port() + " is not warm after 0 s");
        }
    }

    private static Node spare(String id, FakeServer server) {
        server.answer(_ -> "-LOADING this node does not know the users of its cluster yet\r\n");
        return new Node(id, 1, "127.0.0.1", Integer.parseInt(server.port()), 0, "", "");
    }
}
