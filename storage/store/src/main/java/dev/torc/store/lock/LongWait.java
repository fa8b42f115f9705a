package dev.torc.store.lock;

/**
 * Learns about threads that have waited some milliseconds for a partition, for example because a script runs there. An
 * event loop can then hand its other work to another thread.
 */
public interface LongWait {
    LongWait NOBODY = new LongWait() {
        @Override
        public boolean begins() {
            return false;
        }

        @Override
        public void ends() {}
    };

    /**
     * Called by a thread that has waited long. It is called again about every millisecond until it returns true.
     *
     * @return whether {@link #ends} must be called after the wait
     */
    boolean begins();

    void ends();
}
