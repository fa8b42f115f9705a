package dev.torc.store.ssd;

/** Brings values from the SSD back to memory. Its caller does not wait for the drive. */
public interface Fetcher {
    /** Number of pending reads from which on no value is read ahead. */
    int PREFETCHES_MAX = 1_024;

    /**
     * Begins to bring a value back. If it cannot be read, the key is missing afterwards.
     *
     * @param mayOffloadSoon whether the value may join the {@link ReadOnceValues}
     * @param whenDone called on any thread
     */
    void fetch(Place from, boolean mayOffloadSoon, Runnable whenDone);

    /** Begins to bring back a value that nobody waits for yet, unless the SSD is busy. */
    void prefetch(Place from, boolean mayOffloadSoon);
}
