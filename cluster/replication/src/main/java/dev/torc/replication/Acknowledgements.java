package dev.torc.replication;

import dev.torc.commands.call.environment.ReplyGate;
import dev.torc.replication.primary.ConnectedReplica;
import dev.torc.replication.primary.ConnectedReplicas;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Decides when replies to writes may be sent. {@code min-replicas-to-ack} replicas must have the write. In a cluster,
 * each process that could be promoted must have it, too, and nobody else may be primary yet. So must each holder of a
 * read lease. Thread-safe.
 */
final class Acknowledgements implements ReplyGate {
    private final LongSupplier nanoTime;
    private final LongSupplier bootTimeMs;
    private volatile int replicas;
    private volatile long timeoutMs = 1;
    private volatile List<String> processes = List.of();
    private volatile boolean leased;
    private volatile long leaseEndNs;
    private volatile long leaseEndMs;

    /** Whether this server has stopped being primary. Replies that still wait are never sent. */
    private volatile boolean shut;

    /** Enough replicas have all writes before this position. */
    private volatile long safe;

    private volatile boolean hasReadLeases;
    private volatile List<String> leaseHolders = List.of();

    /** Every replica that may hold a read lease has all writes before this position. */
    private volatile long atLeaseHolders = Long.MAX_VALUE;

    private boolean inheritsLeases;

    Acknowledgements(LongSupplier nanoTime, LongSupplier bootTimeMs) {
        this.nanoTime = nanoTime;
        this.bootTimeMs = bootTimeMs;
    }

    /** @param count number of replicas that must have a write, or 0 for none */
    void require(int count, long withinMs) {
        replicas = count;
        timeoutMs = withinMs;
        reset();
    }

    /** Returns whether the list has changed. */
    boolean require(List<String> each) {
        if (processes.equals(each)) {
            return false;
        }
        processes = List.copyOf(each);
        reset();
        return true;
    }

    /** Lets replies to writes leave until a deadline, by the monotonic clock and the one that counts sleep. */
    void until(long deadlineNs, long deadlineMs) {
        leaseEndMs = deadlineMs;
        leaseEndNs = deadlineNs;
        leased = true;
        shut = false;
    }

    /** Stops all waiting replies. Their clients are told that the outcome is unknown. */
    void shut() {
        shut = true;
        leased = true;
        hasReadLeases = false;
        leaseHolders = List.of();
    }

    /**
     * Sets whose read leases replies wait for, before any of them is sent. Returns whether {@link #update} is due.
     *
     * @param areInherited whether replicas that do not follow this server may hold leases, so that nothing is safe
     */
    synchronized boolean awaitLeaseHolders(boolean areInUse, boolean areInherited, Set<String> holders) {
        boolean isChanged = inheritsLeases != areInherited
                || holders.size() != leaseHolders.size()
                || !holders.containsAll(leaseHolders);
        hasReadLeases = areInUse;
        if (areInherited || leaseHolders.isEmpty() && !holders.isEmpty()) {
            atLeaseHolders = -1;
        } else if (holders.isEmpty()) {
            atLeaseHolders = Long.MAX_VALUE;
        }
        inheritsLeases = areInherited;
        leaseHolders = List.copyOf(holders);
        return isChanged;
    }

    /** The position never falls: a new holder's lease starts behind it, and a lost link takes no writes back. */
    private boolean updateLeaseHolders(ConnectedReplicas connectedReplicas) {
        List<String> holders = leaseHolders;
        if (holders.isEmpty() || inheritsLeases) {
            return false;
        }
        long position = Long.MAX_VALUE;
        for (String process : holders) {
            position = Math.min(position, connectedReplicas.reachedBy(process, false));
        }
        if (position <= atLeaseHolders) {
            return false;
        }
        atLeaseHolders = position;
        return true;
    }

    /** Returns the position before which any node may show the changes, which may lie beyond the journal's end. */
    long committed() {
        return wantReplicas() ? Math.min(safe, atLeaseHolders) : atLeaseHolders;
    }

    @Override
    public boolean isManaged() {
        return leased;
    }

    @Override
    public boolean hasReadLeases() {
        return hasReadLeases;
    }

    @Override
    public int readLeaseHolders() {
        return leaseHolders.size();
    }

    private boolean isLeaseValid() {
        return !shut && nanoTime.getAsLong() - leaseEndNs < 0 && bootTimeMs.getAsLong() < leaseEndMs;
    }

    boolean wantReplicas() {
        return replicas > 0 || !processes.isEmpty();
    }

    /** Compares the replicas' positions with the conditions. Returns whether more writes are safe than before. */
    synchronized boolean update(ConnectedReplicas connectedReplicas, boolean onDisk) {
        boolean haveHoldersMoved = updateLeaseHolders(connectedReplicas);
        return updateRequired(connectedReplicas, onDisk) || haveHoldersMoved;
    }

    private boolean updateRequired(ConnectedReplicas connectedReplicas, boolean onDisk) {
        if (!wantReplicas()) {
            return false;
        }
        long position = ofAny(connectedReplicas.all(), onDisk);
        for (String process : processes) {
            position = Math.min(position, connectedReplicas.reachedBy(process, onDisk));
        }
        if (position <= safe) {
            return false;
        }
        safe = position;
        return true;
    }

    private long ofAny(List<ConnectedReplica> connectedReplicas, boolean onDisk) {
        int count = replicas;
        if (count == 0) {
            return Long.MAX_VALUE;
        }
        long[] positions = connectedReplicas.stream()
                .mapToLong(replica -> replica.reached(onDisk))
                .toArray();
        Arrays.sort(positions);
        return positions.length < count ? -1 : positions[positions.length - count];
    }

    /** Forgets which writes are safe, because the conditions or the journal have changed. */
    synchronized void reset() {
        safe = 0;
    }

    @Override
    public boolean isOn() {
        return leased || wantReplicas();
    }

    @Override
    public boolean isOpen(long position) {
        return (!wantReplicas() || position <= safe) && position <= atLeaseHolders && (!leased || isLeaseValid());
    }

    /**
     * Returns false outside of a cluster. There nobody is promoted without an operator, and reads continue without
     * replicas.
     */
    @Override
    public boolean guardsReads() {
        return leased && (replicas > 0 || hasReadLeases);
    }

    @Override
    public boolean isSafe(long position) {
        return position <= committed();
    }

    @Override
    public long timeoutNs() {
        return shut ? -1 : TimeUnit.MILLISECONDS.toNanos(timeoutMs) + (hasReadLeases ? READ_LEASE_WAIT_NS : 0);
    }
}
