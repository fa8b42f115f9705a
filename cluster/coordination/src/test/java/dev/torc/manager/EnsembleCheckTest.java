package dev.torc.manager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.coordination.CoordinationSettings;
import dev.torc.coordination.Managers;
import dev.torc.coordination.ServerCensus;
import dev.torc.peers.Large;
import dev.torc.peers.OnLinux;
import dev.torc.peers.SilentNetwork;
import dev.torc.topology.Finding;
import dev.torc.topology.Timing;
import dev.torc.topology.manager.Plan;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Large
@OnLinux
class EnsembleCheckTest {
    @Test
    void blockedPortsAndMissingManagersAreReported(@TempDir Path directory) throws Exception {
        SilentNetwork.play(Faults.class, directory);
    }

    public static final class Faults implements SilentNetwork.Scene {
        private static final Managers MANAGERS = Managers.parse("127.0.0.1:2181,127.0.0.1:2182,127.0.0.1:2183");

        @Override
        public void play(SilentNetwork network, Path directory) throws Exception {
            List<ManagerProcess> running = new ArrayList<>(List.of(start(1, directory)));
            assertThat(running).as("without a quorum").noneMatch(ManagerProcess::isReady);
            String alone = MANAGERS.get(1).forClients();
            assertThat(new ServerCensus(CoordinationSettings.open(alone, "shop")).missing())
                    .containsExactly(alone);
            running.add(start(2, directory));
            await(() -> assertThat(running).allMatch(ManagerProcess::isReady));

            Managers.Address third = MANAGERS.get(3);
            try (ClusterObserver all = observe(MANAGERS.connectString());
                    ClusterObserver first = observe(MANAGERS.get(1).forClients())) {
                // The kernel still accepts connections for a frozen process.
                try (var _ = new ServerSocket(third.clientPort(), 50, InetAddress.getByName(third.host()))) {
                    for (ClusterObserver observer : List.of(all, first)) {
                        await(() ->
                                assertThat(observer.look().missingManagers()).containsExactly(third.forClients()));
                    }
                }
                running.add(start(3, directory));
                awaitHealthy(all, running);

                // A follower's ports are idle, so the ensemble itself notices nothing.
                for (int port : List.of(third.quorumPort(), third.electionPort())) {
                    network.cut(port);
                    await(() -> {
                        assertThat(all.look().findings()).containsExactly(blocked(1, port), blocked(2, port));
                        assertThat(running.subList(0, 2)).noneMatch(ManagerProcess::isReady);
                    });
                    network.heal();
                    awaitHealthy(all, running);
                }
            }
        }

        private static Finding blocked(int source, int port) {
            return new Finding(
                    Finding.Kind.MANAGER_LINK,
                    MANAGERS.get(source).forClients(),
                    MANAGERS.get(3).forClients(),
                    port);
        }

        private static void awaitHealthy(ClusterObserver observer, List<ManagerProcess> running) {
            await(() -> {
                ClusterReport report = observer.look();
                assertThat(report.findings()).isEmpty();
                assertThat(report.missingManagers()).isEmpty();
                assertThat(running).allMatch(ManagerProcess::isReady);
            });
        }

        private static void await(ThrowingRunnable assertion) {
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .dontCatchUncaughtExceptions()
                    .ignoreExceptions()
                    .untilAsserted(assertion);
        }

        private static ClusterObserver observe(String servers) throws Exception {
            return new ClusterObserver(new CoordinationSettings(servers, "shop", "secret", null, 10_000), null);
        }

        private static ManagerProcess start(int id, Path directory) throws Exception {
            Plan plan = new Plan(1, 1, Plan.NobodyLeft.REVIEW, true);
            return ManagerProcess.start(new ManagerSettings(
                    id,
                    MANAGERS,
                    directory.resolve("manager-" + id),
                    null,
                    "shop",
                    "secret",
                    null,
                    null,
                    plan,
                    Timing.DEFAULT));
        }
    }
}
