package dev.torc.console.keys;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Groups a sample of keys by the parts of their names, and estimates what each group has in all.
 *
 * <p>Parts that are different for nearly every key, such as numbers of users, become one group named {@code *}. So the
 * keys {@code user:1:cart}, {@code user:2:cart} and {@code user:2:name} make the groups {@code user:*}, and in it
 * {@code user:*:cart} and {@code user:*:name}.
 */
final class PrefixTree {
    private static final int DEPTH_MAX = 8;
    private static final int CHILDREN_MAX = 40;

    /** More different parts than this are looked at: they may be identifiers. */
    private static final int NAMES_FEW = 8;

    /** Names with fewer samples each are identifiers rather than kinds of keys. */
    private static final int SAMPLES_A_NAME = 4;

    /**
     * One sampled key.
     *
     * @param ttlMillis negative for none
     * @param weight how many keys it stands for
     */
    record Sample(String key, long bytes, long ttlMillis, double weight) {}

    private final char separator;

    PrefixTree(char separator) {
        this.separator = separator;
    }

    /** Returns the groups at the top as JSON, those with most memory first. */
    List<Map<String, Object>> of(List<Sample> samples) {
        return children(samples, "", 0, 0);
    }

    /** @param part number of the part that the groups differ in */
    private List<Map<String, Object>> children(List<Sample> samples, String pattern, int part, int depth) {
        Map<String, List<Sample>> byName = samples.stream()
                .filter(sample -> !name(sample.key, part).isEmpty())
                .collect(Collectors.groupingBy(
                        sample -> name(sample.key, part), LinkedHashMap::new, Collectors.toList()));
        List<Sample> named = byName.values().stream().flatMap(List::stream).toList();
        if (byName.size() > NAMES_FEW && named.size() < (long) SAMPLES_A_NAME * byName.size()) {
            byName = named.stream()
                    .collect(Collectors.groupingBy(
                            sample -> "*" + (isLast(sample.key, part) ? "" : separator),
                            LinkedHashMap::new,
                            Collectors.toList()));
        }
        List<Map<String, Object>> groups = new ArrayList<>();
        byName.forEach((name, of) -> {
            String below = pattern + (name.startsWith("*") ? name : Glob.quoted(name));
            boolean isGroup = name.endsWith(String.valueOf(separator));
            Map<String, Object> group = figures(of);
            group.put("name", name);
            group.put("pattern", isGroup ? below + "*" : below);
            if (isGroup && depth < DEPTH_MAX) {
                List<Map<String, Object>> children = children(of, below, part + 1, depth + 1);
                Map<String, Object> first = children.isEmpty() ? Map.of() : children.getFirst();
                boolean isSame = children.size() == 1 && Objects.equals(first.get("samples"), group.get("samples"));
                if (isSame && !"*".equals(first.get("name"))) { // one line says as much as two
                    first.put("name", name + first.get("name"));
                    groups.add(first);
                    return;
                }
                if (!isSame) {
                    group.put("children", children);
                }
            }
            groups.add(group);
        });
        groups.sort(Comparator.comparingLong(PrefixTree::bytes).reversed());
        return List.copyOf(groups.subList(0, Math.min(groups.size(), CHILDREN_MAX)));
    }

    private static long bytes(Map<String, Object> group) {
        return group.get("bytes") instanceof Long bytes ? bytes : 0;
    }

    /** Returns a part of a key's name with the separator that ends it; empty if the name has fewer parts. */
    private String name(String key, int part) {
        int start = start(key, part);
        if (start < 0) {
            return "";
        }
        int end = key.indexOf(separator, start);
        return end < 0 ? key.substring(start) : key.substring(start, end + 1);
    }

    private boolean isLast(String key, int part) {
        return key.indexOf(separator, Math.max(0, start(key, part))) < 0;
    }

    private int start(String key, int part) {
        int start = 0;
        for (int i = 0; i < part; i++) {
            start = key.indexOf(separator, start) + 1;
            if (start == 0) {
                return -1;
            }
        }
        return start;
    }

    private static Map<String, Object> figures(List<Sample> samples) {
        double keys = samples.stream().mapToDouble(Sample::weight).sum();
        double bytes = samples.stream()
                .mapToDouble(sample -> sample.weight * sample.bytes)
                .sum();
        long[] ttls = samples.stream()
                .mapToLong(Sample::ttlMillis)
                .filter(ttl -> ttl >= 0)
                .sorted()
                .toArray();
        Map<String, Object> group = new LinkedHashMap<>();
        group.put("keys", Math.round(keys));
        group.put("bytes", Math.round(bytes));
        group.put("samples", samples.size());
        group.put("expiring", (double) ttls.length / samples.size());
        if (ttls.length > 0) {
            group.put("ttl", ttls[ttls.length / 2] / 1000.0);
            group.put("ttlMax", Arrays.stream(ttls).max().orElse(0) / 1000.0);
        }
        group.put("example", samples.getFirst().key);
        return group;
    }
}
