package dev.torc.app.growth;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.commands.feature.combinations.Combination;
import dev.torc.commands.feature.combinations.Combination.Need;
import dev.torc.commands.feature.combinations.NamePattern;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.nodes.Work;
import dev.torc.protocol.client.RespValue;
import dev.torc.store.hashing.WholeDatabases;
import dev.torc.terminal.Quantity;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Asks a cluster's nodes which keys are used together, and gives them the rules for those.
 *
 * @param others the other running nodes. A replica knows what its own readers have used
 */
public record KeyUsage(NodeAccess access, Node primary, List<Node> others) {
    private static final int ANSWER_MS = 30_000;
    private static final int STATUS_ANSWER_MS = 3_000;

    /** Thrown while a node of 1.2.0 keeps the cluster from having placement rules. */
    public static final class OldNodeException extends IOException {
        private static final long serialVersionUID = 1;

        OldNodeException(String message, IOException cause) {
            super(message, cause);
        }
    }

    private List<Node> nodes() {
        return Stream.concat(Stream.of(primary), others.stream()).toList();
    }

    public List<Combination> combinations() throws IOException {
        Map<String, Combination> byId = new LinkedHashMap<>();
        for (Node node : nodes()) {
            for (RespValue item : ask(node, "LIST").items()) {
                Combination each = combination(item);
                byId.putIfAbsent(each.id(), each);
            }
        }
        return List.copyOf(byId.values());
    }

    /** Returns whether any node knew the ID. */
    public boolean forget(String id) throws IOException {
        boolean wasKnown = false;
        for (Node node : nodes()) {
            wasKnown |= ask(node, "FORGET", id).integer() > 0;
        }
        return wasKnown;
    }

    private RespValue ask(Node node, String... words) throws IOException {
        try (NodeClient client = access.connect(node, ANSWER_MS)) {
            return client.call(Stream.concat(Stream.of("TORC", "COMBINATIONS"), Stream.of(words))
                    .toArray(String[]::new));
        } catch (RefusedException e) {
            if (e.error().contains("unknown subcommand")) {
                throw new OldNodeException(
                        node.address() + " does not record which keys are used together. Upgrade it, and let the"
                                + " applications run for a while",
                        e);
            }
            throw e;
        }
    }

    /** Derives the rules for a cluster with one shard. Changes nothing. */
    public SplitPlan plan() throws IOException {
        List<Combination> combinations = combinations();
        try (NodeClient client = access.connect(primary, ANSWER_MS)) {
            List<Rule> rules = rules(client);
            return RuleDerivation.derive(combinations, rules, memory(client, combinations, rules));
        }
    }

    /** Adds a plan's rules, and returns when all nodes apply them. */
    public void apply(SplitPlan plan) throws IOException {
        try (NodeClient client = access.connect(primary, ANSWER_MS)) {
            for (Rule rule : plan.added()) {
                client.ask(placement("ADD", rule.db(), rule.keys()).toArray());
            }
        } catch (RefusedException e) {
            throw e.error().startsWith("OLDNODE node ") ? new OldNodeException(e.error(), e) : e;
        }
    }

    /** Returns the words of TORC PLACEMENT ADD or REMOVE. */
    public static List<Object> placement(String action, int db, List<NamePattern> keys) {
        List<Object> words = new ArrayList<>(List.of("TORC", "PLACEMENT", action, db));
        NamePattern.toNames(keys).words().forEach(word -> words.add(word.getBytes(ISO_8859_1)));
        return words;
    }

    /** Skips nodes that cannot be asked, because the rest of the status reports them. */
    public static List<MissingRule> missingRules(List<Node> nodes, NodeAccess access) throws IOException {
        Map<String, MissingRule> byId = new LinkedHashMap<>();
        Work.together(nodes, node -> missingRules(node, access), () -> {}).stream()
                .flatMap(List::stream)
                .forEach(each -> byId.merge(each.combination().id(), each, MissingRule::plus));
        return byId.values().stream()
                .sorted(Comparator.comparingLong(MissingRule::errors).reversed())
                .toList();
    }

