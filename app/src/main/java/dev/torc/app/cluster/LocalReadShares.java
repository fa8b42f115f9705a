package dev.torc.app.cluster;

import dev.torc.commands.feature.cluster.LocalReads.Outcome;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.Work;
import dev.torc.protocol.client.InfoReply;
import dev.torc.terminal.Json;
import dev.torc.text.Plural;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

/** The share of reads that each replica has answered itself since its first lease, and why it left the others. */
final class LocalReadShares {
    private static final int ANSWER_MS = 3_000;

    /** @param problem why it holds no lease; empty if it does */
    record Replica(String address, String problem, Map<Outcome, Long> counts) {
        String line() {
            long all = counts.values().stream().mapToLong(Long::longValue).sum();
            StringJoiner shares =
                    new StringJoiner(", ", "", ", of " + Plural.of(all, "read")).setEmptyValue("none yet");
            for (Outcome outcome : Outcome.values()) {
                long count = counts.getOrDefault(outcome, 0L);
                if (count > 0) {
                    shares.add(String.format(Locale.ROOT, "%.1f%% %s", 100.0 * count / all, nameOf(outcome)));
                }
            }
            return "Local reads at " + address + (problem.isEmpty() ? "" : " (no read lease: " + problem + ")") + ": "
                    + shares;
        }

        Json data() {
            Json json = new Json()
                    .put("address", address)
                    .put("holdsLease", problem.isEmpty())
                    .put("problem", problem);
            counts.forEach((outcome, count) -> json.put(nameOf(outcome), count.longValue()));
            return json;
        }
    }

    private LocalReadShares() {}

    private static String nameOf(Outcome outcome) {
        return outcome.name().toLowerCase(Locale.ROOT);
    }

    /** Asks the replicas that have the setting. The rest of the status reports those that do not answer. */
    static List<Replica> of(List<NodeSettings> nodes, NodeAccess access) throws IOException {
        List<NodeSettings> asked = nodes.stream()
                .filter(each -> "yes".equals(each.values().get("local-reads")))
                .toList();
        Work.Step<NodeSettings, Optional<Replica>> step = each -> ask(each, access);
        return asked.isEmpty()
                ? List.of()
                : Work.together(asked, step, () -> {}).stream()
                        .flatMap(Optional::stream)
                        .toList();
    }

    private static Optional<Replica> ask(NodeSettings of, NodeAccess access) {
        try (NodeClient client = access.connect(of.node(), ANSWER_MS)) {
            InfoReply info = client.info("replication");
            Map<Outcome, Long> counts = new EnumMap<>(Outcome.class);
            for (Outcome outcome : Outcome.values()) {
                counts.put(outcome, info.number(outcome.field()));
            }
            return info.text("role").equals("slave")
                    ? Optional.of(new Replica(of.node().address(), info.text("read_lease_problem"), counts))
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
