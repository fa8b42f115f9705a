package dev.torc.proxy.link;

import dev.torc.proxy.topology.NodeAddress;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One event loop's counters for one node. The loop's thread writes them. Other threads may read slightly old values.
 */
public final class NodeStats {
    private static final Logger LOG = LoggerFactory.getLogger(NodeStats.class);

    private boolean hasWarned;
    private long requests;
    private long nanoseconds;
    private long lost;
    private @Nullable Term term;
    private boolean isPrimary = true;
    private @Nullable String busyError;
    private long busyNs;

    private boolean doubtful;
    private long doubtfulSinceNs;
    private long failedNs;

    /**
     * Records that a connection could not be opened, or that the node went silent.
     *
     * @param sinceNs when the trouble began
     */
    void failed(long sinceNs, long nowNs) {
        doubtfulSinceNs = doubtful ? doubtfulSinceNs : sinceNs;
        doubtful = true;
        failedNs = nowNs;
    }

    /** Warns once that the node refuses CLIENT CAPA. */
    void refusesConfirmedDeletes(NodeAddress node, String error) {
        if (!hasWarned) {
            hasWarned = true;
            LOG.warn(
                    "{} refuses CLIENT CAPA, so a failover can undo a delete. Give the proxy's user +client|capa, or"
                            + " upgrade the node: {}",
                    node,
                    error);
        }
    }

    /** Records that a connection was opened. */
    void works() {
        doubtful = false;
    }

    /** Whether the last attempt to reach the node failed. */
    boolean isDoubtful() {
        return doubtful;
    }

    /** Whether the node could not be reached for at least {@code ns}. */
    boolean isLostFor(long ns, long nowNs) {
        return doubtful && nowNs - doubtfulSinceNs >= ns;
    }

    boolean hasFailedWithin(long ns, long nowNs) {
        return doubtful && nowNs - failedNs < ns;
    }

    void answered(long ns) {
        requests++;
        nanoseconds += ns;
    }

    /** Records a connection that ended although the proxy had not closed it, or whose node was silent. */
    void broke() {
        if (term != null) {
            term.connectionBroke();
        }
    }

    Term term(NodeAddress node) {
        if (term == null || term.isOver()) {
            term = new Term(node);
        }
        return term;
    }

    /** Returns true also before the first change of the topology. */
    boolean isPrimary() {
        return isPrimary;
    }

    void isPrimary(boolean now) {
        isPrimary = now;
        if (now && term != null && term.isHandingOver()) {
            term.lose(); // a node forgets its step-down when it is promoted again
        }
    }

    /** Records a BUSY reply, which shows that the node is alive. */
    void busy(String error, long nowNs) {
        busyError = error;
        busyNs = nowNs;
        works();
    }

    /** Returns the node's last BUSY error if it came after a given time, or else null. */
    @Nullable String busySince(long sinceNs) {
        return busyNs - sinceNs > 0 ? busyError : null;
    }

    void lost(int unanswered) {
        lost += unanswered;
    }

    /** Returns how many requests the node has answered. */
    public long requests() {
        return requests;
    }

    /** Returns the sum of the node's response times. */
    public long nanoseconds() {
        return nanoseconds;
    }

    /** Returns how many requests were unanswered when their connection ended. */
    public long lost() {
        return lost;
    }
}
