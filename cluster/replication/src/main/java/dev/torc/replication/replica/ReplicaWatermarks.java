package dev.torc.replication.replica;

import dev.torc.links.Heartbeat;
import dev.torc.links.MetadataVersion;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the staleness of a replica's data, by the watermarks in its primary's heartbeats. A watermark counts once the
 * replica has reached its position.
 *
 * <p>The link's thread changes this, and any thread may read it.
 */
public final class ReplicaWatermarks {
    /** Most watermarks that wait for their position. Dropping one only makes the data look older. */
    private static final int WAITING_MAX = 64;

    /**
     * Every write that was acknowledged before a time lies before a position.
     *
     * @param asOfNs that time, on the replica's monotonic clock
     * @param topologyEpoch the primary's topology
     * @param leaseNs the length of the read lease from that time on, or 0
     */
    public record Watermark(long position, long asOfNs, long topologyEpoch, long leaseNs) {}

    private final Deque<Watermark> waiting = new ArrayDeque<>();
    private volatile @Nullable Watermark reached;

    /** Takes a heartbeat's watermark, unless this server has older users than its primary. */
    void heartbeat(Heartbeat beat, MetadataVersion own, long nowNs) {
        Heartbeat.Reads reads = beat.reads();
        if (reads == null) { // a primary outside of a cluster sends no watermark, so its heartbeat has to do
            add(new Watermark(beat.position(), nowNs, own.topologyEpoch(), 0));
        } else if (reads.watermarkNs() != Heartbeat.Reads.NO_TIME
                && reads.watermarkNs() <= nowNs
                && reads.definitions() <= own.definitions()) {
            add(new Watermark(
                    beat.position(), reads.watermarkNs(), reads.topologyEpoch(), Math.max(0, reads.leaseNs())));
        }
    }

    private void add(Watermark watermark) {
        if (waiting.size() < WAITING_MAX) {
            waiting.add(watermark);
        }
    }

    /** Notes that the replica has all changes before a position. */
    void applied(long position) {
        while (!waiting.isEmpty() && waiting.getFirst().position <= position) {
            reached = waiting.removeFirst();
        }
    }

    /** Forgets the watermarks that wait, because the positions of a new link may belong to another history. */
    void linkBegins() {
        waiting.clear();
    }

    @Nullable Watermark newest() {
        return reached;
    }
}
