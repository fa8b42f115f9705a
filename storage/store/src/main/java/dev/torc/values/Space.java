package dev.torc.values;

import dev.torc.memory.Memory;

/** The memory of one collection. Its address changes when it grows, so keep offsets rather than addresses. */
public abstract class Space {
    /** Address of the first byte. Undefined while {@link #length} is 0. */
    protected long base;

    /** Number of bytes in use. 0 means that there is no collection yet. */
    protected int length;

    public final long base() {
        return base;
    }

    public final int length() {
        return length;
    }

    /** Returns the nodes of a large collection. */
    protected abstract Nodes nodes();

    /** Returns the view in which the nodes are read, or {@link Nodes#LIVE} for their current state. */
    protected int view() {
        return Nodes.LIVE;
    }

    /** Prepares the bytes for a change in place. If a snapshot still needs the old bytes, they are copied first. */
    protected abstract void own();

    /** Changes the length without moving the bytes. Returns false, and changes nothing, if that is impossible. */
    protected abstract boolean resizeInPlace(int newLength);

    /**
     * Allocates new memory for the collection. The old bytes stay readable until {@link #settle} replaces them.
     *
     * @return address of the new memory
     * @throws dev.torc.memory.MemoryExhaustedException if there is no memory; nothing has changed then
     */
    protected abstract long renew(long newLength);

    /**
     * Replaces the old memory by what {@link #renew} returned, after the caller has filled it. The old memory is freed.
     */
    protected abstract void settle();

    /** Cuts off the end. After {@link #own} it cannot fail, so the caller may have moved entries already. */
    protected void shorten(int newLength) {
        resize(newLength);
    }

    /** Changes the length. The bytes within the new length are kept. */
    final void resize(long newLength) {
        if (newLength > Integer.MAX_VALUE || !resizeInPlace((int) newLength)) {
            long to = renew(newLength);
            Memory.copy(base, to, Math.min(length, newLength));
            settle();
        }
    }
}
