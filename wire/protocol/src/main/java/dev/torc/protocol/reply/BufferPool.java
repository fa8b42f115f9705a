package dev.torc.protocol.reply;

/**
 * Allocates the memory of outputs from the network memory budget. The event loop that owns the outputs calls it. An
 * implementation shared by several loops does its own locking.
 */
public interface BufferPool {
    /**
     * Allocates a chunk of at least {@code minBytes}. Never blocks and never evicts data.
     *
     * @return the chunk's address, 8-byte aligned, or 0 if the budget does not allow it
     */
    long acquire(int minBytes);

    /** Returns the usable bytes of a chunk from {@link #acquire}: at least what was asked for. */
    int capacity(long address);

    /** Gives back a chunk that {@link #acquire} returned. */
    void release(long address);

    /**
     * Borrows a chunk of the store, so that its bytes stay as they are until {@link #giveBack}. The caller holds the
     * chunk's lock.
     *
     * @return false if the chunk cannot be lent, or the budget does not allow it
     */
    default boolean borrow(long chunk) {
        return false;
    }

    /** Ends what {@link #borrow} began. Takes no partition's lock. */
    default void giveBack(long chunk) {
        throw new IllegalStateException("nothing was borrowed");
    }
}
