package dev.torc.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.server.RunningServer;
import dev.torc.server.ServerReplication;
import dev.torc.server.TestClient;
import dev.torc.server.TorcServer;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server answers REPLICAOF as soon as it has loaded its files, a moment before its replication starts. */
class EarlyReplicaOfTest {
    @Test
    void theStartAddsNoSecondLink(@TempDir Path home) throws IOException {
        try (RunningServer primary = start(home.resolve("primary"), 0);
                RunningServer replica =
                        start(home.resolve("replica"), primary.server().port());
                TestClient client = replica.connect()) {
            assertThat(client.ask("replicaof no one")).isEqualTo("+OK");
            await().until(() -> client.info("role").equals("master"));

            String link = ":" + primary.server().port();
            await().untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
                    .noneMatch(thread -> thread.getName().startsWith("torc-primary-")
                            && thread.getName().endsWith(link)));
        }
    }

    /** @param primaryPort the server follows this one just before its replication starts; 0 for none */
    private static RunningServer start(Path directory, int primaryPort) throws IOException {
        return new RunningServer(Files.createDirectories(directory), new TorcServer.Surroundings() {
            @Override
            public ServerReplication replication(TorcServer server) {
                ReplicationNode node = new ReplicationNode(server);
                InvocationHandler early = (_, method, arguments) -> {
                    if (method.getName().equals("start") && primaryPort != 0) {
                        node.follow("127.0.0.1", primaryPort);
                    }
                    return method.invoke(node, arguments);
                };
                return (ServerReplication) Proxy.newProxyInstance(
                        getClass().getClassLoader(), new Class<?>[] {ServerReplication.class}, early);
            }
        });
    }
}
