package dev.torc.protocol.kinds;

import dev.torc.protocol.text.Glob;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Where the shield would help. No suggested pattern covers a kind that there are {@link UnsafeKeyKinds} to.
 *
 * @param suggestions the most useful first
 * @param leftOut kinds that were loaded twice or too late, and must not be shielded
 * @param loads of all kinds without a rule
 */
public record Advice(List<Suggestion> suggestions, List<LeftOut> leftOut, long loads) {
    /** So many kinds are judged, those with the most waste. */
    private static final int JUDGED_MAX = 100;

    /** So many names that differ only in their last word are one kind. That word is an identifier. */
    private static final int SIBLINGS_MIN = 8;

    /** A rule costs some loads too, so it pays only if one load in this many is a duplicate. */
    private static final int LOADS_PER_DUPLICATE = 20;

    /** A race may leave a stale value, so it counts as this many duplicates. */
    private static final int RACE_WEIGHT = 5;

    /** Fewer duplicates than these may come from a cold start, unless they are frequent among all of the loads. */
    private static final int DUPLICATES_MIN = 100;

    /** Matches patterns that name no kind of keys: those without a word, and the whole of Laravel's cache. */
    private static final Pattern TOO_WIDE = Pattern.compile("\\P{L}*|.*database.*cache\\P{L}*");

    private static final Comparator<KeyKind> MOST_WASTE_FIRST =
            Comparator.comparingLong(Advice::waste).reversed().thenComparing(KeyKind::pattern);

    /** A kind that gets no suggestion, and why. */
    public record LeftOut(KeyKind keys, String reason) {}

    private record Judged(
            KeyKind kind, List<byte[]> examples, @Nullable String objection) {
        Judged(KeyKind kind) {
            this(kind, kind.examples(), UnsafeKeyKinds.to(kind));
        }
    }

    /** Judges the kinds of one or more servers. Those with the same pattern are summed first. */
    public static Advice of(Collection<KeyKind> kinds) {
        Map<String, KeyKind> summed = new TreeMap<>();
        kinds.forEach(kind -> summed.merge(kind.pattern(), kind, KeyKind::plus));
        List<Judged> all = summed.values().stream()
                .sorted(MOST_WASTE_FIRST)
                .map(Judged::new)
                .toList();
        List<Judged> open = all.stream().filter(one -> !one.kind.isShielded()).toList();
        List<Judged> unfit = all.stream().filter(one -> one.objection != null).toList();

        List<String> patterns = new ArrayList<>();
        List<LeftOut> leftOut = new ArrayList<>();
        for (Judged one : open.stream()
                .filter(one -> waste(one.kind) > 0)
                .limit(JUDGED_MAX)
                .toList()) {
            String reason = one.objection;
            if (reason == null) {
                for (String pattern : candidates(one.kind.pattern(), summed.keySet())) {
                    reason = objectionTo(pattern, unfit);
                    if (reason == null) {
                        addWidest(patterns, pattern);
                        break;
                    }
                }
            }
            if (reason != null) {
                leftOut.add(new LeftOut(one.kind, reason));
            }
        }
        long loads = open.stream()
                .mapToLong(one -> one.kind.count(KindCounter.LOADS))
                .sum();
        List<Suggestion> suggestions = patterns.stream()
                .map(pattern -> suggestion(pattern, open))
                .filter(one -> isFrequent(one.keys(), loads))
                .sorted(Comparator.comparing(Suggestion::keys, MOST_WASTE_FIRST))
                .toList();
        return new Advice(suggestions, leftOut, loads);
    }

    private static boolean isFrequent(KeyKind keys, long allLoads) {
        long duplicates = keys.count(KindCounter.DUPLICATE_LOADS) + RACE_WEIGHT * keys.count(KindCounter.LATE_SETS);
        return duplicates * LOADS_PER_DUPLICATE
                >= (duplicates < DUPLICATES_MIN ? allLoads : keys.count(KindCounter.LOADS));
    }

    private static long waste(KeyKind kind) {
        return kind.count(KindCounter.DUPLICATE_LOADS) + kind.count(KindCounter.LATE_SETS);
    }

    /** Returns the patterns that could name a kind, the widest first. */
    private static List<String> candidates(String pattern, Collection<String> kinds) {
        if (pattern.endsWith(KeyKind.NUMBER)) {
            return List.of(pattern.substring(0, pattern.length() - KeyKind.NUMBER.length()) + "*", pattern);
        }
        String stem = pattern.substring(0, lastPart(pattern));
        List<String> below =
                kinds.stream().filter(other -> other.startsWith(stem)).toList();
        // A stem with deeper names is an application's prefix, below which anything may come.
        boolean endsInIdentifier =
                below.size() >= SIBLINGS_MIN && below.stream().allMatch(other -> lastPart(other) == stem.length());
        return endsInIdentifier ? List.of(stem + "*", pattern) : List.of(pattern);
    }

    private static int lastPart(String pattern) {
        return Math.max(pattern.lastIndexOf(':'), pattern.lastIndexOf('/')) + 1;
    }

    private static @Nullable String objectionTo(String pattern, List<Judged> unfit) {
        if (TOO_WIDE.matcher(pattern).matches()) {
            return "no pattern tells them from other keys";
        }
        byte[] glob = bytes(pattern);
        for (Judged other : unfit) {
            if (other.examples.stream().anyMatch(name -> Glob.matches(glob, name, false))) {
                return "their pattern would cover " + other.kind.pattern() + " (" + other.objection + ")";
            }
        }
        return null;
    }

    /** Adds a pattern, so that none in the list covers another. */
    private static void addWidest(List<String> patterns, String added) {
        if (patterns.stream().noneMatch(pattern -> covers(pattern, added))) {
            patterns.removeIf(pattern -> covers(added, pattern));
            patterns.add(added);
        }
    }

    private static boolean covers(String pattern, String other) {
        return KeyKind.covers(bytes(pattern), new KeyKind(other, false, Map.of()).examples());
    }

    private static Suggestion suggestion(String pattern, List<Judged> kinds) {
        byte[] glob = bytes(pattern);
        KeyKind sum = new KeyKind(pattern, false, Map.of());

        for (Judged one : kinds) {
            if (KeyKind.covers(glob, one.examples)) {
                sum = sum.plus(one.kind);
            }
        }
        return new Suggestion(sum);
    }

    private static byte[] bytes(String pattern) {
        return pattern.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Returns maps and lists for JSON.
     *
     * @param server the address that the commands name; empty for none
     * @param login further arguments of the commands
     */
    public Map<String, Object> toJson(String server, String... login) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put(
                "suggestions",
                suggestions.stream().map(one -> one.toJson(server, login)).toList());
        data.put("leftOut", leftOut.stream().map(Advice::toJson).toList());
        data.put("loads", loads);
        return data;
    }

    private static Map<String, Object> toJson(LeftOut one) {
        Map<String, Object> data = toJson(one.keys);
        data.put("reason", one.reason);
        return data;
    }

    static Map<String, Object> toJson(KeyKind keys) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("pattern", keys.pattern());
        data.put("loads", keys.count(KindCounter.LOADS));
        data.put("duplicateLoads", keys.count(KindCounter.DUPLICATE_LOADS));
        data.put("lateSets", keys.count(KindCounter.LATE_SETS));
        data.put("longestLoadMs", keys.count(KindCounter.LONGEST_LOAD_MS));
        data.put("estimated", keys.count(KindCounter.SAMPLED) > 0);
        return data;
    }
}
