package dev.torc.values.stream;

import dev.torc.values.Collection;

/**
 * Data about a stream, in addition to its entries. The stream's first row stores all fields of this class as numbers,
 * in their order. It ends early if the stream has no window for producers, or never had a producer.
 *
 * <p>Adding an entry changes none of them. The last id is that of the last entry, and the number of entries ever added
 * is the number of present entries plus {@link #removed}.
 */
final class StreamMeta {
    static final int KIND = 0;

    /** Unix milliseconds. Entries store the difference between their own time and this. */
    long base;

    /**
     * New ids must be greater than this one and than the last entry's. XSETID sets it, and removing entries does, too.
     */
    StreamId last = StreamId.MIN;

    /** The greatest id that XDEL removed. */
    StreamId deleted = StreamId.MIN;

    /** Number of entries that were added and later deleted or trimmed. */
    long removed;

    /** The number that the newest group, consumer or producer got. Numbers are never reused. */
    long given;

    /** The two numbers of the {@link Producers.Window}; 0 if the stream has none. */
    int durationS;

    int maxSize;

    /** Whether the row has the two counters of {@link Producers}. Only then may the stream have producers. */
    boolean hasProducers;

    long messages;
    long duplicates;

    void window(Producers.Window window) {
        durationS = window.durationS();
        maxSize = window.maxSize();
    }

    void read(Collection rows) {
        durationS = 0;
        maxSize = 0;
        hasProducers = false;
        messages = 0;
        duplicates = 0;
        if (rows.isEmpty()) {
            base = 0;
            last = StreamId.MIN;
            deleted = StreamId.MIN;
            removed = 0;
            given = 0;
            return;
        }
        if (!StreamCheck.hasFacts(rows)) {
            throw StreamCheck.broken("its first row is missing");
        }
        long row = rows.entry(0);
        long at = rows.value(row);
        long end = at + rows.valueLength(row);
        base = Numbers.get(at);
        at += Numbers.size(at);
        last = Entry.id(at);
        at = Entry.behindId(at);
        deleted = Entry.id(at);
        at = Entry.behindId(at);
        removed = Numbers.get(at);
        given = Numbers.get(at + Numbers.size(at));
        at = Numbers.skip(at, 2);
        if (at < end) {
            durationS = (int) Numbers.get(at);
            maxSize = (int) Numbers.get(at + Numbers.size(at));
            at = Numbers.skip(at, 2);
        }
        if (at < end) {
            hasProducers = true;
            messages = Numbers.get(at);
            duplicates = Numbers.get(at + Numbers.size(at));
        }
    }

    void write(Collection rows, RowBytes name, RowBytes value) {
        name.begin(KIND);
        value.begin().number(base).id(last).id(deleted).number(removed).number(given);
        if (durationS != 0) {
            value.number(durationS).number(maxSize);
        }
        if (hasProducers) {
            value.number(messages).number(duplicates);
        }
        rows.put(name.address(), name.length(), value.address(), value.length());
    }

    /** Returns the last number that a stream has given to a group or consumer. */
    static long given(Collection rows) {
        StreamMeta facts = new StreamMeta();
        facts.read(rows);
        return facts.given;
    }
}
