package dev.torc.console.shield;

import static dev.torc.nodes.NodeClient.words;

import dev.torc.console.http.Bytes;
import dev.torc.console.http.Exchange;
import dev.torc.console.http.Problem;
import dev.torc.console.users.Commands;
import dev.torc.console.users.User;
import dev.torc.nodes.ListedRule;
import dev.torc.nodes.SlotMap;
import dev.torc.protocol.client.RespValue;
import dev.torc.protocol.kinds.Advice;
import dev.torc.protocol.kinds.KeyKind;
import dev.torc.protocol.kinds.RuleWarnings;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/** Serves {@code /v1/shield}. */
public final class ShieldApi {
    /** Nodes that are asked together. */
    private static final int AT_A_TIME = 32;

    /** The rules go to the primary of this key's slot. Any primary would do. */
    private static final byte[] ANY_KEY = {};

    private record Answer(
            List<ListedRule> rules,
            List<KeyKind> kinds,
            @Nullable String problem) {}

    private ShieldApi() {}

    /** Serves {@code GET /v1/shield}. {@code ?rights} adds whether the user may change rules. */
    public static void list(Exchange exchange, User user, List<String> ownLogin) throws IOException {
        Commands commands = user.commands();
        List<Node> primaries = commands.primaries();
        SlotMap map = commands.cluster().map();
        List<Node> nodes = new ArrayList<>(primaries);
        primaries.forEach(primary -> nodes.addAll(map.replicas(primary)));
        List<Answer> answers = nodes.stream()
                .gather(Gatherers.mapConcurrent(AT_A_TIME, node -> ask(commands, node, primaries.contains(node))))
                .toList();

        Map<String, List<ListedRule>> byPattern = new TreeMap<>();
        List<KeyKind> kinds = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (Answer answer : answers) {
            answer.rules.forEach(rule -> byPattern
                    .computeIfAbsent(rule.pattern(), _ -> new ArrayList<>())
                    .add(rule));
            kinds.addAll(answer.kinds);
            if (answer.problem != null) {
                problems.add(answer.problem);
            }
        }
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("rules", byPattern.values().stream().map(ShieldApi::sum).toList());
        data.putAll(Advice.of(kinds)
                .toJson(
                        commands.cluster().toString(),
                        user.loginOptions(ownLogin).toArray(String[]::new)));
        data.put("problems", problems);
        if (exchange.text("rights") != null) {
            data.put("mayChange", !user.isReadOnly() && mayChange(commands));
        }
        exchange.reply(200, data);
    }

    /** Asks for a node's rules, and for a primary's kinds of keys. A replica sees no SETs. */
    private static Answer ask(Commands commands, Node node, boolean isPrimary) {
        List<ListedRule> rules = List.of();
        try {
            rules = commands.with(node, ListedRule::allAt);
            return new Answer(
                    rules,
                    isPrimary ? KeyKind.allOf(commands.runAt(node, words("SHIELD", "SUGGEST", "KINDS"))) : List.of(),
                    null);
        } catch (IOException e) {
            String problem = String.valueOf(e.getMessage());
            String prefix = problem.contains(node.address()) ? "" : node.address() + ": ";
            return new Answer(rules, List.of(), "The totals exclude a node. " + prefix + problem);
        }
    }

    /** Returns one rule with the figures of all nodes that have it. */
    private static Map<String, Object> sum(List<ListedRule> atNodes) {
        ListedRule rule = atNodes.getFirst();
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("pattern", Bytes.toJson(rule.pattern().getBytes(StandardCharsets.ISO_8859_1)));
        data.put("source", rule.isStored() ? "stored" : "setting");
        data.put("withinMs", rule.withinMs());
        data.put("strict", rule.isStrict());
        data.put("loads", sum(atNodes, "loads"));
        data.put("savedLoads", sum(atNodes, "saved-loads"));
        data.put("earlyRefreshes", sum(atNodes, "early-refreshes"));
        data.put("droppedSets", sum(atNodes, "dropped-sets"));
        data.put("vainWaits", sum(atNodes, "vain-waits"));
        data.put("provisionalSets", sum(atNodes, "provisional-sets"));
        data.put("slowLoads", sum(atNodes, "slow-loads"));
        data.put("adaptive", rule.isAdaptive());
        data.put(
                "windowMs",
                atNodes.stream().mapToLong(ListedRule::windowMs).max().orElseThrow());
        data.put("warnings", RuleWarnings.of(rule.typed(), rule.isAdaptive(), name -> sum(atNodes, name)));

        return data;
    }

    private static long sum(List<ListedRule> rules, String figure) {
        return rules.stream().mapToLong(rule -> rule.figure(figure)).sum();
    }

    /** Sends a rule without a pattern. A server checks the user's rights before it refuses that. */
    private static boolean mayChange(Commands commands) throws IOException {
        return !commands.askAny(words("SHIELD", "ADD", "STRICT")).text().startsWith("NOPERM");
    }

    /** Serves {@code POST /v1/shield}: adds a rule, or replaces its options. */
    public static void add(Exchange exchange, User user) throws IOException {
        Map<String, @Nullable Object> request = exchange.json();
        List<Object> words = new ArrayList<>(List.of("SHIELD", "ADD"));
        words.add(Bytes.fromJson(request.get("pattern"), "pattern"));
        if (request.get("withinMs") != null) {
            words.add("WITHIN");
            words.add(Bytes.fromJson(request.get("withinMs"), "withinMs"));
        }
        if (Exchange.flag(request, "strict")) {
            words.add("STRICT");
        }
        change(user.commands(), words.toArray());
        exchange.reply(200, Map.of("added", true));
    }

    /** Serves {@code DELETE /v1/shield/PATTERN}, and the same with {@code ?pattern}. */
    public static void remove(Exchange exchange, User user) throws IOException {
        byte[] pattern = exchange.length() == 3 ? exchange.bytes(2) : exchange.bytesOf("pattern");
        if (pattern == null || pattern.length == 0) {
            throw Problem.badRequest("the path has no pattern (expected: /v1/shield/PATTERN, with %2F for a slash)");
        }
        RespValue removed = change(user.commands(), "SHIELD", "REMOVE", pattern);
        exchange.reply(200, Map.of("removed", removed.integer() > 0));
    }

    private static RespValue change(Commands commands, Object... words) throws IOException {
        return commands.runAt(commands.currentPrimaryOf(ANY_KEY), words(words));
    }
}
