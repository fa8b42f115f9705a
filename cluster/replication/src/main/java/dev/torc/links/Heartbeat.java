package dev.torc.links;

import dev.torc.memory.MemoryRange;
import org.jspecify.annotations.Nullable;

/**
 * How far the primary is.
 *
 * <pre>
 *  0   8  position behind its last change
 *  8   8  bytes from here on the link to there
 * 16   8  its wall clock, Unix milliseconds
 * 24   8  its monotonic clock, nanoseconds: the replica sends it back
 *         only in a cluster:
 * 32   8  the replica's watermark, in its monotonic time
 * 40   8  epoch of the primary's topology
 * 48   8  number of changes of the cluster's users and functions that the primary knows
 * 56   8  1 if the primary asks for a promise, else 0
 *         only while read leases are in use:
 * 64   8  nanoseconds from the watermark for which the replica holds a read lease
 * </pre>
 */
public record Heartbeat(
        long position,
        long bytesAhead,
        long wallMs,
        long sentNs,
        @Nullable Reads reads) {
    private static final int BYTES = 32;
    private static final int BYTES_WITH_READS = 64;
    private static final int BYTES_WITH_LEASE = 72;

    /**
     * What primary and replica need to answer reads in a cluster.
     *
     * @param watermarkNs every write that was acknowledged before this time of the replica lies before the heartbeat's
     *     position; {@link #NO_TIME} if the primary cannot tell
     * @param definitions how many changes of the cluster's users and functions the primary knows
     * @param asksForPromise whether the replica shall promise not to lead for a while
     * @param leaseNs the length of the read lease, which may be 0; or {@link #NO_LEASES}
     */
    public record Reads(long watermarkNs, long topologyEpoch, long definitions, boolean asksForPromise, long leaseNs) {
        public static final long NO_TIME = Long.MIN_VALUE;
        public static final long NO_LEASES = -1;

        public Reads(long watermarkNs, long topologyEpoch, long definitions, boolean asksForPromise) {
            this(watermarkNs, topologyEpoch, definitions, asksForPromise, NO_LEASES);
        }
    }

    public void write(Buffer to) {
        to.appendLong(position);
        to.appendLong(bytesAhead);
        to.appendLong(wallMs);
        to.appendLong(sentNs);
        if (reads != null) {
            to.appendLong(reads.watermarkNs);
            to.appendLong(reads.topologyEpoch);
            to.appendLong(reads.definitions);
            to.appendLong(reads.asksForPromise ? 1 : 0);
            if (reads.leaseNs != Reads.NO_LEASES) {
                to.appendLong(reads.leaseNs);
            }
        }
    }

    /** @throws LinkException if the bytes are not a heartbeat */
    public static Heartbeat read(long address, long length) throws LinkException {
        if (length != BYTES && length != BYTES_WITH_READS && length != BYTES_WITH_LEASE) {
            throw new LinkException("heartbeat of " + length + " bytes (expected: " + BYTES + ", " + BYTES_WITH_READS
                    + " or " + BYTES_WITH_LEASE + ")");
        }
        MemoryRange body = new MemoryRange().set(address, length);
        Reads reads = length == BYTES
                ? null
                : new Reads(
                        body.getLong(address + 32),
                        body.getLong(address + 40),
                        body.getLong(address + 48),
                        body.getLong(address + 56) != 0,
                        length == BYTES_WITH_LEASE ? Math.max(0, body.getLong(address + 64)) : Reads.NO_LEASES);
        return new Heartbeat(
                body.getLong(address),
                body.getLong(address + 8),
                body.getLong(address + 16),
                body.getLong(address + 24),
                reads);
    }
}
