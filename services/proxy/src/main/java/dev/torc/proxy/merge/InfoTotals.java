package dev.torc.proxy.merge;

import static dev.torc.commands.feature.server.info.InfoText.fixed;
import static dev.torc.commands.feature.server.info.InfoText.human;

import dev.torc.protocol.client.InfoReply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Adds up the primaries' replies to INFO. Only figures about data and commands are passed on. */
public record InfoTotals(List<InfoReply> primaries) {
    private static final List<String> SUMMED = List.of("""
            used_memory used_memory_rss used_memory_peak used_memory_overhead used_memory_dataset used_memory_index
            used_memory_scripts allocator_allocated allocator_active allocator_resident allocator_frag_bytes
            mem_fragmentation_bytes maxmemory_capacity lazyfree_pending_objects instantaneous_ops_per_sec
            total_net_input_bytes total_net_output_bytes expired_keys expired_subkeys evicted_keys evicted_scripts
            keyspace_hits keyspace_misses pubsub_channels pubsub_patterns pubsubshard_channels tracking_total_keys
            tracking_total_items tracking_total_prefixes active_defrag_hits lock_waits""".split("\\s"));

    private static final List<String> FROM_SPARING_TO_EVICTING =
            List.of("noeviction", "volatile", "volatile-cache", "allkeys");

    /** Returns the values for the sections {@code memory} and {@code stats}. */
    public Map<String, Object> fields() {
        Map<String, Object> fields = new HashMap<>();
        for (String name : SUMMED) {
            fields.put(name, sum(name));
        }
        for (String name : List.of("used_memory", "used_memory_rss", "used_memory_peak", "used_memory_scripts")) {
            fields.put(name + "_human", human(sum(name)));
        }
        long limit = limit();
        fields.put("maxmemory", limit);
        fields.put("maxmemory_human", human(limit));
        fields.put("maxmemory_policy", policy());
        double used = (double) sum("used_memory");
        fields.put("used_memory_peak_perc", fixed(100 * used / sum("used_memory_peak"), 2) + "%");
        fields.put("used_memory_dataset_perc", fixed(100.0 * sum("used_memory_dataset") / used, 2) + "%");
        fields.put("mem_fragmentation_ratio", fixed(1 + sum("mem_fragmentation_bytes") / used, 2));
        fields.put("allocator_frag_ratio", fixed(1 + sum("allocator_frag_bytes") / used, 2));
        return fields;
    }

    /** Returns the figures under the names of memcached's {@code stats}. They include the clients of both protocols. */
    public Map<String, Long> asMemcachedStats() {
        Map<String, Long> stats = new LinkedHashMap<>();
        stats.put("cmd_get", sum("keyspace_hits") + sum("keyspace_misses"));
        stats.put("get_hits", sum("keyspace_hits"));
        stats.put("get_misses", sum("keyspace_misses"));
        stats.put("total_connections", sum("total_connections_received"));
        stats.put("bytes_read", sum("total_net_input_bytes"));
        stats.put("bytes_written", sum("total_net_output_bytes"));
        stats.put("limit_maxbytes", limit());
        stats.put("bytes", sum("used_memory"));
        stats.put(
                "curr_items",
                primaries.stream()
                        .mapToLong(info -> parts(info.text("db0")).number("keys"))
                        .sum());
        stats.put("evictions", sum("evicted_keys"));
        stats.put("reclaimed", sum("expired_keys"));
        return stats;
    }

    private long limit() {
        return primaries.stream().allMatch(info -> info.number("maxmemory") > 0) ? sum("maxmemory") : 0;
    }

    private static InfoReply parts(String line) {
        return InfoReply.parse(line.replace(',', '\n'), '=');
    }

    private long sum(String name) {
        return primaries.stream().mapToLong(info -> info.number(name)).sum();
    }

    /** Returns the policy that spares the fewest keys, because frameworks ask whether theirs can be evicted. */
    private String policy() {
        return primaries.stream()
                .map(info -> info.text("maxmemory_policy"))
                .filter(policy -> !policy.isEmpty())
                .max(Comparator.comparingInt(InfoTotals::evictsHowMuch))
                .orElse("unknown");
    }

    private static int evictsHowMuch(String policy) {
        int rank = FROM_SPARING_TO_EVICTING.indexOf(
                FROM_SPARING_TO_EVICTING.contains(policy) ? policy : policy.split("-", 2)[0]);
        return rank < 0 ? FROM_SPARING_TO_EVICTING.size() : rank;
    }

    public String keyspace() {
        return section("Keyspace", Pattern.compile("db\\d+"), db -> {
            long expires = db.sum("expires");
            double ttlMs = db.primaries.stream()
                    .mapToDouble(part -> (double) part.number("avg_ttl") * part.number("expires"))
                    .sum();
            return "keys=" + db.sum("keys") + ",expires=" + expires + ",avg_ttl="
                    + Math.round(ttlMs / Math.max(1, expires));
        });
    }

    /** Returns the sizes in the section {@code compression}, or nothing if no primary has used compression. */
    public String compression() {
        if (primaries.stream().allMatch(info -> info.text("compression_enabled").isEmpty())) {
            return "";
        }
        StringBuilder text = new StringBuilder("# Compression\r\n");
        text.append("compression_enabled:" + Long.signum(sum("compression_enabled")) + "\r\n");
        for (String name : List.of("compressed_keys", "compression_plain_bytes", "compression_stored_bytes")) {
            text.append(name + ":" + sum(name) + "\r\n");
        }
        return text.toString();
    }

    public String commandStats() {
        return section(
                "Commandstats",
                Pattern.compile("cmdstat_.+"),
                command -> "calls=" + command.sum("calls") + ",usec=" + command.sum("usec") + ",usec_per_call="
                        + fixed((double) command.sum("usec") / command.sum("calls"), 2) + ",rejected_calls="
                        + command.sum("rejected_calls") + ",failed_calls=" + command.sum("failed_calls"));
    }

    /** Merges lines of the form {@code name:a=1,b=2}. Shorter names come first, so db2 precedes db10. */
    private String section(String title, Pattern names, Function<InfoTotals, String> merge) {
        Map<String, List<InfoReply>> lines =
                new TreeMap<>(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
        for (InfoReply info : primaries) {
            info.fields().forEach((name, value) -> {
                if (names.matcher(name).matches()) {
                    lines.computeIfAbsent(name, _ -> new ArrayList<>()).add(parts(value));
                }
            });
        }
        StringBuilder text = new StringBuilder("# " + title + "\r\n");
        lines.forEach((name, parts) -> text.append(name + ":" + merge.apply(new InfoTotals(parts)) + "\r\n"));
        return text.toString();
    }
}
