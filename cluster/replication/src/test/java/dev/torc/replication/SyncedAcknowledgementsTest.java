package dev.torc.replication;

import static dev.torc.replication.FollowTest.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.server.ServerReplication;
import dev.torc.server.TorcServer;
import dev.torc.storage.Storage;
import dev.torc.storage.StorageFile;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With {@code appendfsync always}, a write counts when the replica's disk has it. */
class SyncedAcknowledgementsTest {
    private static final int WRITES = 50;
    private static final Duration HEARTBEAT = Duration.ofMillis(100);

    /** Each sync takes 5 ms, whatever the real disk does. So it ends after the replica's first acknowledgement. */
    private static final class SteadyDisk implements TorcServer.Surroundings {
        @Override
        public ServerReplication replication(TorcServer server) {
            return new Node.WithReplication().replication(server);
        }

        @Override
        public Storage openStorage(Path folder, boolean alone) throws IOException {
            return steady(Storage.class, TorcServer.Surroundings.super.openStorage(folder, alone));
        }

        private static <T> T steady(Class<T> type, T inner) {
            return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, method, args) -> {
                if (method.getName().equals("sync")) {
                    Thread.sleep(5);
                    return null;
                }
                try {
                    Object result = method.invoke(inner, args);
                    return result instanceof StorageFile file ? steady(StorageFile.class, file) : result;
                } catch (InvocationTargetException e) {
                    throw Objects.requireNonNull(e.getCause());
                }
            }));
        }
    }

    /** One quick series of writes shows it, and a busy machine may need several attempts for that. */
    @Test
    void aWriteDoesNotWaitForTheNextHeartbeat(@TempDir Path directory) throws IOException {
        String[] settings = {"appendonly yes", "appendfsync always", "replica-ack-timeout 60000"};
        try (Node primary = new Node(directory, "primary", new SteadyDisk(), settings);
                Node replica = new Node(directory, "replica", new SteadyDisk(), settings)) {
            replica.follow(primary);
            assertThat(primary.ask("config set min-replicas-to-ack 1")).isEqualTo("+OK");
            awaitTrue(() -> primary.ask("set a 0").equals("+OK"));

            awaitTrue(() -> {
                long startNs = System.nanoTime();
                for (int i = 0; i < WRITES; i++) {
                    assertThat(primary.ask("incr a")).startsWith(":");
                }
                return System.nanoTime() - startNs < WRITES * HEARTBEAT.toNanos() / 2;
            });
        }
    }
}
