package dev.torc.links;

import dev.torc.memory.MemoryRange;

/**
 * How far the primary is.
 *
 * <pre>
 *  0   8  position behind its last change
 *  8   8  bytes from here on the link to there
 * 16   8  its wall clock, Unix milliseconds
 * 24   8  its monotonic clock, nanoseconds: the replica sends it back
 * </pre>
 */
public record Heartbeat(long position, long bytesAhead, long wallMs, long sentNs) {
    private static final int BYTES = 32;

    public void write(Buffer to) {
        to.appendLong(position);
        to.appendLong(bytesAhead);
        to.appendLong(wallMs);
        to.appendLong(sentNs);
    }

    /** @throws LinkException if the bytes are not a heartbeat */
    public static Heartbeat read(long address, long length) throws LinkException {
        if (length != BYTES) {
            throw new LinkException("heartbeat of " + length + " bytes (expected: " + BYTES + ")");
        }
        MemoryRange body = new MemoryRange().set(address, length);
        return new Heartbeat(
                body.getLong(address),
                body.getLong(address + 8),
                body.getLong(address + 16),
                body.getLong(address + 24));
    }
}
