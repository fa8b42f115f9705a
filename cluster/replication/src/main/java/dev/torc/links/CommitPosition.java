package dev.torc.links;

import dev.torc.memory.MemoryRange;

/** The body of {@link MessageType#COMMIT}: the position before which a replica may show changes, in 8 bytes. */
public final class CommitPosition {
    private CommitPosition() {}

    public static long read(long address, long length) throws LinkException {
        if (length != Long.BYTES) {
            throw new LinkException("commit position of " + length + " bytes (expected: " + Long.BYTES + ")");
        }
        return new MemoryRange().set(address, length).getLong(address);
    }
}
