package dev.torc.store.compression;

/**
 * Tells one command of an event loop from the next, so that {@link HotValues} counts each as one use. A command ends
 * before it releases its locks, so the next holder of one sees that.
 */
public final class RunningCommand {
    private long number;

    public void end() {
        number++;
    }

    long number() {
        return number;
    }
}
