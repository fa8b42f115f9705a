package dev.torc.search.index;

/** Threads for the background work of indexes. Tasks are short, and several may run at a time. */
public interface MaintenanceThreads {
    /** Runs a task after a delay. Never waits, so the caller may hold a partition's lock. */
    void after(long delayNs, Runnable task);

    /** Returns how many tasks of one index may run at a time. */
    int threads();
}
