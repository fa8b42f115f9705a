package dev.torc.app.growth;

import dev.torc.commands.feature.combinations.Combination;
import dev.torc.commands.feature.combinations.NamePattern;
import dev.torc.terminal.Json;
import dev.torc.terminal.Quantity;
import dev.torc.terminal.TextTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The placement rules with which a cluster's only shard can be split, and how much memory will then spread. */
public final class SplitPlan {
    /** A split is pointless if at most this share of the memory spreads. */
    static final double LITTLE_SHARE = 0.25;

    /** Less data than this says nothing about a cluster's future. */
    static final long TELLING_BYTES = 1 << 20;

    private final List<Rule> before;
    private final List<Rule> after;
    private final List<Combination> uncovered;
    private final MemoryUse memory;

    SplitPlan(List<Rule> before, List<Rule> after, List<Combination> uncovered, MemoryUse memory) {
        this.before = List.copyOf(before);
        this.after = List.copyOf(after);
        this.uncovered = List.copyOf(uncovered);
        this.memory = memory;
    }

    List<Rule> added() {
        return after.stream().filter(rule -> !rule.causes().isEmpty()).toList();
    }

    long stayingBytes() {
        return held(after);
    }

    long spreadingBytes() {
        return memory.totalBytes() - stayingBytes();
    }

    private long held(List<Rule> rules) {
        return Math.min(
                memory.totalBytes(), rules.stream().mapToLong(this::bytes).sum());
    }

    private long bytes(Rule rule) {
        return memory.bytes(rule.db(), rule.keys());
    }

    /** Returns the combination that keeps the most memory together. */
    private Combination mainCause(List<Combination> causes) {
        return causes.stream()
                .max(Comparator.<Combination>comparingLong(cause -> memory.bytes(cause.db(), cause.keys()))
                        .thenComparing(cause -> cause.keys().contains(NamePattern.ALL)
                                || cause.keys().contains(NamePattern.UNPREFIXED)))
                .orElseThrow();
    }

    /** Returns why the shard should not be split, with the client and command responsible. */
    public Optional<String> objection() {
        if (!uncovered.isEmpty()) {
            Combination cause = uncovered.getFirst();
            return Optional.of(explain(
                    cause,
                    switch (cause.need()) {
                        case ONLY_SHARD -> "works only while the cluster has one shard.";
                        case NO_RULE ->
                            "takes " + Rule.describe(cause.keys()) + " to another database, which would fail because"
                                    + " a placement rule of database " + cause.db() + " covers these keys.";
                        default -> "uses keys of several databases, which no rule can keep on one shard.";
                    }));
        }
        long addedBytes = stayingBytes() - held(before);
        double littleBytes = LITTLE_SHARE * memory.totalBytes();
        boolean isTelling = addedBytes >= TELLING_BYTES
                || added().stream().anyMatch(rule -> rule.keys().contains(NamePattern.ALL));
        if (!isTelling || spreadingBytes() > littleBytes || addedBytes < littleBytes) {
            return Optional.empty();
        }
        Combination cause = mainCause(
                added().stream().flatMap(rule -> rule.causes().stream()).toList());
        return Optional.of("little would spread. "
                + explain(
                        cause,
                        "needs these keys of database " + cause.db() + " on one shard: " + Rule.describe(cause.keys())
                                + "."));
    }

    /** Each name without a prefix has a combination of its own, so the advice covers all that the client has. */
    private String explain(Combination cause, String problem) {
        Stream<Combination> alike = added().stream()
                .flatMap(rule -> rule.causes().stream())
                .filter(other -> isUnprefixed(cause) && isUnprefixed(other) && other.db() == cause.db())
                .filter(other -> withoutPort(other.origin()).equals(withoutPort(cause.origin())));
        return cause.origin() + " " + problem
                + "\nNothing was changed. If no client does this any longer, run: torc cluster combinations --forget "
                + Stream.concat(Stream.of(cause), alike)
                        .map(Combination::id)
                        .distinct()
                        .collect(Collectors.joining(","));
    }

    private static boolean isUnprefixed(Combination combination) {
        return combination.keys().contains(NamePattern.UNPREFIXED);
    }

    private static String withoutPort(String origin) {
        return origin.replaceFirst("(addr=\\S+):\\d+", "$1");
    }

    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        if (added().isEmpty()) {
            lines.add("The keys that clients have used together need no new placement rule.");
        } else {
            lines.add("These keys are used together, so placement rules keep each row on one shard:");
            TextTable table = TextTable.ofWords().row("database", "keys", "memory", "used by");
            for (Rule rule : added()) {
                table.row(
                        Integer.toString(rule.db()),
                        Rule.describe(rule.keys()),
                        Quantity.written((double) bytes(rule)),
                        mainCause(rule.causes()).origin());
            }
            lines.addAll(table.lines());
        }
        lines.add("About " + Quantity.written((double) spreadingBytes()) + " will spread over the shards, and "
                + Quantity.written((double) stayingBytes()) + " will not.");
        return lines;
    }

    public Json data() {
        return new Json()
                .put("spreadingBytes", spreadingBytes())
                .put("stayingBytes", stayingBytes())
                .put(
                        "rules",
                        added().stream()
                                .map(rule -> new Json()
                                        .put("database", rule.db())
                                        .put(
                                                "keys",
                                                rule.keys().stream()
                                                        .map(NamePattern::encoded)
                                                        .toList())
                                        .put("bytes", bytes(rule))
                                        .put("usedBy", mainCause(rule.causes()).origin()))
                                .toList());
    }
}
