package dev.torc.snapshot.rdb;

import dev.torc.memory.NativeBuffer;
import dev.torc.values.stream.Entry;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;

/**
 * Writes some entries of a stream as Redis keeps them: in a listpack. Source: Redis's stream.h and t_stream.c.
 *
 * <pre>
 * entries, deleted ones, number of the first entry's fields, their names, 0
 * of each entry: flags, ms and sequence since the first id,
 *                the values, if it has the first one's fields; else their number, names and values in turn
 *                how many elements all that was
 * </pre>
 */
final class StreamBlock {
    /** Flag of an entry that was deleted but still stands in its block. */
    static final int DELETED = 1;

    /** Flag of an entry with the same field names as the block's first one. */
    static final int SAME_FIELDS = 2;

    /** Maximum number of bytes that a listpack adds to each element. */
    private static final int ELEMENT = 11;

    private final ListpackWriter listpack = new ListpackWriter();

    /** Returns the maximum number of bytes that an entry takes. */
    static long room(Entry entry) {
        long room = 5 * ELEMENT;
        while (entry.next()) {
            room += 2 * ELEMENT + entry.nameLength() + entry.valueLength();
        }
        return room;
    }

    /**
     * Writes the entries from {@code from} to before {@code to}, at least one, to a buffer. Returns the number of bytes
     * written. That is at most the {@link #room} of all entries, that of the first one again, and a few bytes.
     */
    int write(Stream stream, int from, int to, NativeBuffer buffer) {
        StreamId firstId = stream.id(from);
        Entry first = stream.entry(from);
        long names = first.names();
        listpack.to(buffer);
        listpack.integer(to - from);
        listpack.integer(0);
        listpack.integer(first.fields());
        while (first.next()) {
            listpack.string(first.name(), first.nameLength());
        }
        listpack.integer(0);
        for (int i = from; i < to; i++) {
            Entry entry = stream.entry(i);
            boolean same = entry.names() == names;
            int fields = entry.fields();
            listpack.integer(same ? SAME_FIELDS : 0);
            listpack.integer(entry.id().ms() - firstId.ms());
            listpack.integer(entry.id().seq() - firstId.seq());
            if (!same) {
                listpack.integer(fields);
            }
            while (entry.next()) {
                if (!same) {
                    listpack.string(entry.name(), entry.nameLength());
                }
                listpack.string(entry.value(), entry.valueLength());
            }
            listpack.integer(same ? fields + 3 : 2 * fields + 4);
        }
        return listpack.finish();
    }
}
