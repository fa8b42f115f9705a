package dev.torc.sql.keys;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Provides the keys for one query, on one thread. */
public interface KeySource {
    /** Begins to read keys. The cursor holds nothing that has to be closed. */
    Cursor open(Selection selection) throws IOException;

    /** Returns the selected keys in batches, in no particular order. */
    interface Cursor {
        /** Returns the next batch, which may be empty, or null at the end. */
        @Nullable List<Entry> next() throws IOException;
    }
}
