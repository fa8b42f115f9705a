package dev.torc.values.stream;

import dev.torc.memory.Memory;
import dev.torc.values.Collection;

/**
 * Rows of one kind that are ordered by time, for each of their owners. Rows with the same time keep the order in which
 * they came: each has a <em>turn</em>, from 1 on. A row's name is its kind, owner, time and turn.
 */
final class Timeline {
    private final Stream stream;
    private final int kind;

    Timeline(Stream stream, int kind) {
        this.stream = stream;
        this.kind = kind;
    }

    int first(long owner) {
        return stream.rank(stream.name.begin(kind).number(owner));
    }

    int end(long owner) {
        return first(owner + 1);
    }

    /** Returns the position of the owner's first row with a later time. */
    int after(long owner, long time) {
        return stream.rank(stream.name.begin(kind).number(owner).number(time + 1));
    }

    long time(int position) {
        long owner = stream.rows().name(stream.rows().entry(position)) + 1;
        return Numbers.get(owner + Numbers.size(owner));
    }

    /** Adds a row behind all that have its time, and returns its turn. */
    long add(long owner, long time, RowBytes value) {
        Collection rows = stream.rows();
        long last = rows.name(rows.entry(after(owner, time) - 1));
        boolean isSame = Memory.getUnsignedByte(last) == kind
                && Numbers.get(last + 1) == owner
                && Numbers.get(Numbers.skip(last + 1, 1)) == time;
        long turn = isSame ? Numbers.get(Numbers.skip(last + 1, 2)) + 1 : 1;
        stream.put(name(owner, time, turn), value);
        return turn;
    }

    /** Returns a row, or 0. */
    long find(long owner, long time, long turn) {
        return stream.find(name(owner, time, turn));
    }

    void remove(long owner, long time, long turn) {
        stream.remove(name(owner, time, turn));
    }

    void removeFirst(long owner) {
        long row = stream.rows().entry(first(owner));
        stream.remove(
                stream.name.begin().rest(stream.rows().name(row), stream.rows().nameLength(row)));
    }

    private RowBytes name(long owner, long time, long turn) {
        return stream.name.begin(kind).number(owner).number(time).number(turn);
    }
}