    /** Returns why some keys should not get a rule: little of the cluster's data would spread. */
    public static Optional<String> objection(List<Node> primaries, NodeAccess access, int db, List<NamePattern> keys)
            throws IOException {
        long held = 0;
        long total = 0;
        for (Node node : primaries) {
            try (NodeClient client = access.connect(node, ANSWER_MS)) {
                Combination wanted = new Combination(db, Need.ONE_SHARD, keys, "", "");
                if (rules(client).stream().anyMatch(rule -> rule.covers(wanted))) {
                    return Optional.empty();
                }
                MemoryUse memory = memory(client, List.of(), List.of());
                held += memory.bytes(db, keys);
                total += memory.totalBytes();
            } catch (RefusedException e) {
                if (e.error().contains("unknown subcommand")) {
                    throw new OldNodeException(node.address() + " cannot have placement rules. Upgrade it first", e);
                }
                throw e;
            }
        }
        return held >= SplitPlan.TELLING_BYTES && total - held <= SplitPlan.LITTLE_SHARE * total
                ? Optional.of("little would spread: the rule would put about " + Quantity.written((double) held)
                        + " of " + Quantity.written((double) total) + " on one shard")
                : Optional.empty();
    }

    private static List<MissingRule> missingRules(Node node, NodeAccess access) {
        try (NodeClient client = access.connect(node, STATUS_ANSWER_MS)) {
            List<MissingRule> refused = client.call("TORC", "COMBINATIONS", "REFUSED")
                    .items(item -> new MissingRule(
                            combination(item),
                            field(item, "count").integer(),
                            field(item, "age").integer()));
            client.call("TORC", "COMBINATIONS", "LIST").items(KeyUsage::combination).stream()
                    .filter(each -> each.need() == Need.BY_CHANCE)
                    .forEach(each -> refused.add(new MissingRule(each, 0, 0)));
            for (Rule rule : refused.isEmpty() ? List.<Rule>of() : rules(client)) {
                refused.removeIf(each -> rule.covers(each.combination()));
            }
            return refused;
        } catch (IOException _) {
            return List.of();
        }
    }

    private static List<Rule> rules(NodeClient client) throws IOException {
        List<Rule> rules = client.call("TORC", "PLACEMENT", "LIST").items(item -> {
            List<NamePattern> keys = field(item, "prefixes").items(text -> NamePattern.prefix(latin1(text)));
            keys.addAll(field(item, "keys").items(text -> NamePattern.key(latin1(text))));
            if (field(item, "identifiers").integer() != 0) {
                keys.add(NamePattern.IDENTIFIERS);
            }
            return Rule.existing((int) field(item, "db").integer(), keys);
        });
        long pinned =
                client.call("CONFIG", "GET", "cluster-whole-databases").item(1).integer();
        for (int i = 0; i < pinned; i++) {
            rules.add(Rule.existing(WholeDatabases.FIRST + i, List.of(NamePattern.ALL)));
        }
        return rules;
    }

    private static MemoryUse memory(NodeClient client, List<Combination> combinations, List<Rule> rules)
            throws IOException {
        List<MemoryUse.Row> rows = field(client.call("TORC", "PREFIXES", "UNMERGED"), "prefixes")
                .items(row -> {
                    String start = field(row, "prefix").text().replaceFirst("\\*\\z", "");
                    long bytes = field(row, "bytes").integer();
                    return new MemoryUse.Row(
                            (int) field(row, "database").integer(),
                            new String(start.getBytes(UTF_8), ISO_8859_1),
                            bytes,
                            bytes - field(row, "unevictable_bytes").integer());
                });
        Map<MemoryUse.Name, Long> keyBytes = new HashMap<>();
        for (Combination each : combinations) {
            measure(client, each.db(), each.keys(), keyBytes);
        }
        for (Rule each : rules) {
            measure(client, each.db(), each.keys(), keyBytes);
        }
        return new MemoryUse(rows, keyBytes);
    }

    private static void measure(NodeClient client, int db, List<NamePattern> keys, Map<MemoryUse.Name, Long> into)
            throws IOException {
        for (NamePattern key : keys) {
            MemoryUse.Name name = new MemoryUse.Name(db, key.text());
            if (key.kind() == NamePattern.Kind.KEY && !into.containsKey(name)) {
                client.use(db);
                RespValue bytes = client.ask("MEMORY", "USAGE", key.text().getBytes(ISO_8859_1));
                into.put(name, bytes.isNull() ? 0 : bytes.integer());
            }
        }
    }

    private static Combination combination(RespValue map) throws IOException {
        return new Combination(
                (int) field(map, "db").integer(),
                Need.of(field(map, "need").text()),
                field(map, "keys").items(key -> NamePattern.decode(latin1(key))),
                field(map, "command").text(),
                field(map, "client").text());
    }

    private static String latin1(RespValue value) throws IOException {
        return new String(Objects.requireNonNull(value.bytes()), ISO_8859_1);
    }

    private static RespValue field(RespValue map, String name) throws IOException {
        if (map.get(name) instanceof RespValue value) {
            return value;
        }
        throw new IOException("a node's reply lacks '" + name + "'");
    }
}
