package dev.torc.prefixes;

import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.nodes.Work;
import dev.torc.protocol.client.RespValue;
import dev.torc.store.prefixes.Figure;
import dev.torc.store.prefixes.Prefix;
import dev.torc.store.prefixes.PrefixTotals;
import dev.torc.terminal.Json;
import dev.torc.topology.Node;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The figures of all prefixes that a user may read, summed over a cluster. Replicas add only their hits and misses. */
public final class PrefixReport {
    /** Runs a command at a node as the caller's user. It may return an error reply, or throw. */
    @FunctionalInterface
    public interface Nodes {
        RespValue ask(Node node, byte[][] command) throws IOException;
    }

    /** A node whose figures the report lacks. */
    public record Missing(String address, String reason) {
        @Override
        public String toString() {
            return address + ": " + reason;
        }
    }

    /** @param missing the addresses that a proxy could not include */
    private record Answer(PrefixTotals totals, List<String> missing) {
        boolean continues(Answer earlier) {
            return missing.equals(earlier.missing)
                    && Figure.COUNTERS.stream().allMatch(figure -> sum(figure) >= earlier.sum(figure));
        }

        long sum(Figure figure) {
            return totals.unmerged().stream()
                    .mapToLong(row -> row.getValue().get(figure))
                    .sum();
        }
    }

    private final Map<String, Answer> answers = new LinkedHashMap<>();
    private final List<Missing> missing = new ArrayList<>();
    private boolean isFromProxy;

    /**
     * Asks one node after the other, on the calling thread. A proxy counts as a primary, and includes the replicas
     * itself.
     *
     * @throws InterruptedIOException if the thread is interrupted. Other failures make a node {@link #missing}
     */
    public static PrefixReport collect(List<Node> primaries, List<Node> replicas, Nodes nodes) throws IOException {
        PrefixReport report = new PrefixReport();
        for (Node node :
                Stream.concat(primaries.stream(), replicas.stream()).distinct().toList()) {
            boolean isReplica = !primaries.contains(node);
            if (!isReplica || !report.isFromProxy) {
                report.ask(node, isReplica, nodes);
            }
        }
        return report;
    }

    private void ask(Node node, boolean isReplica, Nodes nodes) throws IOException {
        try {
            RespValue answer =
                    nodes.ask(node, NodeClient.words(command(isReplica).toArray()));
            add(node.address(), answer);
        } catch (IOException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw Work.interrupted();
            }
            addFailure(node.address(), e);
        }
    }

    private static List<String> command(boolean isReplica) {
        return isReplica ? List.of("TORC", "PREFIXES", "UNMERGED", "READS") : List.of("TORC", "PREFIXES", "UNMERGED");
    }

    /** Adds a node's reply to TORC PREFIXES UNMERGED. An error or a malformed reply makes the node {@link #missing}. */
    public void add(String address, RespValue reply) {
        try {
            PrefixTotals totals = new PrefixTotals();
            for (RespValue row :
                    field(RefusedException.check(address, reply), "prefixes").items()) {
                addRow(row, totals);
            }
            List<Missing> behindProxy = field(reply, "missing")
                    .items(node -> new Missing(
                            field(node, "node").text(), field(node, "reason").text()));
            missing.addAll(behindProxy);
            isFromProxy |= reply.get("nodes") != null;
            answers.put(
                    address,
                    new Answer(
                            totals, behindProxy.stream().map(Missing::address).toList()));
        } catch (IOException e) {
            addFailure(address, e);
        }
    }

    private static void addRow(RespValue row, PrefixTotals totals) throws IOException {
        String text = field(row, "prefix").text();
        PrefixTotals.Sums sums =
                totals.of(new Prefix((int) field(row, "database").integer(), text.isEmpty() ? Prefix.REMAINDER : text));
        for (Figure figure : Figure.values()) {
            if (row.get(figure.field()) instanceof RespValue count) {
                sums.add(figure, (double) count.integer());
            }
        }
    }

    private static RespValue field(RespValue map, String name) throws IOException {
        if (map.get(name) instanceof RespValue value) {
            return value;
        }
        throw new IOException("its reply to TORC PREFIXES lacks '" + name + "'");
    }

    public void addFailure(String address, IOException failure) {
        String reason = failure instanceof RefusedException refusal
                ? refusal.error()
                : Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        if (reason.contains("unknown subcommand")) {
            reason = "this version of Torc does not count prefixes";
        } else if (reason.contains("unknown command")) {
            reason = "only Torc counts prefixes, and this is another server";
        }
        missing.add(new Missing(address, reason.replace(address + ": ", "")));
    }

    /**
     * Returns this report with the counters' growth since an earlier one. A node adds none if it has restarted, was
     * reset or was missing in between.
     */
    public PrefixReport since(PrefixReport earlier) {
        PrefixReport growth = new PrefixReport();
        growth.missing.addAll(missing);
        answers.forEach((address, now) -> {
            Answer base = earlier.answers.get(address) instanceof Answer before && now.continues(before) ? before : now;
            PrefixTotals totals = new PrefixTotals();
            now.totals.forEach(totals::add);
            base.totals.forEach((prefix, sums) ->
                    Figure.COUNTERS.forEach(figure -> totals.of(prefix).add(figure, (double) -sums.get(figure))));
            growth.answers.put(address, new Answer(totals, now.missing));
        });
        return growth;
    }

    /** Returns the sum of all nodes, before small prefixes are merged. */
    public PrefixTotals totals() {
        PrefixTotals totals = new PrefixTotals();
        answers.values().forEach(answer -> answer.totals.forEach(totals::add));
        return totals;
    }

    /** Returns the rows, the one with most bytes first. */
    public List<PrefixUsage> rows() {
        return rowsOf(totals());
    }

    static List<PrefixUsage> rowsOf(PrefixTotals totals) {
        return totals.rows().stream()
                .map(row -> PrefixUsage.of(row.getKey(), row.getValue()))
                .toList();
    }

    public List<Missing> missing() {
        return List.copyOf(missing);
    }

    /** Whether any node has answered. Redis does not. */
    public boolean hasAnswers() {
        return !answers.isEmpty();
    }

    /** Returns JSON with some rows of this report in a list of the given name, and the missing nodes. */
    public Json json(String listName, List<PrefixUsage> rows) {
        return new Json()
                .put(listName, rows.stream().map(PrefixUsage::json).toList())
                .put(
                        "missing",
                        missing.stream()
                                .map(node ->
                                        new Json().put("node", node.address).put("reason", node.reason))
                                .toList());
    }
}
