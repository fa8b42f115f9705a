package dev.torc.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.console.users.Trusted;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.LocalServers;
import dev.torc.nodes.NodeAccess;
import dev.torc.peers.Large;
import dev.torc.replication.ReplicationNode;
import dev.torc.server.RunningServer;
import dev.torc.topology.Node;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Large
class OwnLoginTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Test
    void theOverviewWarnsOfARevokedLoginAndRecoversWithTheNewPassword(@TempDir Path directory) throws Exception {
        AtomicReference<String> password = new AtomicReference<>("old");
        try (LocalServers servers = new LocalServers(directory, RunningServer.replicating(ReplicationNode::new));
                HttpClient http = HttpClient.newHttpClient()) {
            Node primary = servers.start("user monitor on >old ~* +@all");
            Console console = new Console(new Console.Options(
                    Cluster.at("redis://monitor:old@" + primary.address()),
                    Set.of(),
                    false,
                    () -> Trusted.THIS_MACHINE,
                    "",
                    (_, _) -> {
                        throw new IOException("there are no managers in this test");
                    },
                    "",
                    List.of(),
                    () -> new NodeAccess(password.get(), null, "monitor")));
            try (ConsoleServer server = new ConsoleServer("127.0.0.1", 0, console)) {
                HttpRequest request = HttpRequest.newBuilder(
                                URI.create("http://127.0.0.1:" + server.port() + "/v1/cluster"))
                        .build();
                Callable<String> overview =
                        () -> http.send(request, BodyHandlers.ofString()).body();
                await().atMost(PATIENCE).until(overview, body -> body.contains(primary.address()));

                LocalServers.ask(primary, "ACL", "SETUSER", "monitor", "resetpass", ">new");
                await().atMost(PATIENCE)
                        .untilAsserted(() -> assertThat(overview.call()).contains("may be outdated", "WRONGPASS"));

                Node replica = servers.start("replicaof 127.0.0.1 " + primary.port());
                password.set("new");
                await().atMost(PATIENCE)
                        .untilAsserted(() -> assertThat(overview.call())
                                .contains(replica.address())
                                .doesNotContain("may be outdated"));
            }
        }
    }
}
