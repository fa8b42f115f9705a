package dev.torc.commands.call.environment;

/** The journal as one event loop's dispatcher uses it: asks for room before a command, and groups changes. */
public interface WriteLog {
    /** For servers without journal and snapshots: there is always room. */
    WriteLog NONE = new WriteLog() {
        @Override
        public boolean hasRoomFor(long bytes) {
            return true;
        }

        @Override
        public boolean isComplete() {
            return false;
        }

        @Override
        public void beginGroup() {}

        @Override
        public void endGroup() {}
    };

    /**
     * Whether a writing command may run now. If not, its client is postponed until there is room. Asked before anything
     * is locked.
     *
     * @param bytes about how many bytes its changes take
     */
    boolean hasRoomFor(long bytes);

    /** Whether no journal or snapshot is being written and nothing holds writes, so that any batch has room. */
    default boolean isOff() {
        return false;
    }

    /** Whether the server ends and its last snapshot is taken, so that there will be no room again. */
    boolean isComplete();

    /**
     * Begins a group of changes that are replayed together or not at all. Their locks are held until {@link #endGroup}.
     */
    void beginGroup();

    void endGroup();

    /** Notes a write to a key. Unless it is a fill, its reply waits until the key's current state cannot be lost. */
    default void wrote(long hash) {}

    /** Notes a write whose reply waits until the changes before a position cannot be lost. */
    default void wroteUpTo(long position) {}

    /** Notes a write that may depend on any change so far. */
    default void wroteAfterAll() {}

    /** Whether replies may only show changes that are safe. Then {@link #saw} must be called. */
    default boolean guardsReads() {
        return false;
    }

    /**
     * Notes that a command has read or changed a key.
     *
     * @param hash the key's hash
     */
    default void saw(long hash) {}

    /** Notes that a command's reply may tell of any key, also by leaving it out. */
    default void sawAll() {}

    /** Whether this turn's replies tell of a change that is not safe yet. */
    default boolean hasSeenUnsafe() {
        return false;
    }

    /** Whether replicas answer linearizable reads, so that even indirect signs of a write must wait for them. */
    default boolean hasReadLeases() {
        return false;
    }

    /** Returns where this loop's changes end in the journal; 0 without a journal. */
    default long endPosition() {
        return 0;
    }
}
