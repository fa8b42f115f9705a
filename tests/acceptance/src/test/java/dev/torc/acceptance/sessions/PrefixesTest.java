package dev.torc.acceptance.sessions;

import static dev.torc.acceptance.sessions.SessionCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.peers.Large;
import dev.torc.prefixes.PrefixesCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** {@code torc prefixes} at a cluster's nodes and at the machines' ports, with reads at replicas. */
@Large
class PrefixesTest {
    private static final String ADMIN = ":" + SessionCluster.ADMIN_PASSWORD;
    private static final String APPLICATION = ":" + SessionCluster.APPLICATION_PASSWORD;

    private static NodeClient connect(int port, String password) throws IOException {
        return new NodeAccess(password, null).connect(NodeAccess.node(SessionCluster.HOST, port, false));
    }

    private static void run(NodeClient client, int times, IntFunction<String> command) throws IOException {
        for (int from = 0; from < times; from += 1_000) {
            client.askAll(IntStream.range(from, Math.min(times, from + 1_000))
                    .mapToObj(i -> NodeClient.words((Object[]) command.apply(i).split(" ")))
                    .toList());
        }
    }

    private static JsonNode prefixes(String login, int port, String... options) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        String address = "redis://" + login + "@" + SessionCluster.HOST + ":" + port;
        assertThat(new CommandLine(new PrefixesCommand())
                        .setOut(out)
                        .setErr(out)
                        .execute(Stream.concat(Stream.of("--json", "--server", address), Stream.of(options))
                                .toArray(String[]::new)))
                .as(text::toString)
                .isZero();
        return new ObjectMapper().readTree(text.toString());
    }

    private static long figure(JsonNode report, String prefix, String name) {
        return report.get("prefixes")
                .valueStream()
                .filter(row -> row.get("prefix").asString().equals(prefix))
                .mapToLong(row -> row.get(name).asLong())
                .sum();
    }

    private static List<JsonNode> fromEverywhere(SessionCluster cluster, int nodePort) {
        return List.of(
                prefixes(ADMIN, nodePort), prefixes(APPLICATION, cluster.port(0)), prefixes(ADMIN, cluster.port(1)));
    }

    @Test
    void everyAddressReportsTheWholeClusterOnce(@TempDir Path home) throws IOException {
        try (SessionCluster cluster = new SessionCluster(home, "local-reads yes", "maxmemory-policy volatile-cache");
                NodeClient primary = connect(cluster.primary().node().port(), SessionCluster.ADMIN_PASSWORD);
                NodeClient replica = connect(cluster.replica().node().port(), SessionCluster.ADMIN_PASSWORD);
                NodeClient port = connect(cluster.replica().port(), SessionCluster.APPLICATION_PASSWORD)) {
            int nodePort = cluster.primary().node().port();
            SessionCluster.Machine replicaMachine = cluster.replica();
            run(port, 1_000, i -> "SET user:" + i + " x");
            run(port, 500, i -> "SET page:" + i + " x");
            run(port, 100, _ -> "RPUSH queue:default " + "j".repeat(1_000));
            await().until(() -> replica.info("replication").number("read_lease_held") == 1);
            for (int i = 0; i < 1_200; i++) {
                port.ask("GET", "user:" + i);
            }
            assertThat(replica.info("replication").number("local_reads_served")).isPositive();
            for (JsonNode report : fromEverywhere(cluster, nodePort)) {
                assertThat(List.of("keys", "hits", "misses"))
                        .map(name -> figure(report, "user:*", name))
                        .containsExactly(1_000L, 1_000L, 200L);
                assertThat(report.get("missing")).isEmpty();
            }

            Path secret = Files.writeString(home.resolve("secret"), SessionCluster.MANAGER_PASSWORD);
            assertThat(figure(prefixes(ADMIN, nodePort, "--cluster-password-file=" + secret), "user:*", "keys"))
                    .as("with the login of the options file")
                    .isEqualTo(1_000);

            primary.ask("ACL", "SETUSER", "pages", "on", ">secret", "~page:*", "+@read", "+@connection");
            await().ignoreExceptions()
                    .untilAsserted(() -> assertThat(
                                    prefixes("pages:secret", cluster.port(0)).findValuesAsString("prefix"))
                            .containsExactly("page:*"));

            cluster.addShard(1);
            run(port, 100_000, i -> i % 20 == 0 ? "GET page:" + i / 20 % 1_000 : "GET user:" + i % 1_000);
            for (JsonNode report : fromEverywhere(cluster, nodePort)) {
                assertThat(figure(report, "page:*", "hits")).isCloseTo(2_500, withinPercentage(10));
                assertThat(figure(report, "page:*", "misses")).isEqualTo(2_500);
                assertThat(figure(report, "user:*", "hits")).isCloseTo(96_000, withinPercentage(1));
                assertThat(figure(report, "queue:*", "unevictable_bytes")).isBetween(100_000L, 150_000L);
            }
            await().untilAsserted(() -> assertThat(fromEverywhere(cluster, nodePort))
                    .allMatch(report -> figure(report, "user:*", "keys") == 1_000));
            assertThat(prefixes("pages:secret", cluster.port(0)).findValuesAsString("prefix"))
                    .containsExactly("page:*");

            cluster.kill(replicaMachine);
            int survivor = cluster.port(0) == replicaMachine.port() ? cluster.port(1) : cluster.port(0);
            for (JsonNode report : List.of(prefixes(ADMIN, nodePort), prefixes(APPLICATION, survivor))) {
                assertThat(report.get("missing").findValuesAsString("node"))
                        .containsExactly(SessionCluster.HOST + ":"
                                + replicaMachine.network().port());
                assertThat(figure(report, "user:*", "keys")).isEqualTo(1_000);
            }
        }
    }
}
