package dev.torc.journal;

import java.util.Arrays;

/** The open readers of a {@link Journal}, which changes the list under its monitor. Any thread may look at it. */
final class OpenReaders {
    private volatile JournalReader[] readers = {};

    void add(JournalReader reader) {
        JournalReader[] before = readers;
        JournalReader[] after = Arrays.copyOf(before, before.length + 1);
        after[before.length] = reader;
        readers = after;
    }

    void remove(JournalReader reader) {
        readers = Arrays.stream(readers).filter(other -> other != reader).toArray(JournalReader[]::new);
    }

    boolean isEmpty() {
        return readers.length == 0;
    }

    void wake() {
        for (JournalReader reader : readers) {
            reader.wake();
        }
    }

    /** Returns the position of the reader that is furthest behind, or {@link Long#MAX_VALUE} if there is none. */
    long leastPosition() {
        long least = Long.MAX_VALUE;
        for (JournalReader reader : readers) {
            least = Math.min(least, reader.reached());
        }
        return least;
    }
}
