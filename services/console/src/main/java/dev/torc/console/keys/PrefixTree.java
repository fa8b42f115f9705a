package dev.torc.console.keys;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Groups a sample of keys by the parts of their names, and estimates what each group has in all.
 *
 * <p>Parts that are different for nearly every key, such as numbers of users, become one group named {@code *}. So the
 * keys {@code user:1:cart}, {@code user:2:cart} and {@code user:2:name} make the groups {@code user:*}, and in it
 * {@code user:*:cart} and {@code user:*:name}.
 */
record PrefixTree(char separator) {
    private static final int DEPTH_MAX = 8;
    private static final int CHILDREN_MAX = 40;

    /** Matches numbers, dates, UUIDs and the like: a part that begins with a digit, or has four of them. */
    private static final Pattern IDENTIFIER = Pattern.compile("^\\{?[0-9]|^(?:[^0-9]*+[0-9]){4}");

    /** Up to so many identifiers keep their own lines. */
    private static final int IDENTIFIERS_FEW = 8;

    /** Among too many names, those with fewer samples each are identifiers rather than kinds of keys. */
    private static final int SAMPLES_A_NAME = 4;

    /** A name with this part of the memory keeps its own line, however rare it is. */
    private static final double NOTABLE_SHARE = 0.05;

    /**
     * One sampled key.
     *
     * @param ttlMillis negative for none
     * @param weight how many keys it stands for
     * @param isDrawn whether chance has chosen it, so that its group's figures are estimates
     */
    record Sample(String key, long bytes, long ttlMillis, double weight, boolean isDrawn) {}

    /** Returns the groups at the top as JSON, those with most memory first. */
    List<Map<String, Object>> of(List<Sample> samples) {
        return children(samples, "", 0);
    }

    /** @param part number of the part that the groups differ in */
    private List<Map<String, Object>> children(List<Sample> samples, String pattern, int part) {
        Map<String, List<Sample>> byName = byName(samples, pattern, part);
        List<Map<String, Object>> groups = new ArrayList<>();
        byName.forEach((name, of) -> {
            String below = pattern + (name.startsWith("*") ? name : Glob.quoted(name));
            boolean isGroup = name.endsWith(String.valueOf(separator));
            Map<String, Object> group = figures(of);
            group.put("name", name);
            group.put("pattern", isGroup ? below + "*" : below);
            if (isGroup && part < DEPTH_MAX) {
                List<Map<String, Object>> children = children(of, below, part + 1);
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

    /** Groups keys by one part of their names. Identifiers share the name {@code *}. */
    private Map<String, List<Sample>> byName(List<Sample> samples, String pattern, int part) {
        Map<String, List<Sample>> byName = samples.stream()
                .filter(sample -> !name(sample.key, part).isEmpty())
                .collect(Collectors.groupingBy(
                        sample -> name(sample.key, part), LinkedHashMap::new, Collectors.toCollection(ArrayList::new)));
        if (byName.keySet().stream().filter(IDENTIFIER.asPredicate()).count() > IDENTIFIERS_FEW) {
            merge(byName, IDENTIFIER.asPredicate());
        }
        // A drawn key stands for keys with other names, so its own name would claim too many.
        merge(
                byName,
                name -> byName.getOrDefault(name, List.of()).stream()
                        .allMatch(one -> one.weight > 1 && Glob.quoted(one.key).equals(pattern + Glob.quoted(name))));
        if (byName.size() > CHILDREN_MAX) {
            double small = memory(samples) * NOTABLE_SHARE;
            merge(byName, name -> {
                List<Sample> of = byName.getOrDefault(name, List.of());
                return of.size() < SAMPLES_A_NAME && memory(of) < small;
            });
        }
        return byName;
    }

    private void merge(Map<String, List<Sample>> byName, Predicate<String> isMerged) {
        for (String name : byName.keySet().stream().filter(isMerged).toList()) {
            List<Sample> of = byName.remove(name);
            String star = name.endsWith(String.valueOf(separator)) ? "*" + separator : "*";
            byName.computeIfAbsent(star, _ -> new ArrayList<>()).addAll(of);
        }
    }

    private static double memory(List<Sample> samples) {
        return samples.stream()
                .mapToDouble(sample -> sample.weight * sample.bytes)
                .sum();
    }

    private static long bytes(Map<String, Object> group) {
        return group.get("bytes") instanceof Long bytes ? bytes : 0;
    }

    /** Returns a part of a key's name with the separator that ends it; empty if the name has fewer parts. */
    private String name(String key, int part) {
        int start = 0;
        for (int i = 0; i < part; i++) {
            start = key.indexOf(separator, start) + 1;
            if (start == 0) {
                return "";
            }
        }
        int end = key.indexOf(separator, start);
        return end < 0 ? key.substring(start) : key.substring(start, end + 1);
    }

    private static Map<String, Object> figures(List<Sample> samples) {
        double keys = samples.stream().mapToDouble(Sample::weight).sum();
        long[] ttls = samples.stream()
                .mapToLong(Sample::ttlMillis)
                .filter(ttl -> ttl >= 0)
                .sorted()
                .toArray();
        Map<String, Object> group = new LinkedHashMap<>();
        group.put("keys", Math.round(keys));
        group.put("bytes", Math.round(memory(samples)));
        group.put("samples", samples.size());
        group.put("estimated", samples.stream().anyMatch(Sample::isDrawn));
        double expiring = samples.stream()
                .mapToDouble(sample -> sample.ttlMillis >= 0 ? sample.weight : 0)
                .sum();
        group.put("expiring", expiring / keys);
        if (ttls.length > 0) {
            group.put("ttl", ttls[ttls.length / 2] / 1000.0);
            group.put("ttlMax", ttls[ttls.length - 1] / 1000.0);
        }
        group.put("example", samples.getFirst().key);
        return group;
    }
}
