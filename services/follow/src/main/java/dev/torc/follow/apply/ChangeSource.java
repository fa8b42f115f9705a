package dev.torc.follow.apply;

import dev.torc.store.marks.Marks;
import java.io.IOException;

/** A log of a database's committed changes. One thread uses it. After an exception it can be used again. */
public interface ChangeSource extends AutoCloseable {
    /**
     * Checks that the source is set up for the rules.
     *
     * @throws IOException with all that is missing, and what to do
     */
    void check() throws IOException;

    /** Returns false while another follower reads this source. It is asked before each {@link #open}. */
    boolean isFree() throws IOException;

    /**
     * Begins to read at some marks, or later if the log does not have their place. Readers of the database see all
     * changes before the place where it begins.
     *
     * @param heard how far all shards are. Their log may be another one, and an offset of 0 means none
     */
    Reading open(Marks heard) throws IOException;

    /** Frees the source's connections. */
    @Override
    void close();

    /** One pass through the log. It ends with an exception if the log's name would change. */
    interface Reading extends AutoCloseable {
        LogName log();

        /** Whether changes may be missing between the marks that were given and the beginning. */
        boolean hasGap();

        /**
         * Adds the next changes to a batch. A change that readers of the database do not see yet is added again when
         * they do, and the position's time stays before it until then. It waits about a second at most for a first
         * change, unless the database is silent.
         */
        void read(ChangeBatch batch) throws IOException;

        /**
         * Returns the place behind all that was read, in {@link #log}. Its time says before when all commits were read.
         * Each rise of the time makes all shards store it, so it should rise five times a second at most.
         */
        Marks position();

        /** Called when all shards have stored a position. A failover may still take them back by some seconds. */
        void stored(Marks position) throws IOException;

        @Override
        void close();
    }
}
