package dev.torc.app.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.app.logging.LogProvider;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Large
class RestoredDurabilityTest {
    private String managers = "";

    /** Runs {@code torc cluster}, and returns its exit code, a space and its output. */
    private String run(String line) {
        StringWriter out = new StringWriter();
        int code = new CommandLine(new ClusterCommand())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .execute((line + " --managers=" + managers).split(" "));
        return code + " " + out;
    }

    private void backUpWith(String name, int count, Path backup) {
        assertThat(run("config set " + name + " " + count)).startsWith("0 ");
        assertThat(run("backup " + backup)).startsWith("0 ");
        assertThat(run("config unset " + name)).startsWith("0 ");
    }

    @Test
    void aRestoreKeepsTheRequiredNumberOfReplicasOrIsRefused(@TempDir Path directory) throws IOException {
        LogProvider.choose();
        TryPlan plan = TryPlan.of(1, 1, 0, FreePort.forTryCluster(2), directory);
        try (TryCluster _ = TryCluster.start(plan, false, _ -> {})) {
            managers = plan.managers().connectString();
            await().atMost(Duration.ofMinutes(2)).until(() -> run("status").contains("1 of 1"));
            backUpWith("min-replicas-to-ack", 1, directory.resolve("one"));
            backUpWith("min-replicas-to-write", 2, directory.resolve("two"));

            assertThat(run("restore " + directory.resolve("two")))
                    .startsWith("1 ")
                    .contains("the backup has min-replicas-to-write 2, but a shard of the target has 1 replica");
            assertThat(run("restore " + directory.resolve("one")))
                    .startsWith("0 ")
                    .contains("Setting restored: min-replicas-to-ack 1");
            assertThat(run("config get")).containsPattern("min-replicas-to-ack +1 +cluster");
        }
    }
}
