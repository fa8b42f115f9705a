package dev.torc.follow.apply;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.follow.rules.Rule;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.Work;
import dev.torc.store.marks.Marks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Turns changes into commands. Each method returns when all shards that still take part have run them, or throws.
 *
 * <p>A whole table is invalidated by the families of its tags, and by patterns too. Plain keys have no tags, and the
 * staleness bound must hold for them as well.
 */
final class CacheInvalidator {
    private static final int NAMES_A_COMMAND = 1_000;
    private static final long ROOM_PAUSE_MS = 100;
    private static final long COMPLAIN_NS = TimeUnit.SECONDS.toNanos(10);
    private static final byte[] DEL = "DEL".getBytes(UTF_8);

    /** As the last word of INVALIDATE TAG, this tag would also be an option. */
    private static final String OPTION = "regions";

    private final Shards shards;
    private final FollowStatus status;
    private final Set<String> patterns;
    private final Set<Integer> databases;
    private long idleNs = System.nanoTime();

    CacheInvalidator(Shards shards, List<Rule> rules, FollowStatus status) {
        this.shards = shards;
        this.status = status;
        this.patterns = namesOf(rules, Rule::tablePatterns);
        this.databases = rules.stream().map(Rule::database).collect(Collectors.toSet());
    }

    void rows(ChangeBatch batch) throws IOException {
        List<byte[][]> tags = new ArrayList<>();
        addTags(batch.tags(), tags);
        Map<Integer, List<byte[]>> keys = new HashMap<>();
        batch.keysByDatabase()
                .forEach((database, names) -> keys.put(
                        database, names.stream().map(key -> key.getBytes(UTF_8)).toList()));
        int keyCount = keys.values().stream().mapToInt(List::size).sum();
        if (!tags.isEmpty() || keyCount > 0) {
            shards.each(shard -> {
                shard.run(tags);
                for (Map.Entry<Integer, List<byte[]>> its : keys.entrySet()) {
                    shard.runIn(its.getKey(), deletions(shard, its.getKey(), its.getValue()));
                }
            });
        }
        status.rows.addAndGet(batch.rows());
        status.keys.addAndGet(keyCount);
        status.tags.addAndGet(batch.tags().size());
    }

    private List<byte[][]> deletions(Shard shard, int database, List<byte[]> keys) {
        if (shards.isCluster()) {
            return keys.stream()
                    .filter(key -> shard.hasKey(database, key))
                    .map(key -> new byte[][] {DEL, key})
                    .toList();
        }
        List<byte[][]> commands = new ArrayList<>();
        addCommands(List.of("DEL"), keys, commands);
        return commands;
    }

    /** Invalidates whole tables at some of the shards. */
    void tables(List<Rule> rules, List<Shard> at) throws IOException {
        if (rules.isEmpty() || at.isEmpty()) {
            return;
        }
        List<byte[][]> commands = new ArrayList<>();
        addTags(namesOf(rules, Rule::tableTags), commands);
        namesOf(rules, Rule::tagFamilies).forEach(name -> commands.add(NodeClient.words("INVALIDATE", "FAMILY", name)));
        shards.each(shard -> shard.run(at.contains(shard) ? commands : List.of()));
        at.forEach(shard -> rules.forEach(rule -> shard.owe(rule.database(), rule.tablePatterns())));
        shards.each(Shard::startWalks);
        while (shards.all().stream().anyMatch(Shard::owesPatterns)) {
            Work.pause(ROOM_PAUSE_MS, TimeUnit.MILLISECONDS);
            shards.each(Shard::startWalks);
        }
        status.tables.addAndGet(rules.size());
    }

    /** Tells the shards that all changes up to a position are invalidated. */
    void reach(Marks position) throws IOException {
        shards.each(shard -> shard.raise(position, patterns, databases));
        for (Shard shard : shards.all()) {
            if (!shard.lackedDatabases().isEmpty()) {
                status.stoppedBy(
                        "a rule names database " + shard.lackedDatabases().first() + ", which " + shard
                                + " lacks (expected: one that the setting databases or cluster-databases allows)");
                return;
            }
        }
        if (shards.all().stream().noneMatch(Shard::isWalking)) {
            idleNs = System.nanoTime();
        } else if (System.nanoTime() - idleNs > COMPLAIN_NS && status.problem() == null) {
            status.stoppedBy("the nodes are deleting a table's keys by pattern. INVALIDATE STATUS shows the progress");
        }
    }

    private static Set<String> namesOf(List<Rule> rules, Function<Rule, List<String>> names) {
        return rules.stream().flatMap(rule -> names.apply(rule).stream()).collect(Collectors.toSet());
    }

    private static void addTags(Collection<String> tags, List<byte[][]> commands) {
        List<String> together = new ArrayList<>();
        for (String tag : tags) {
            if (tag.equalsIgnoreCase(OPTION)) {
                addCommands(List.of("INVALIDATE", "TAG"), List.of(tag), commands);
            } else {
                together.add(tag);
            }
        }
        addCommands(List.of("INVALIDATE", "TAG"), together, commands);
    }

    private static void addCommands(List<String> command, Collection<?> names, List<byte[][]> commands) {
        List<?> all = List.copyOf(names);
        for (int from = 0; from < all.size(); from += NAMES_A_COMMAND) {
            List<Object> words = new ArrayList<>(command);
            words.addAll(all.subList(from, Math.min(all.size(), from + NAMES_A_COMMAND)));
            commands.add(NodeClient.words(words.toArray()));
        }
    }
}
