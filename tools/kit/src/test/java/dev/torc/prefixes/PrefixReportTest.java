package dev.torc.prefixes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.awaitility.Awaitility.await;

import dev.torc.nodes.LocalServers;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.InfoReply;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrefixReportTest {
    private LocalServers servers;
    private Node node;
    private NodeClient client;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        servers = new LocalServers(directory);
        node = servers.start("save \"\"", "appendonly no", "compression no", "maxmemory-policy volatile-cache");
        client = LocalServers.ACCESS.connect(node);
    }

    @AfterEach
    void stop() {
        client.close();
        servers.close();
    }

    private void run(int times, IntFunction<String> command) throws IOException {
        for (int from = 0; from < times; from += 1_000) {
            client.askAll(IntStream.range(from, Math.min(times, from + 1_000))
                    .mapToObj(i -> NodeClient.words((Object[]) command.apply(i).split(" ")))
                    .toList());
        }
    }

    private static PrefixReport report(NodeAccess access, List<Node> primaries, List<Node> replicas)
            throws IOException {
        return PrefixReport.collect(primaries, replicas, (at, command) -> {
            try (NodeClient open = access.connect(at)) {
                return open.attempt((Object[]) command);
            }
        });
    }

    private PrefixReport report() throws IOException {
        return report(LocalServers.ACCESS, List.of(node), List.of());
    }

    private PrefixUsage row(String prefix) throws IOException {
        return report().rows().stream()
                .filter(row -> row.prefix().equals(prefix))
                .findAny()
                .orElseThrow();
    }

    @Test
    void smallKeyspacesAreExactInEachDatabase() throws IOException {
        run(1_000, i -> "SET user:" + i + " x");
        run(1_500, i -> "GET user:" + i);
        client.ask("EVAL", "return redis.call('GET', KEYS[1])", 1, "user:1");
        client.select(3);
        run(10, i -> "RPUSH queue:default " + i);
        run(5, i -> "GET user:" + i);

        assertThat(report().rows())
                .extracting(
                        PrefixUsage::prefix,
                        PrefixUsage::database,
                        PrefixUsage::keys,
                        PrefixUsage::hits,
                        PrefixUsage::misses)
                .containsExactly(
                        tuple("user:*", 0, 1_000L, 1_001L, 500L),
                        tuple("queue:*", 3, 1L, 0L, 0L),
                        tuple("user:*", 3, 0L, 0L, 5L));
        assertThat(row("user:*").unevictableShare()).isZero();
        assertThat(row("queue:*").unevictableShare()).isOne();
    }

    @Test
    void countersSurviveAFlushButNotAReset() throws IOException {
        run(10, i -> "SET user:" + i + " x");
        run(10, i -> "GET user:" + i);
        PrefixReport before = report();
        client.ask("FLUSHALL");
        run(3, i -> "GET user:" + i);

        assertThat(report().rows()).containsExactly(new PrefixUsage("user:*", 0, 0, 0, 0, 10, 3, 0, 0));
        assertThat(report().since(before).rows()).containsExactly(new PrefixUsage("user:*", 0, 0, 0, 0, 0, 3, 0, 0));

        client.ask("CONFIG", "RESETSTAT");
        assertThat(report().rows()).isEmpty();
        run(20, i -> "GET user:" + i);
        assertThat(report().since(before).rows()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"volatile-cache", "allkeys-lru", "noeviction"})
    void oneHugeKeyIsFoundAmongManyAlsoAfterALoad(String policy) throws IOException {
        client.ask("CONFIG", "SET", "maxmemory-policy", policy);
        client.ask("DEBUG", "POPULATE", 140_000, "page");
        run(10_000, i -> "SET {tagged}:" + i + " x");
        run(2_000, _ -> "RPUSH celery " + "j".repeat(1_000));

        for (int round = 0; round < 2; round++) {
            assertThat(row("celery").keys()).isOne();
            assertThat(row("celery").bytes()).isBetween(2_000_000L, 3_000_000L);
            assertThat(row("celery").unevictableShare()).isEqualTo(policy.equals("allkeys-lru") ? 0 : 1);
            assertThat(row("page:*").keys()).isCloseTo(140_000, withinPercentage(2));
            assertThat(row("{tagged}:*").keys()).isCloseTo(10_000, withinPercentage(15));
            client.ask("DEBUG", "RELOAD");
        }
    }

    @Test
    void evictionsAndExpirationsAddUpToInfo() throws IOException {
        run(100, i -> "SET lock:" + i + " x PX 1");
        await().until(() -> client.info("stats").number("expired_keys") == 100);
        client.ask("CONFIG", "SET", "maxmemory", "2mb");
        run(5_000, i -> "SET page:" + i + " " + "x".repeat(1_000));

        await().untilAsserted(() -> {
            InfoReply info = client.info("stats");
            assertThat(row("page:*").evictions()).isPositive().isEqualTo(info.number("evicted_keys"));
        });
        assertThat(row("lock:*").expirations()).isEqualTo(100);
    }

    @Test
    void usersSeeOnlyPrefixesThatTheyMayRead() throws IOException {
        for (String prefix : List.of("shop:cart:", "shop:user:", "blog:", "log:", "")) {
            run(20, i -> "SET " + prefix + i + " x");
            run(30, i -> "GET " + prefix + i);
        }
        client.ask("SET", "\u00ac\u00ed\0\5t\0\13shop:user:1".getBytes(StandardCharsets.ISO_8859_1), "x");
        client.ask(
                "ACL",
                "SETUSER",
                "shop",
                "on",
                ">pw",
                "+@read",
                "~shop:*",
                "~blog:1*",
                "~blog:",
                "%W~log:*",
                "(~blog:* +set)");

        assertThat(report(new NodeAccess("pw", null, "shop"), List.of(node), List.of())
                        .rows())
                .extracting(PrefixUsage::prefix, PrefixUsage::keys, PrefixUsage::reads)
                .containsExactlyInAnyOrder(tuple("shop:cart:*", 20L, 30L), tuple("shop:user:*", 20L, 30L));
        assertThat(row("shop:user:*").keys()).isEqualTo(21);
        assertThat(row("*").keys()).isEqualTo(20);
    }

    @Test
    void replicasAddOnlyReadsAndAFailedNodeIsNamed() throws IOException {
        Node replica = servers.start();
        Node locked = servers.start("requirepass secret");
        for (Node each : List.of(node, replica)) {
            LocalServers.ask(each, "SET", "user:1", "x");
            LocalServers.ask(each, "GET", "user:1");
        }

        PrefixReport report = report(LocalServers.ACCESS, List.of(node, locked), List.of(replica));

        assertThat(report.rows())
                .extracting(PrefixUsage::keys, PrefixUsage::hits)
                .containsExactly(tuple(1L, 2L));
        assertThat(report.missing()).singleElement().asString().startsWith(locked.address() + ": NOAUTH");
    }
}
