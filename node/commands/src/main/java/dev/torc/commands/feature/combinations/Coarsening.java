package dev.torc.commands.feature.combinations;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.torc.commands.feature.combinations.Combination.Need;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Bounds a list of combinations. Each one that goes in is included in one that comes out, and the steps that keep the
 * fewest further keys together come first.
 */
public final class Coarsening {
    /** So many different words after one prefix are identifiers, as in {@code user:alice}. */
    private static final int IDENTIFIER_BRANCHES = 32;

    private static final int MANY_BRANCHES = 8;

    private record Stem(int db, Need need, String prefix) {}

    private List<Combination> all;

    private Coarsening(List<Combination> all) {
        this.all = new ArrayList<>(all);
    }

    /** Returns a combination with at most so many patterns. */
    public static Combination fit(Combination combination, int maxPatterns) {
        return fit(List.of(combination), 1, maxPatterns).getFirst();
    }

    /** The result exceeds a bound only if nothing is left but one combination of all keys per database and need. */
    static List<Combination> fit(List<Combination> combinations, int maxCombinations, int maxPatterns) {
        Coarsening table = new Coarsening(combinations);
        boolean hasChanged = true;
        while (hasChanged) {
            boolean hasManyPatterns = patterns(table.all) > maxPatterns;
            boolean isFull = hasManyPatterns || table.all.size() > maxCombinations;
            hasChanged = table.shorten(isFull ? MANY_BRANCHES : IDENTIFIER_BRANCHES)
                    || (isFull
                            && (table.mergeOverlapping() || table.shorten(2) || table.mergeLargest(hasManyPatterns)));
        }
        return List.copyOf(table.all);
    }

    private static int patterns(List<Combination> combinations) {
        return combinations.stream().mapToInt(each -> each.keys().size()).sum();
    }

    /** Replaces the patterns below the prefix that has the most branches, if it has enough. */
    private boolean shorten(int minBranches) {
        Map<Stem, Set<String>> branches = new LinkedHashMap<>();
        for (Combination each : all) {
            for (NamePattern key : each.keys()) {
                String text = key.text();
                for (int end = endOfWord(text, 0), next; end < text.length(); end = next) {
                    next = endOfWord(text, end);
                    branches.computeIfAbsent(
                                    new Stem(each.db(), each.need(), text.substring(0, end)), _ -> new HashSet<>())
                            .add(text.substring(end, next));
                }
            }
        }
        Stem stem = branches.entrySet().stream()
                .filter(entry -> entry.getValue().size() >= minBranches)
                .max(Comparator.comparingInt(entry -> entry.getValue().size()))
                .map(Map.Entry::getKey)
                .orElse(null);
        if (stem == null) {
            return false;
        }
        NamePattern prefix = NamePattern.prefix(stem.prefix);
        List<Combination> shortened = new ArrayList<>();
        for (Combination each : all) {
            boolean isBelow = each.db() == stem.db
                    && each.need() == stem.need
                    && each.keys().stream().anyMatch(prefix::includes);
            add(shortened, isBelow ? each.with(List.of(prefix)) : each);
        }
        all = shortened;
        return true;
    }

    /** Returns the position after the next separator, or the text's length. */
    private static int endOfWord(String text, int from) {
        int at = from;
        while (at < text.length() && (text.charAt(at) > 0x7F || Character.isLetterOrDigit(text.charAt(at)))) {
            at++;
        }
        return Math.min(at + 1, text.length());
    }

    /** Adds a combination unless another includes it, and removes those that it includes. */
    static void add(List<Combination> to, Combination added) {
        if (to.stream().noneMatch(each -> each.includes(added))) {
            to.removeIf(added::includes);
            to.add(added);
        }
    }

    /** Joins combinations that share keys. They would get one rule anyway, so only the later origin is lost. */
    private boolean mergeOverlapping() {
        int before = all.size();
        for (int i = 0; i < all.size(); i++) {
            for (int j = all.size() - 1; j > i; j--) {
                if (all.get(i).isLike(all.get(j))
                        && all.get(i).overlaps(all.get(j).keys())) {
                    all.set(i, all.get(i).with(all.remove(j).keys()));
                }
            }
        }
        return all.size() < before;
    }

    /** Joins all combinations of the database and need that have the most patterns. */
    private boolean mergeLargest(boolean takesAllKeys) {
        List<Combination> largest = all.stream()
                .collect(groupingBy(each -> new Stem(each.db(), each.need(), ""), LinkedHashMap::new, toList()))
                .values()
                .stream()
                .filter(family -> (takesAllKeys ? patterns(family) : family.size()) > 1)
                .max(Comparator.comparingInt(Coarsening::patterns))
                .orElse(null);
        if (largest == null) {
            return false;
        }
        all.removeAll(largest);
        Combination last = largest.getLast();
        all.add((last.need().isOfCommand() ? last.ofSeveral() : last)
                .with(
                        takesAllKeys
                                ? List.of(NamePattern.ALL)
                                : largest.stream()
                                        .flatMap(each -> each.keys().stream())
                                        .toList()));
        return true;
    }
}
