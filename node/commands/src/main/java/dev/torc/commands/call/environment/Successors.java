package dev.torc.commands.call.environment;

/**
 * The replicas that could take this primary's place. A change that they all have outlives the primary. Cheap; asked by
 * event loops.
 */
public interface Successors {
    /** The successors of a server that cannot have replicas. */
    Successors NONE = new Successors() {
        @Override
        public void ask(long position) {}

        @Override
        public boolean have(long position) {
            return true;
        }

        @Override
        public void replied(long position) {}
    };

    /** Asks the replicas to report at once, until they have the journal up to a position. */
    void ask(long position);

    /** Returns whether each of them has all changes before a position. A replica that lags stops counting. */
    boolean have(long position);

    /** Notes that replies up to a position leave. They are counted and logged if no replica has their changes. */
    void replied(long position);
}
