package dev.torc.replication.replica;

import dev.torc.links.Heartbeat;
import dev.torc.links.Knowledge;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * How old a replica's data is, as its primary has vouched. A voucher counts once the replica has reached its position.
 *
 * <p>The link's thread changes this, and any thread may read it.
 */
public final class Vouchers {
    /** Most vouchers that wait for their position. Dropping one only makes the data look older. */
    private static final int WAITING_MAX = 64;

    /**
     * Every write that was acknowledged before a time lies before a position.
     *
     * @param asOfNs that time, on the replica's monotonic clock
     * @param topologyEpoch the primary's topology
     */
    public record Voucher(long position, long asOfNs, long topologyEpoch) {}

    private final Deque<Voucher> waiting = new ArrayDeque<>();
    private volatile @Nullable Voucher reached;

    /** Takes a heartbeat's voucher, unless this server has older users than its primary. */
    void heartbeat(Heartbeat beat, Knowledge own, long nowNs) {
        Heartbeat.Reads reads = beat.reads();
        if (reads == null) { // an older primary does not vouch, so its heartbeat has to do
            add(new Voucher(beat.position(), nowNs, own.topologyEpoch()));
        } else if (reads.vouchedNs() != Heartbeat.Reads.NO_TIME
                && reads.vouchedNs() <= nowNs
                && reads.definitions() <= own.definitions()) {
            add(new Voucher(beat.position(), reads.vouchedNs(), reads.topologyEpoch()));
        }
    }

    private void add(Voucher voucher) {
        if (waiting.size() < WAITING_MAX) {
            waiting.add(voucher);
        }
    }

    /** Notes that the replica has all changes before a position. */
    void applied(long position) {
        while (!waiting.isEmpty() && waiting.getFirst().position <= position) {
            reached = waiting.removeFirst();
        }
    }

    /** Forgets the vouchers that wait, because the positions of a new link may belong to another history. */
    void linkBegins() {
        waiting.clear();
    }

    @Nullable Voucher newest() {
        return reached;
    }
}
