package dev.torc.proxy.client;

import dev.torc.commands.feature.memcached.Statistics;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The proxy's replies to memcached's {@code stats}.
 *
 * @param ofNodes the primaries' totals under the names of the general section; empty for a pool of memcached servers
 */
record MemcachedStats(ClientLoop loop, Map<String, Long> ofNodes) {
    enum Section {
        GENERAL,
        SETTINGS,
        ITEMS,
        SLABS,
        SIZES;

        /** Returns the section for the word behind {@code stats}, or null if the proxy has none. */
        static @Nullable Section named(String word) {
            return switch (word) {
                case "" -> GENERAL;
                case "settings" -> SETTINGS;
                case "items" -> ITEMS;
                case "slabs" -> SLABS;
                case "sizes" -> SIZES;
                default -> null;
            };
        }
    }

    /** Returns a reply without its last line break. */
    String text(Section section) {
        Map<String, Object> stats = new LinkedHashMap<>();
        switch (section) {
            case GENERAL -> {
                stats.put("pid", ProcessHandle.current().pid());
                stats.put("uptime", loop.proxy().uptimeSeconds());
                stats.put("version", Statistics.VERSION);
                stats.put("curr_connections", loop.proxy().clients());
                stats.put("max_connections", loop.settings().clientsMax());
                stats.put("time", System.currentTimeMillis() / 1_000);
                stats.putAll(ofNodes);
            }
            case SETTINGS -> {
                copy("limit_maxbytes", "maxbytes", stats);
                stats.put("maxconns", loop.settings().clientsMax());
            }
            case ITEMS -> copy("curr_items", "items:1:number", stats);
            case SLABS -> {
                stats.put("active_slabs", 0);
                copy("bytes", "total_malloced", stats);
            }
            case SIZES -> stats.put("sizes_status", "disabled");
        }
        return stats.entrySet().stream()
                .map(stat -> "STAT " + stat.getKey() + " " + stat.getValue() + "\r\n")
                .collect(Collectors.joining("", "", "END"));
    }

    private void copy(String total, String name, Map<String, Object> stats) {
        if (ofNodes.get(total) instanceof Long value) {
            stats.put(name, value);
        }
    }
}
