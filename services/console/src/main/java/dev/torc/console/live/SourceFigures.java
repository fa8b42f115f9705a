package dev.torc.console.live;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How far all shards have heard each source of changes: a database, or another region. */
final class SourceFigures {
    /** INFO's fields are {@code region_NAME} and {@code source_KIND_NAME}. */
    private static final Pattern FIELD = Pattern.compile("(?:source_)?([a-z]+)_([a-z0-9-]+)");

    private static final Pattern BEHIND = Pattern.compile("behind_ms=([0-9]{1,18})(?:,.*)?");

    private final List<String> shards = new ArrayList<>();

    /** The milliseconds by {@code KIND:NAME}, and then by shard. */
    private final SortedMap<String, Map<String, Long>> behindMs = new TreeMap<>();

    /** @param info the fields of INFO of the shard's primary; empty if it does not answer */
    void add(String shard, Map<String, String> info) {
        shards.add(shard);
        info.forEach((field, value) -> {
            Matcher behind = BEHIND.matcher(value);
            Matcher source = FIELD.matcher(field);
            if (behind.matches() && source.matches()) {
                behindMs.computeIfAbsent(source.group(1) + ":" + source.group(2), _ -> new TreeMap<>())
                        .put(shard, Long.parseLong(behind.group(1)));
            }
        });
    }

    /** Returns for each source the figure of the slowest shard, and the shards that tell none. */
    List<Map<String, Object>> toJson() {
        List<Map<String, Object>> sources = new ArrayList<>();
        behindMs.forEach((source, byShard) -> sources.add(Map.of(
                "kind", source.substring(0, source.indexOf(':')),
                "name", source.substring(source.indexOf(':') + 1),
                "behindMs", byShard.values().stream().reduce(0L, Math::max),
                "unknownAt",
                        shards.stream()
                                .filter(shard -> !byShard.containsKey(shard))
                                .toList())));
        return sources;
    }
}
