package dev.torc.sync;

import dev.torc.copy.DatabaseKey;
import dev.torc.copy.Definitions;
import dev.torc.copy.Loss;
import dev.torc.copy.Losses;
import dev.torc.copy.scan.Filter;
import dev.torc.copy.scan.KeyFetch;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.ClusterClient.Request;
import dev.torc.nodes.RefusedException;
import dev.torc.settings.ShieldRule;
import dev.torc.snapshot.HeldValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares the keys of two sides, and keeps those that differ. Changes may still be on their way, so a key counts only
 * if it differs again later. One thread uses a comparison.
 */
final class Comparison implements AutoCloseable {
    private static final int AT_ONCE = 1_000;
    private static final int AGAIN = 3;
    private static final long PAUSE_MS = 500;
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** Maximum number of different keys that are kept. More keys are only counted. */
    private static final int KEPT_MAX = 100_000;

    /** Gets the number of keys that were compared so far. It may end the comparison by an exception. */
    interface Watcher {
        void compared(long keys) throws IOException;
    }

    /** The source or the target. */
    private final class Side {
        private final ClusterClient client;
        private @Nullable KeyFetch fetch;

        Side(Cluster cluster) {
            client = new ClusterClient(cluster, PATIENCE);
        }

        /** Leaves out keys that change while they are read. */
        Map<DatabaseKey, Value> read(List<DatabaseKey> some, long nowMs) throws IOException {
            Map<DatabaseKey, Value> values = new HashMap<>();
            return client.cluster().retry(PATIENCE, map -> {
                Map<Node, List<DatabaseKey>> byNode =
                        some.stream().collect(Collectors.groupingBy(key -> map.primaryOf(key.database(), key.bytes())));
                for (Map.Entry<Node, List<DatabaseKey>> own : byNode.entrySet()) {
                    client.at(own.getKey(), node -> {
                        fetch = fetch == null ? new KeyFetch(node, false) : fetch;
                        isExact &= fetch.isExact();
                        return fetch.fetch(
                                node, own.getValue(), read -> values.put(read.key(), Value.of(read, held, nowMs)));
                    });
                }
                return values;
            });
        }

        void close() {
            client.close();
            if (fetch != null) {
                fetch.close();
            }
        }
    }

    private final Side from;
    private final Side to;
    private final Filter filter;
    private final Set<Loss> accepted;
    private final Losses known;
    private Losses excused = new Losses();
    private final Watcher watcher;
    private final HeldValue held = new HeldValue();
    private final Map<DatabaseKey, String> differences = new LinkedHashMap<>();
    private final Set<String> streams = new HashSet<>();
    private boolean isExact = true;
    private boolean findsExtra;
    private long keys;
    private long more;

    /**
     * @param accepted a difference that one of these losses would explain does not count
     * @param known what the running copy has lost
     */
    Comparison(Cluster source, Cluster target, Filter filter, Set<Loss> accepted, Losses known, Watcher watcher) {
        this.from = new Side(source);
        this.to = new Side(target);
        this.filter = filter;
        this.accepted = accepted;
        this.known = known;
        this.watcher = watcher;
    }

    /** Returns the number of the source's keys in the last {@link #compareAll}. */
    long keys() {
        return keys;
    }

    /** Returns the differences that do not count. An earlier run of the copy may have caused them. */
    Losses excused() {
        return excused;
    }

    /** Returns the number of keys that differ. */
    long count() {
        return differences.size() + more;
    }

    /** Returns whether so many keys differ that only {@link #compareAll} can look at them again. */
    boolean hasOverflowed() {
        return more > 0;
    }

    /** Returns the names of the target's streams that were compared, or null if they are too many. */
    @Nullable Set<String> streams() {
        return streams.size() < KEPT_MAX ? streams : null;
    }

    /** Returns a line for each of the first keys that differ. */
    List<String> lines(int limit) {
        return differences.entrySet().stream()
                .limit(limit)
                .map(entry -> (entry.getKey().database() == 0
                                ? ""
                                : "database " + entry.getKey().database() + " ")
                        + entry.getKey().visibleName() + ": " + entry.getValue())
                .toList();
    }

    /** @param findsExtra whether keys that only the target has differ, too */
    void compareAll(boolean findsExtra) throws IOException {
        this.findsExtra = findsExtra;
        differences.clear();
        streams.clear();
        keys = 0;
        more = 0;
        excused = new Losses();
        filter.scan(from.client, page -> {
            keys += page.size();
            compare(page);
        });
        if (findsExtra) {
            filter.scan(to.client, page -> {
                from.client.select(page.getFirst().database());
                List<DatabaseKey> extra = new ArrayList<>();
                List<Request> questions = page.stream()
                        .map(key -> Request.on(key.bytes(), "EXISTS", key.bytes()))
                        .toList();
                from.client.call(questions, (i, found) -> {
                    if (found.isError() || found.integer() == 0) {
                        extra.add(page.get(i));
                    }
                });
                compare(extra);
            });
        }
    }

