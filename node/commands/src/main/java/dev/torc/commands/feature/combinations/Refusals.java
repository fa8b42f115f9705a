package dev.torc.commands.feature.combinations;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.state.StateKey;
import dev.torc.memory.Memory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/** The combinations that have recently failed for lack of a placement rule, for the cluster's status. Thread-safe. */
public final class Refusals {
    /** The most patterns that an error or a report names. */
    public static final int MAX_PATTERNS = 16;

    static final int MAX_KEPT = 64;
    static final long KEPT_NS = TimeUnit.HOURS.toNanos(24);

    private static final long LOG_PERIOD_NS = TimeUnit.MINUTES.toNanos(1);
    private static final StateKey<ServerState, Refusals> KEY = new StateKey<>(Refusals::new);

    /** @param combination has the latest command and client */
    record Refusal(Combination combination, long count, long lastNs) {}

    private final ServerState server;

    /** By ID, the latest last. */
    private final SequencedMap<String, Refusal> recent = new LinkedHashMap<>();

    private long nextLogNs;

    private Refusals(ServerState server) {
        this.server = server;
        this.nextLogNs = server.nanoTime();
    }

    static Refusals of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Returns the narrowest pattern for a rule that covers a key and its like, but not for all keys. */
    public static NamePattern patternOf(long key, int length) {
        String name = Memory.toLatin1(key, Math.min(length, UsedKeys.NAME_BYTES));
        NamePattern pattern = NamePattern.of(name);
        if (!pattern.equals(NamePattern.UNPREFIXED)) {
            return pattern;
        }
        return name.length() > NamePattern.MAX_BYTES
                ? NamePattern.prefix(name.substring(0, NamePattern.MAX_BYTES))
                : NamePattern.key(name);
    }

    synchronized void add(Combination refused, long count) {
        long before = recent.remove(refused.id()) instanceof Refusal known ? known.count : 0;
        recent.put(refused.id(), new Refusal(refused, before + count, server.nanoTime()));
        if (recent.size() > MAX_KEPT) {
            recent.pollFirstEntry();
        }
    }

    /** Counts and logs an error that this node has sent. A proxy logs its own. */
    synchronized void addOwn(Combination refused) {
        add(refused, 1);
        if (server.nanoTime() - nextLogNs >= 0) {
            nextLogNs = server.nanoTime() + LOG_PERIOD_NS;
            server.log()
                    .warn(
                            "CROSSSLOT for {}. To keep its keys on one shard, run: {}",
                            refused.origin(),
                            refused.remedy());
        }
    }

    synchronized boolean forget(String id) {
        return recent.remove(id) != null;
    }

    synchronized List<Refusal> list() {
        long nowNs = server.nanoTime();
        recent.values().removeIf(each -> nowNs - each.lastNs > KEPT_NS);
        return List.copyOf(recent.values());
    }
}
