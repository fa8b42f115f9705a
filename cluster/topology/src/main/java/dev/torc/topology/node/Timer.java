package dev.torc.topology.node;

/** Runs actions later, on the thread that decides. */
public interface Timer {
    void after(long delayNanos, Runnable action);
}
