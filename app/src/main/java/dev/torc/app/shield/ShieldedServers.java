package dev.torc.app.shield;

import dev.torc.nodes.Cluster;
import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.ListedRule;
import dev.torc.nodes.RefusedException;
import dev.torc.nodes.SlotMap;
import dev.torc.terminal.Problem;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The shield's rules at a server, a cluster or a proxy. */
final class ShieldedServers implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final ClusterClient client;

    ShieldedServers(Cluster cluster) {
        this.client = new ClusterClient(cluster, PATIENCE);
    }

    /** Sends SHIELD to one primary. It answers when all nodes of its cluster have the change. */
    void change(String subcommand, List<String> words) throws IOException {
        Object[] command = Stream.concat(Stream.of("SHIELD", subcommand), words.stream())
                .map(word -> word.getBytes(StandardCharsets.UTF_8))
                .toArray();
        try {
            client.atSlot(0, primary -> primary.ask(command));
        } catch (RefusedException e) {
            throw explained(e);
        }
    }

    /**
     * Returns the rules, with the figures of all primaries and replicas.
     *
     * @param warning hears of each node that does not answer, unless none does
     */
    List<SummedRule> list(Consumer<String> warning) throws IOException {
        SlotMap map = client.cluster().map();
        List<Node> nodes = new ArrayList<>(map.primaries());
        map.primaries().forEach(primary -> nodes.addAll(map.replicas(primary)));
        Map<String, SummedRule> rules = new TreeMap<>();
        List<IOException> failures = new ArrayList<>();
        for (Node node : nodes) {
            try {
                for (ListedRule rule : client.at(node, ListedRule::allAt)) {
                    rules.computeIfAbsent(rule.pattern(), _ -> new SummedRule(rule))
                            .add(node, rule);
                }
            } catch (IOException e) {
                failures.add(e instanceof RefusedException refusal ? explained(refusal) : e);
            }
        }
        if (failures.size() == nodes.size()) {
            throw failures.getFirst();
        }
        failures.forEach(failure -> warning.accept("the totals exclude a node: " + Problem.of(failure)));
        return List.copyOf(rules.values());
    }

    private static IOException explained(RefusedException refusal) {
        return ListedRule.lacksShield(refusal)
                ? new IOException(Problem.of(refusal).strip() + " (expected: Torc 1.0 or later)", refusal)
                : refusal;
    }

    @Override
    public void close() {
        client.close();
    }
}
