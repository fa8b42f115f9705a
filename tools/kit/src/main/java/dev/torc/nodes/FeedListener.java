package dev.torc.nodes;

import dev.torc.store.Change;
import java.io.IOException;

/**
 * What a tool gets from a server's feed: these slots, from this position, with a copy first if needed. Whoever makes
 * the changes in their order has the server's keys as they were at the last position. One thread calls all methods.
 */
public interface FeedListener {
    /** Called when the server cannot go on from the tool's position. All its keys and notes follow as changes. */
    void copyBegins() throws IOException;

    /**
     * Takes an entry of the copy, or a piece of a large one. A collection's pieces follow each other at once, but
     * changes may come between those of a string. An entry may have expired already.
     */
    default void entry(Change piece) throws IOException {
        change(piece);
    }

    /**
     * Takes the next change. During a copy these concern only keys that were copied already. The database
     * {@link dev.torc.store.Keyspace#HIDDEN} has what regions know of keys. Functions and users come as notes: all
     * before the first {@link #copied} or {@link #reached} of each feed, and later those that change.
     *
     * @param change valid until this method returns
     */
    void change(Change change) throws IOException;

    /** Called when the copy is whole. The changes so far add up to one moment of the server. */
    void copied() throws IOException;

    /**
     * Tells how far the changes have come. It is called between groups of changes, also on a quiet server, but never
     * during a copy.
     *
     * @param position text without spaces from which a later feed goes on, also at the server's successor
     * @param bytesBehind how much of the server's journal is still to come
     */
    void reached(String position, long bytesBehind) throws IOException;
}
