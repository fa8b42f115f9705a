package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures what clients notice of faults, {@code -Dtorc.failovers} times each, and writes docs/reliability/REPORT.md.
 */
@Large
@EnabledIfSystemProperty(named = "torc.failovers", matches = "[1-9][0-9]{0,3}")
class FailoverTimesTest {
    private static final int ROUNDS = Integer.getInteger("torc.failovers", 1);

    /** No further round of a fault begins after this time. */
    private static final int MAX_SECONDS = Integer.getInteger("torc.seconds", 86_400);

    private static final String TEXT = """
            Generated, on %s:

            ```
            ./torc test FailoverTimesTest -Dtorc.failovers=%d -Dtorc.seconds=%d
            ```

            One manager, one shard and its replicas run on one machine, as separate processes. Four connections
            continuously write new keys with `SET NX`. The pause is the longest time without an acknowledged write, from
            the fault on. Afterwards every acknowledged key is read again.

            | fault | runs | median pause | longest pause | errors | outcome unknown | acknowledged | lost |
            |---|---|---|---|---|---|---|---|
            %s

            - *Errors* are replies other than redirects. Redirects (MOVED) are followed by every cluster client.
            - *Outcome unknown*: the connection closed before the reply, or the server said that it cannot tell.

            Machine: %d cores, with %.1f to %.1f runnable processes, the cluster's own among them%s.
            """;

    private interface Fault {
        /** Does it, to the primary with this number. */
        void happen(TestCluster cluster, int primary) throws Exception;
    }

    private record Round(long pauseMs, int errors, int unknown, int acknowledged, int lost) {}

    private final List<String> rows = new ArrayList<>();
    private final List<Double> loads = new ArrayList<>();

    @Test
    void measure(@TempDir Path plain, @TempDir Path waiting, @TempDir Path proxied) throws Exception {
        try (TestCluster cluster = new TestCluster(plain, 1, false)) {
            run("planned failover", cluster, (at, _) -> at.failOver(), (_, _) -> {});
            run("kill -9", cluster, (at, primary) -> at.node(primary).kill(), TestCluster::startNode);
            run(
                    "SIGSTOP",
                    cluster,
                    (at, primary) -> at.node(primary).pause(),
                    (at, old) -> at.node(old).resume());
        }
        try (TestCluster cluster = new TestCluster(proxied, 1, true)) {
            run("network cut", cluster, (at, primary) -> at.cut(primary, true), (at, old) -> at.cut(old, false));
        }
        try (TestCluster cluster = new TestCluster(waiting, 2, false, "--min-replicas-to-ack", "1")) {
            run(
                    "kill -9, `min-replicas-to-ack 1`",
                    cluster,
                    (at, primary) -> at.node(primary).kill(),
                    TestCluster::startNode);
        }
        int cores = Runtime.getRuntime().availableProcessors();
        double most = loads.stream().mapToDouble(load -> load).max().orElseThrow();
        String text = String.format(
                Locale.ROOT,
                TEXT,
                LocalDate.now(),
                ROUNDS,
                MAX_SECONDS,
                String.join("\n", rows),
                cores,
                loads.stream().mapToDouble(load -> load).min().orElseThrow(),
                most,
                most > 2 * cores ? ": far too many, so an idle machine is faster" : "");
        Report.write("What clients notice when a node fails", text);
    }

    private void run(String name, TestCluster cluster, Fault fault, Fault repair) throws Exception {
        List<Round> rounds = new ArrayList<>();
        TreeMap<String, Integer> errors = new TreeMap<>();
        long sinceNs = System.nanoTime();
        while (rounds.size() < ROUNDS
                && (rounds.isEmpty() || System.nanoTime() - sinceNs < TimeUnit.SECONDS.toNanos(MAX_SECONDS))) {
            cluster.awaitComplete();
            int primary = cluster.primary();
            try (UniqueWrites writes = new UniqueWrites(cluster, UniqueWrites.SHORT_TIMEOUT_MS)) {
                writes.awaitSuccessAfter(System.nanoTime());
                long faultNs = System.nanoTime();
                fault.happen(cluster, primary);
                writes.awaitSuccessAfter(System.nanoTime());
                long pauseMs = writes.longestPauseMs(faultNs);
                repair.happen(cluster, primary);
                cluster.awaitComplete();
                List<UniqueWrites.Write> lost = writes.stopAndFindLost(cluster);
                int refused = writes.errors().values().stream().mapToInt(n -> n).sum();
                assertThat(lost).as(name).isEmpty();
                writes.errors().forEach((code, count) -> errors.merge(code, count, Integer::sum));
                rounds.add(new Round(pauseMs, refused, writes.unknown(), writes.acknowledged(), lost.size()));
            }
            loads.add(ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
            System.out.println(name + ": " + rounds.getLast() + " " + errors);
        }
        rows.add(row(name, rounds, errors));
    }

    private static String row(String name, List<Round> rounds, TreeMap<String, Integer> errors) {
        List<Long> pauses = rounds.stream().map(Round::pauseMs).sorted().toList();
        int count = pauses.size();
        String refusals = errors.isEmpty()
                ? "0"
                : errors.entrySet().stream()
                        .map(error -> error.getValue() + " " + error.getKey())
                        .collect(Collectors.joining(", "));
        return String.format(
                Locale.ROOT,
                "| %s | %d | %,d ms | %,d ms | %s | %d | %,d | %,d |",
                name,
                count,
                (pauses.get((count - 1) / 2) + pauses.get(count / 2)) / 2,
                pauses.getLast(),
                refusals,
                rounds.stream().mapToInt(Round::unknown).sum(),
                rounds.stream().mapToInt(Round::acknowledged).sum(),
                rounds.stream().mapToInt(Round::lost).sum());
    }
}
