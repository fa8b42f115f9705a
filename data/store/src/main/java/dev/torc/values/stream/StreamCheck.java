package dev.torc.values.stream;

import dev.torc.memory.Memory;
import dev.torc.values.Collection;

/**
 * Checks that the rows of a stream belong together. Rows name each other by numbers, so changes that were made for
 * another copy of the same stream may leave rows that contradict each other.
 */
public final class StreamCheck {
    private final Stream stream = new Stream();

    /** Returns whether the first row holds the stream's {@link Facts}. */
    public static boolean hasFacts(Collection rows) {
        return !rows.isEmpty() && Memory.getByte(rows.name(rows.entry(0))) == Facts.KIND;
    }

    /** Returns the error for a row that another row names, but that is missing or different. */
    static IllegalStateException broken(String what) {
        return new IllegalStateException("the stream is damaged: " + what);
    }

    /** Reads all rows. Returns the first contradiction, or an empty string. */
    public String problem(Collection rows) {
        try {
            stream.open(rows).lastId();
            for (int i = stream.first(); i < stream.end(); i++) {
                Entry entry = stream.entry(i);
                while (entry.fields() > 0) {
                    entry.next();
                }
            }
            int end = Group.end(stream);
            int rowsOfGroups = 0;
            for (int i = Group.first(stream); i < end; i++) {
                rowsOfGroups += rowsOf(stream.group().open(i));
            }
            if (Group.first(stream) + rowsOfGroups != stream.first()) {
                throw broken("consumers or pending entries belong to no group");
            }
            return "";
        } catch (IllegalStateException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** Checks a group, and returns the number of rows that belong to it. */
    private static int rowsOf(Group group) {
        int pending = 0;
        int first = group.firstConsumer();
        int end = group.endOfConsumers();
        for (int i = first; i < end; i++) {
            long consumer = group.consumer(i);
            group.nameOf(consumer);
            int last = group.endOfPendingOf(consumer);
            for (int at = group.firstPendingOf(consumer, StreamId.MIN); at < last; at++) {
                Pending entry = group.pending(group.idOfPendingOf(at));
                if (entry == null || entry.consumer() != consumer) {
                    throw broken("a consumer has a pending entry that its group does not give it");
                }
                pending++;
            }
        }
        if (pending != group.endOfPending() - group.firstPending(StreamId.MIN)) {
            throw broken("a pending entry belongs to no consumer");
        }
        return 1 + 2 * (end - first) + 2 * pending;
    }
}
