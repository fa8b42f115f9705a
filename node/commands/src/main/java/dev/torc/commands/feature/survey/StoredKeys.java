package dev.torc.commands.feature.survey;

import dev.torc.commands.call.OpaqueValues;
import dev.torc.protocol.kinds.KindCounter;
import dev.torc.store.Keyspace;
import dev.torc.store.Record;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/**
 * Looks at the keys that are stored, a portion for each question. That shows types and TTLs, and finds sessions and
 * queues that nobody has written lately. Any thread.
 */
final class StoredKeys {
    private static final int KEYS_AT_ONCE = 4_096;

    private final Keyspace keyspace;
    private final KindTree kinds;

    /** Where the next portion of each database begins. */
    private final AtomicLongArray cursors;

    StoredKeys(Keyspace keyspace, KindTree kinds) {
        this.keyspace = keyspace;
        this.kinds = kinds;
        this.cursors = new AtomicLongArray(keyspace.databases());
    }

    void lookAtMore(long nowMs) {
        int[] used = IntStream.range(0, cursors.length())
                .filter(db -> keyspace.size(db) > 0)
                .toArray();
        for (int db : used) {
            int count = Math.max(KEYS_AT_ONCE / used.length, 1);
            cursors.set(db, keyspace.walks().scan(db, cursors.get(db), count, nowMs, this::lookAt));
        }
    }

    private void lookAt(long record) {
        long layout = Record.layout(record);
        boolean isLoaded = Record.type(record) == Record.STRING || OpaqueValues.isDocument(Record.type(record));
        KindCounter ofString = Record.hasExpiry(record) ? KindCounter.WITH_TTL : KindCounter.WITHOUT_TTL;
        kinds.of(Record.keyAddress(record, layout), Record.keyLength(layout))
                .add(isLoaded ? ofString : KindCounter.OTHER_TYPES, 1);
    }
}
