package dev.torc.app.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.app.logging.LogProvider;
import dev.torc.app.process.Supervisor;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.util.ServiceUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Large
class HostedManagerTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @Test
    void aManagerReturnsInTheSameProcessAfterZooKeeperAsksToExit(@TempDir Path directory) {
        LogProvider.choose();
        String managers = "127.0.0.1:" + FreePort.find() + ":" + FreePort.find() + ":" + FreePort.find();
        HostedManager manager =
                new HostedManager(ManagerOptions.parse(List.of("--managers=" + managers, "--dir=" + directory)));
        Callable<Boolean> isActive = () -> manager.metrics().orElse("").contains("\ntorc_manager_active 1");
        List<String> news = new CopyOnWriteArrayList<>();
        try (Supervisor _ = new Supervisor("manager", manager, news::add)) {
            await().atMost(PATIENCE).until(isActive);

            assertThatThrownBy(() -> ServiceUtils.requestSystemExit(10)).hasMessageContaining("ZooKeeper has failed");

            await().atMost(PATIENCE).until(() -> !news.isEmpty());
            assertThat(news).singleElement().asString().startsWith("manager failed; started again");
            await().atMost(PATIENCE).until(isActive);
        }
        assertThat(manager.metrics()).isEmpty();
    }
}
