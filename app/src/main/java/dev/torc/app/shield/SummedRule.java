package dev.torc.app.shield;

import dev.torc.nodes.ListedRule;
import dev.torc.protocol.kinds.RuleWarnings;
import dev.torc.terminal.TextTable;
import dev.torc.text.Plural;
import dev.torc.topology.Node;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedSet;

/** A rule with the figures of all nodes, and how people and programs get to see it. */
final class SummedRule {
    private final ListedRule rule;
    private final Map<String, Long> figures = new LinkedHashMap<>();

    /** The addresses of the nodes that have the rule in their settings. */
    private final SequencedSet<String> settingOf = new LinkedHashSet<>();

    /** The loads of the nodes that know a usual time, and how long these loads would take at that time. */
    private long timedLoads;

    private long timedMs;
    private long windowMs;

    SummedRule(ListedRule rule) {
        this.rule = rule;
    }

    void add(Node node, ListedRule there) {
        windowMs = Math.max(windowMs, there.windowMs());

        there.figures().forEach((name, count) -> figures.merge(name, count, Long::sum));
        if (there.source().equals("setting")) {
            settingOf.add(node.address());
        }
        if (there.usualLoadMs() > 0) {
            timedLoads += there.figure("loads");
            timedMs += there.figure("loads") * there.usualLoadMs();
        }
    }

    String pattern() {
        return rule.typed();
    }

    boolean isStored() {
        return rule.isStored();
    }

    String source() {
        if (rule.isStored()) {
            return "stored";
        }
        return "setting of "
                + switch (settingOf.size()) {
                    case 0 -> "another node";
                    case 1 -> settingOf.getFirst();
                    default -> Plural.of(settingOf.size(), "node");
                };
    }

    List<String> warnings() {
        return RuleWarnings.of(pattern(), rule.isAdaptive(), name -> figures.getOrDefault(name, 0L));
    }

    private long usualLoadMs() {
        return timedLoads == 0 ? 0 : timedMs / timedLoads;
    }

    private String count(String figure) {
        return String.format(Locale.ROOT, "%,d", figures.getOrDefault(figure, 0L));
    }

    /** Returns the fields of SHIELD LIST, and the nodes whose settings have the rule. */
    Map<String, Object> json() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("pattern", pattern());
        fields.put("source", rule.isStored() ? "stored" : "setting");
        fields.put("setting-of", List.copyOf(settingOf));
        fields.put("within", rule.withinMs());
        fields.put("strict", rule.isStrict());
        fields.putAll(figures);
        fields.put("usual-load-ms", usualLoadMs());
        fields.put("adaptive", rule.isAdaptive());
        fields.put("window-ms", windowMs);
        return fields;
    }

    static String table(List<SummedRule> rules) {
        if (rules.isEmpty()) {
            return "No key is shielded. `torc shield suggest` says where a rule would help.";
        }
        TextTable table = TextTable.ofNumbers(
                "keys",
                "window",
                "loads",
                "usual load",
                "saved loads",
                "early refreshes",
                "dropped SETs",
                "provisional",
                "slow loads",
                "wasted waits",
                "source");
        for (SummedRule each : rules) {
            table.row(
                    each.pattern(),
                    each.windowMs + " ms"
                            + (each.rule.isAdaptive() ? "" : each.rule.isStrict() ? ", strict" : ", fixed"),
                    each.count("loads"),
                    each.usualLoadMs() == 0 ? "-" : each.usualLoadMs() + " ms",
                    each.count("saved-loads"),
                    each.count("early-refreshes"),
                    each.count("dropped-sets"),
                    each.count("provisional-sets"),
                    each.count("slow-loads"),
                    each.count("vain-waits"),
                    each.source());
        }
        return String.join(System.lineSeparator(), table.lines());
    }
}
