package dev.torc.commands.call.environment;

/**
 * Decides when replies to writes may be sent, besides the disk ({@code appendfsync always}): when enough replicas have
 * the write, and in a cluster only while no other node can have become primary. Cheap; asked by event loops.
 */
public interface ReplyGate {
    /** By this time after a write, every read lease that was granted without it has expired, on any clock. */
    long READ_LEASE_WAIT_NS = 1_200_000_000;

    /** Lets every reply go at once. */
    ReplyGate OPEN = new ReplyGate() {
        @Override
        public boolean isOn() {
            return false;
        }

        @Override
        public boolean isOpen(long position) {
            return true;
        }

        @Override
        public long timeoutNs() {
            return Long.MAX_VALUE;
        }
    };

    /** Whether replies have to ask at all. */
    boolean isOn();

    /**
     * Whether the reply to a write may be sent now.
     *
     * @param position where the write ends in the journal
     */
    boolean isOpen(long position);

    /**
     * Whether replies to reads wait too, until the changes that they show are {@link #isSafe}. Otherwise a failover
     * could take back what a client has read.
     */
    default boolean guardsReads() {
        return false;
    }

    /** Whether this server leads under a lease from managers, who promote a replica when it fails. */
    default boolean isManaged() {
        return false;
    }

    /** Whether this primary has read leases in use. Only committed changes are {@linkplain #isSafe safe} then. */
    default boolean hasReadLeases() {
        return false;
    }

    /** Returns how many replicas hold a read lease from this primary. */
    default int readLeaseHolders() {
        return 0;
    }

    /** Whether enough replicas have all changes before a position. */
    default boolean isSafe(long position) {
        return true;
    }

    /** Returns how long a reply waits. After that the client is told that the outcome is unknown. */
    long timeoutNs();
}
