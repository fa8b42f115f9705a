package dev.torc.links;

import dev.torc.memory.MemoryRange;

/**
 * Changes of moving slots, and up to where the receiver then has everything.
 *
 * <pre>
 *  0   8  position in the sender's journal
 *  8   8  the sender's monotonic clock when this position was its journal's end, or an earlier time; nanoseconds
 * 16      effects, as in a frame
 * </pre>
 */
public record Changes(long position, long asOfNs) {
    /** Bytes before the effects. */
    public static final int HEADER = 16;

    /** Overwrites the first {@link #HEADER} bytes of a buffer. */
    public void write(Buffer to) {
        to.putLong(0, position);
        to.putLong(8, asOfNs);
    }

    /** @throws LinkException if the bytes are not such a header */
    public static Changes read(long address, long length) throws LinkException {
        if (length < HEADER) {
            throw new LinkException("changes of " + length + " bytes (expected: at least " + HEADER + ")");
        }
        MemoryRange body = new MemoryRange().set(address, length);
        return new Changes(body.getLong(address), body.getLong(address + 8));
    }
}
