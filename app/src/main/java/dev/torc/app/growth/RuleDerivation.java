package dev.torc.app.growth;

import dev.torc.commands.feature.combinations.Combination;
import dev.torc.commands.feature.combinations.Combination.Need;
import dev.torc.commands.feature.combinations.NamePattern;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Derives placement rules from the keys that were used together.
 *
 * <ol>
 *   <li>Each combination that needs one shard lies within one rule, and rules that overlap are joined.
 *   <li>A pattern is widened to its first segment, or else to the next longer one that adds little data. That covers
 *       the operations that an application has not run yet.
 *   <li>Keys that share a hash tag join a rule that would take only some of them.
 * </ol>
 */
final class RuleDerivation {
    /** The shares of all memory that widening may keep from spreading, as cache entries and in total. */
    private static final double WIDENED_CACHE_SHARE = 0.03;

    private static final double WIDENED_SHARE = 0.2;
    private static final long NEGLIGIBLE_BYTES = 64 << 10;

    /** A segment ends at a colon, and has a letter: a leading version such as {@code :1:} is none. */
    private static final Pattern SEGMENT = Pattern.compile("(?s).*?[A-Za-z\\x80-\\xFF][^:]*:");

    private final List<Combination> combinations;
    private final MemoryUse memory;
    private final List<Rule> rules = new ArrayList<>();

    private RuleDerivation(List<Combination> combinations, MemoryUse memory) {
        this.combinations = combinations;
        this.memory = memory;
    }

    /** @param existing includes the pinned databases */
    static SplitPlan derive(List<Combination> combinations, List<Rule> existing, MemoryUse memory) {
        RuleDerivation derivation = new RuleDerivation(combinations, memory);
        existing.forEach(derivation::add);
        List<Rule> before = List.copyOf(derivation.rules);
        derivation.cover(Need.DATABASE);
        derivation.cover(Need.ONE_SHARD);
        derivation.widen();
        derivation.cover(Need.SPEED);
        derivation.keepHashTagsTogether();
        derivation.rules.sort(Comparator.comparingInt(Rule::db)
                .thenComparing(rule -> rule.keys().getFirst()));
        List<Combination> uncovered = Stream.of(Need.ONLY_SHARD, Need.SEVERAL_DATABASES, Need.NO_RULE)
                .flatMap(need -> derivation.having(need).stream())
                .filter(each -> each.need() != Need.NO_RULE || derivation.isUnderRule(each))
                .toList();
        return new SplitPlan(before, derivation.rules, uncovered, memory);
    }

    private List<Combination> having(Need need) {
        return combinations.stream().filter(each -> each.need() == need).toList();
    }

    private boolean isUnderRule(Combination combination) {
        return rules.stream().anyMatch(rule -> rule.db() == combination.db() && combination.overlaps(rule.keys()));
    }

    private long brokenMoves() {
        return having(Need.NO_RULE).stream().filter(this::isUnderRule).count();
    }

    private void cover(Need need) {
        having(need).forEach(this::cover);
    }

    private void cover(Combination combination) {
        Combination concrete = concrete(combination);
        if (rules.stream()
                .noneMatch(rule -> rule.covers(concrete) && rule.causes().isEmpty())) {
            add(new Rule(combination.db(), concrete.keys(), List.of(combination)));
        }
    }

    private void add(Rule added) {
        List<Rule> overlapping = rules.stream().filter(added::overlaps).toList();
        rules.removeAll(overlapping);
        rules.add(Stream.concat(overlapping.stream(), Stream.of(added))
                .reduce(Rule::join)
                .orElseThrow());
    }

    private void widen() {
        double cacheLimit = held(true) + Math.max(NEGLIGIBLE_BYTES, WIDENED_CACHE_SHARE * memory.totalBytes());
        double limit = held(false) + Math.max(NEGLIGIBLE_BYTES, WIDENED_SHARE * memory.totalBytes());
        long brokenMoves = brokenMoves();
        for (Rule rule : List.copyOf(rules)) {
            for (NamePattern key : rule.causes().isEmpty() ? List.<NamePattern>of() : rule.keys()) {
                for (Matcher segment = SEGMENT.matcher(key.text()); segment.find(); ) {
                    List<Rule> narrow = List.copyOf(rules);
                    add(Rule.existing(
                            rule.db(), List.of(NamePattern.prefix(key.text().substring(0, segment.end())))));
                    if (held(true) <= cacheLimit && held(false) <= limit && brokenMoves() == brokenMoves) {
                        break;
                    }
                    rules.clear();
                    rules.addAll(narrow);
                }
            }
        }
    }

    private long held(boolean isCacheOnly) {
        return rules.stream()
                .mapToLong(rule ->
                        isCacheOnly ? memory.cacheBytes(rule.db(), rule.keys()) : memory.bytes(rule.db(), rule.keys()))
                .sum();
    }

    private void keepHashTagsTogether() {
        List<Combination> left = new ArrayList<>(having(Need.ONE_SLOT));
        while (left.stream().anyMatch(this::isTorn)) {
            List<Combination> torn = left.stream().filter(this::isTorn).toList();
            torn.forEach(this::cover);
            left.removeAll(torn);
        }
    }

    /**
     * A rule for a key without a hash tag separates nothing, because the keys that have its name as a tag follow it.
     */
    private boolean isTorn(Combination combination) {
        Combination concrete = concrete(combination);
        List<NamePattern> tagged = having(Need.HASH_TAG).stream()
                .filter(each -> each.db() == combination.db())
                .flatMap(each -> concrete(each).keys().stream())
                .filter(key -> concrete.overlaps(List.of(key)))
                .toList();
        Rule ofTagged = Rule.existing(combination.db(), tagged);
        return rules.stream().anyMatch(rule -> rule.overlaps(ofTagged) && !rule.covers(concrete));
    }

    /** Names without a prefix need a rule for all keys. */
    private static Combination concrete(Combination combination) {
        return combination.keys().contains(NamePattern.UNPREFIXED)
                ? new Combination(
                        combination.db(),
                        combination.need(),
                        List.of(NamePattern.ALL),
                        combination.command(),
                        combination.client())
                : combination;
    }
}
