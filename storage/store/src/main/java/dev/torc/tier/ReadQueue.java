package dev.torc.tier;

/**
 * Reads of a {@link Drive} that go on while their thread does other work. No method but {@link #close} waits for the
 * drive. A read may fail only because it would have had to wait, so its caller then tries {@link Drive#read}.
 *
 * <p>One thread at a time.
 */
public interface ReadQueue extends AutoCloseable {
    /** Number of reads that may be added or under way. Each has a number below this one. */
    int DEPTH = 32;

    /** Hears of the end of reads. */
    @FunctionalInterface
    interface Listener {
        /** @param succeeded whether all bytes are in memory */
        void ended(int number, boolean succeeded);
    }

    /** Notes a read for the next {@link #submit}, under a number that no other read has now. */
    void add(int number, long offset, long address, int length);

    /** Begins all added reads. Those that the system refuses end at once. */
    void submit(Listener listener);

    /** Tells of the reads that have ended since the last call. */
    void collect(Listener listener);

    /** Waits until no read writes to memory any more. */
    @Override
    void close();
}
