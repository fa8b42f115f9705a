package dev.torc.links;

import dev.torc.memory.MemoryRange;

/** The body of {@link MessageType#HOLD}: 8 bytes with the number that the receiver must confirm. */
public final class HoldNumber {
    private HoldNumber() {}

    /** @throws LinkException if the body has another length */
    public static long read(long body, long length) throws LinkException {
        if (length != Long.BYTES) {
            throw new LinkException("hold of " + length + " bytes (expected: " + Long.BYTES + ")");
        }
        return new MemoryRange().set(body, length).getLong(body);
    }
}
