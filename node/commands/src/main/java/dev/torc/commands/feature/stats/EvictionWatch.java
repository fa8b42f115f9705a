package dev.torc.commands.feature.stats;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.stats.EvictionStatus.Level;
import dev.torc.store.KeyCensus;
import dev.torc.store.KeyCensus.Group;
import dev.torc.store.KeyClass;
import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the {@link EvictionStatus} every second. While it is not ok, finds the keys that cause it and logs a warning.
 * One thread calls {@link #run}; any thread may read the names.
 */
public final class EvictionWatch {
    private static final StateKey<ServerState, EvictionWatch> KEY = new StateKey<>(EvictionWatch::new);
    private static final long CHECK_NS = 1_000_000_000L;
    private static final long CENSUS_NS = 10 * CHECK_NS;
    private static final long REPEAT_NS = 600 * CHECK_NS;

    private final ServerState server;
    private final Map<KeyClass, KeyCensus> censuses = new EnumMap<>(KeyClass.class);
    private final Queue<KeyCensus> unfinished = new ArrayDeque<>();
    private volatile Map<KeyClass, List<Group>> largest = Map.of();
    private long checkedNs;
    private long censusNs;
    private Level censusLevel = Level.OK;
    private long loggedNs;
    private Level loggedLevel = Level.OK;

    private EvictionWatch(ServerState server) {
        this.server = server;
        this.checkedNs = server.nanoTime();
    }

    public static EvictionWatch of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Returns the largest keys and prefixes of each class that uses too much memory. */
    public Map<KeyClass, List<Group>> largest() {
        return largest;
    }

    /** Returns {@link #largest} as text, such as {@code queue:mail (41.0 MB); job:* (db 1; 3.2 MB)}. */
    public String largestText() {
        Map<KeyClass, List<Group>> groups = largest;
        return Stream.of(KeyClass.STATE, KeyClass.SHORT_LIVED)
                .flatMap(keyClass -> groups.getOrDefault(keyClass, List.of()).stream())
                .map(group -> String.format(
                        Locale.ROOT,
                        "%s (%s%.1f MB)",
                        group.name(),
                        group.db() == 0 ? "" : "db " + group.db() + "; ",
                        group.bytes() / (double) (1 << 20)))
                .collect(Collectors.joining("; "));
    }

    /** Does a slice of the work, which may lock a partition. Returns whether more is to be done now. */
    public boolean run(long nowNs, long nowMs) {
        if (unfinished.peek() instanceof KeyCensus census) {
            if (!census.step()) {
                unfinished.remove();
            }
            if (unfinished.isEmpty()) {
                report(nowNs, nowMs);
            }
        } else if (nowNs - checkedNs >= CHECK_NS) {
            checkedNs = nowNs;
            check(nowNs, nowMs);
        }
        return !unfinished.isEmpty();
    }

    private void check(long nowNs, long nowMs) {
        EvictionStatus status = EvictionStatus.of(server.keyspace(), nowMs);
        if (status.level() == censusLevel && nowNs - censusNs < CENSUS_NS) {
            return;
        }
        censusLevel = status.level();
        censusNs = nowNs;
        for (KeyClass keyClass : KeyClass.values()) {
            if (status.isHigh(keyClass)) {
                censuses.put(keyClass, new KeyCensus(server.keyspace(), keyClass, server.random()));
            }
        }
        unfinished.addAll(censuses.values());
        if (unfinished.isEmpty()) {
            report(nowNs, nowMs);
        }
    }

    /** Logs a worse level immediately, and anything else only after a pause, so that a flapping level stays quiet. */
    private void report(long nowNs, long nowMs) {
        Map<KeyClass, List<Group>> found = new EnumMap<>(KeyClass.class);
        censuses.forEach((keyClass, census) -> found.put(keyClass, census.largest()));
        censuses.clear();
        largest = found;
        EvictionStatus status = EvictionStatus.of(server.keyspace(), nowMs);
        Level level = status.level();
        boolean isRepeated = loggedLevel != Level.OK && nowNs - loggedNs >= REPEAT_NS;
        if (level != censusLevel || level.compareTo(loggedLevel) <= 0 && !isRepeated) {
            return;
        }
        loggedLevel = level;
        loggedNs = nowNs;
        String keys = largestText();
        if (level == Level.OK) {
            server.log().info("Memory has room for the cache again");
        } else {
            server.log()
                    .warn(
                            "{}{} {}",
                            status.warning(),
                            keys.isEmpty() ? "" : " Largest: " + keys + ".",
                            status.remedy());
        }
    }
}
