package dev.torc.follow.apply;

import dev.torc.nodes.Cluster;
import dev.torc.nodes.RefusedException;
import dev.torc.nodes.SlotMap;
import dev.torc.retry.Backoff;
import dev.torc.terminal.Problem;
import dev.torc.text.Plural;
import dev.torc.topology.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The shards that a reading has left out. A thread of its own looks for them, and the reading ends when one is back.
 * The follower's thread calls all methods.
 *
 * <p>A shard that is back catches up in the one stream of all shards. A stream of its own would need another
 * replication slot. Changes kept in memory would not be enough, because a shard mostly comes back with older source
 * offsets than it had.
 */
final class MissingShards {
    /** How far a shard may be behind, and still catch up from the log. The other shards wait while it does. */
    static final Duration CATCH_UP = Duration.ofMinutes(2);

    private static final long LOOK_MS = 250;
    private static final long PAUSE_MAX_MS = 30_000;

    private final Cluster cluster;
    private final String source;
    private final Map<Node, IOException> reasons = new ConcurrentHashMap<>();
    private @Nullable Thread search;

    /** Since when some shard has been missing without a break. */
    private @Nullable Long sinceNs;

    /** A shard that answered when another one was missing. Asking the missing one for the slots could take long. */
    private @Nullable Node witness;

    /**
     * The wait before a search. It grows while shards come back only to fail again, since each time the others wait.
     */
    private final Backoff pauseMs = new Backoff(LOOK_MS, PAUSE_MAX_MS);

    MissingShards(Cluster cluster, String source) {
        this.cluster = cluster;
        this.source = source;
    }

    /** Gives all shards another chance, and returns who they are now. */
    SlotMap beginReading() throws IOException {
        reasons.clear();
        Node asked = witness;
        witness = null;
        try {
            return asked == null ? cluster.now() : cluster.asKnownBy(asked);
        } catch (IOException e) {
            if (asked == null) {
                throw e;
            }
            return cluster.now();
        }
    }

    void add(Node primary, IOException why) {
        reasons.put(primary, why);
        sinceNs = sinceNs == null ? System.nanoTime() : sinceNs;
    }

    boolean isEmpty() {
        return reasons.isEmpty();
    }

    /** Notes that all shards have caught up. */
    void noneIsBehind() {
        sinceNs = null;
        pauseMs.reset();
    }

    /** Whether the log must keep what the others have applied, so that a missing shard can catch up. */
    boolean needLog() {
        return !isEmpty() && sinceNs != null && System.nanoTime() - sinceNs < CATCH_UP.toNanos();
    }

    /** Says for people why shards are missing. */
    String problem() {
        return "only at " + Plural.of(reasons.size(), "shard") + ", while the others continue: "
                + Problem.of(reasons.values().iterator().next());
    }

    /** Throws a shard's refusal if it will not pass by itself. */
    void requireNoRefusal() throws RefusedException {
        for (IOException why : reasons.values()) {
            if (why instanceof RefusedException refusal && !refusal.isForTheMoment()) {
                throw refusal;
            }
        }
    }

    /**
     * Sees to it that missing shards are looked for.
     *
     * @param present a primary that takes part in the reading
     * @throws ChangedException if one was found
     */
    void watch(SlotMap map, Node present) throws ChangedException {
        if (isEmpty()) {
            return;
        }
        witness = present;
        if (search == null) {
            long waitMs = pauseMs.current();
            search = Thread.ofVirtual().name("missing-shards").start(() -> search(map, present, waitMs));
        } else if (!search.isAlive()) {
            pauseMs.increase();
            throw new ChangedException("a missing shard may be back");
        }
    }

    /** Returns when a missing shard answers, or when the cluster has other primaries or cannot tell them. */
    private void search(SlotMap map, Node present, long waitMs) {
        try {
            Thread.sleep(waitMs);
            while (cluster.asKnownBy(present).hasSamePrimaries(map)
                    && reasons.keySet().stream().noneMatch(primary -> answers(map, primary))) {
                Thread.sleep(LOOK_MS);
            }
        } catch (IOException | InterruptedException _) {
            // The next reading finds out what has happened.
        }
    }

    private boolean answers(SlotMap map, Node primary) {
        try (Shard shard = new Shard(cluster, map, primary, source)) {
            shard.open();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    void endReading() {
        if (search != null) {
            search.interrupt();
            search = null;
        }
    }
}
