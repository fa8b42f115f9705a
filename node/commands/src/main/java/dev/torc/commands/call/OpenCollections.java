package dev.torc.commands.call;

import dev.torc.heap.SharedHeap;
import dev.torc.store.CollectionBuffer;
import dev.torc.store.CollectionEditor;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.Key;
import dev.torc.values.Collection;
import dev.torc.values.stream.Stream;
import java.util.ArrayList;
import java.util.List;

/** The collections that the running command has open. Their objects are reused by later commands. */
final class OpenCollections {
    /** How many objects are kept after a command with very many keys. */
    private static final int KEPT = 16;

    private static final int EDITOR_BYTES = 1_400;

    private final Keyspace keyspace;
    private final List<CollectionEditor> editors = new ArrayList<>();
    private final List<CollectionBuffer> buffers = new ArrayList<>();
    private final Stream stream;
    private int open;
    private int filled;

    OpenCollections(Keyspace keyspace) {
        this.keyspace = keyspace;
        this.stream = new Stream(keyspace.pages());
    }

    Collection open(int db, Key key, int type, long record, long plain, long nowMs) {
        if (open == editors.size()) {
            SharedHeap.PROCESS.countItem(open + 1, EDITOR_BYTES);
            editors.add(new CollectionEditor(keyspace));
        }
        return editors.get(open++).open(db, key, type, record, plain, nowMs);
    }

    Stream stream(Collection rows) {
        return stream.open(rows);
    }

    CollectionBuffer buffer() {
        if (filled == buffers.size()) {
            buffers.add(new CollectionBuffer(keyspace));
        }
        return buffers.get(filled++);
    }

    /** Closes the collections and reports their changes, in the order in which they were opened. */
    void closeEditors() {
        for (int i = 0; i < open; i++) {
            editors.get(i).close();
        }
        open = 0;
        stream.clear();
        while (editors.size() > KEPT) {
            editors.removeLast().free();
        }
    }

    void closeBuffers() {
        for (int i = 0; i < filled; i++) {
            buffers.get(i).clear();
        }
        filled = 0;
        while (buffers.size() > KEPT) {
            buffers.removeLast().close();
        }
    }
}