    /** Compares the keys with some names in all databases, and again those that have differed. */
    void compareAgain(Collection<String> names) throws IOException {
        Set<DatabaseKey> all = new LinkedHashSet<>(differences.keySet());
        for (Side side : findsExtra ? List.of(from, to) : List.of(from)) {
            for (int database : filter.databases(side.client).keySet()) {
                names.stream()
                        .map(name -> new DatabaseKey(database, name))
                        .filter(filter::has)
                        .forEach(all::add);
            }
        }
        compare(List.copyOf(all));
    }

    /** Keeps only the keys that differ several times within two seconds. */
    void confirm() throws IOException {
        for (int i = 0; i < AGAIN && !differences.isEmpty(); i++) {
            Progress.pause(PAUSE_MS);
            compareAgain(List.of());
        }
    }

    private void compare(List<DatabaseKey> all) throws IOException {
        for (int i = 0; i < all.size(); i += AT_ONCE) {
            List<DatabaseKey> some = all.subList(i, Math.min(all.size(), i + AT_ONCE));
            long nowMs = System.currentTimeMillis();
            Map<DatabaseKey, Value> here = from.read(some, nowMs);
            Map<DatabaseKey, Value> there = to.read(some, nowMs);
            for (DatabaseKey key : some) {
                Value copy = there.get(key);
                if (copy != null && copy.type().equals("stream") && streams.size() < KEPT_MAX) {
                    streams.add(key.name());
                }
                String difference = difference(key, here.get(key), copy);
                if (difference.isEmpty()) {
                    differences.remove(key);
                } else if (differences.size() < KEPT_MAX || differences.containsKey(key)) {
                    differences.put(key, difference);
                } else {
                    more++;
                }
            }
            watcher.compared(keys);
        }
    }

    private String difference(DatabaseKey key, @Nullable Value here, @Nullable Value there) {
        excused.forget(key);
        if (here == null || there == null) {
            return "its type keeps changing";
        }
        if (!findsExtra && !here.exists() || accepted.contains(Loss.TYPES) && known.has(Loss.TYPES, key)) {
            return "";
        }
        return here.differenceTo(there, isExact, reason -> {
            if (accepted.contains(reason)) {
                excused.add(reason, key, "");
            }
            return accepted.contains(reason);
        });
    }

    /** Returns a line for each stored rule of the shield that the target lacks. It may have more rules of its own. */
    List<String> compareRules() throws IOException {
        Map<String, ShieldRule> wanted = new TreeMap<>();
        try {
            Definitions.rules(from.client).forEach(wanted::putAll);
            List<Map<String, ShieldRule>> present = wanted.isEmpty() ? List.of() : Definitions.rules(to.client);
            return wanted.values().stream()
                    .filter(rule -> !present.stream().allMatch(at -> rule.equals(at.get(rule.pattern()))))
                    .map(rule -> "rule " + String.join(" ", rule.words()) + ": missing at the target")
                    .toList();
        } catch (RefusedException e) {
            return List.of("the shield's rules cannot be compared: " + e.getMessage());
        }
    }

    /** Returns a line for each search index that the target lacks, or has with another definition. */
    List<String> compareIndexes() throws IOException {
        Map<String, List<String>> wanted = new TreeMap<>();
        Map<String, String> lines = new TreeMap<>();
        try {
            Definitions.indexes(from.client).forEach(wanted::putAll);
            List<Map<String, List<String>>> present = wanted.isEmpty() ? List.of() : Definitions.indexes(to.client);
            present.forEach(at -> wanted.forEach((name, words) -> {
                List<String> there = at.get(name);
                if (there == null || Definitions.isWhole(words) && Definitions.isWhole(there) && !words.equals(there)) {
                    lines.put(
                            name,
                            "index " + name + (there == null ? ": missing at the target" : ": another definition"));
                }
            }));
            return List.copyOf(lines.values());
        } catch (RefusedException e) {
            return List.of("the search indexes cannot be compared: " + e.getMessage());
        }
    }

    /** Returns a line for each library of functions that differs. */
    List<String> compareFunctions() throws IOException {
        Map<String, String> wanted = new TreeMap<>();
        Map<String, String> lines = new TreeMap<>();
        try {
            Definitions.libraries(from.client).forEach(wanted::putAll);
            for (Map<String, String> present : Definitions.libraries(to.client)) {
                present.forEach((name, text) -> {
                    if (!text.equals(wanted.get(name))) {
                        lines.put(name, wanted.containsKey(name) ? "another text" : "only at the target");
                    }
                });
                wanted.keySet().stream()
                        .filter(name -> !present.containsKey(name))
                        .forEach(name -> lines.put(name, "missing at the target"));
            }
        } catch (RefusedException e) {
            return List.of("functions cannot be compared: " + e.getMessage());
        }
        return lines.entrySet().stream()
                .map(line -> "library " + line.getKey() + ": " + line.getValue())
                .toList();
    }

    @Override
    public void close() {
        from.close();
        to.close();
        held.close();
    }
}
