package dev.torc.manager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.coordination.Managers;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.topology.Timing;
import dev.torc.topology.manager.Plan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Large
class ManagerProcessTest {
    @Test
    void anotherManagerTakesOverWhenTheActiveOneEnds(@TempDir Path directory) throws IOException {
        Managers managers = Managers.parse(
                Stream.generate(() -> "127.0.0.1:" + FreePort.find() + ":" + FreePort.find() + ":" + FreePort.find())
                        .limit(3)
                        .collect(Collectors.joining(",")));
        List<ManagerProcess> running = new ArrayList<>();
        try {
            for (int id = 1; id <= 3; id++) {
                running.add(ManagerProcess.start(new ManagerSettings(
                        id,
                        managers,
                        directory.resolve("manager-" + id),
                        null,
                        "shop",
                        "secret",
                        null,
                        null,
                        new Plan(1, 1, Plan.NobodyLeft.REVIEW, true),
                        Timing.DEFAULT)));
            }
            ManagerProcess first = awaitActive(running);
            running.remove(first);
            first.close();
            assertThat(awaitActive(running)).isNotSameAs(first);
        } finally {
            running.forEach(ManagerProcess::close);
        }
    }

    private static ManagerProcess awaitActive(List<ManagerProcess> managers) {
        Awaitility.await()
                .atMost(java.time.Duration.ofSeconds(60))
                .until(() -> managers.stream().anyMatch(ManagerProcess::isActive));
        return managers.stream().filter(ManagerProcess::isActive).findFirst().orElseThrow();
    }
}
