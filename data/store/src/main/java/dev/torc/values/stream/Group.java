package dev.torc.values.stream;

import dev.torc.memory.Memory;
import dev.torc.values.Collection;
import org.jspecify.annotations.Nullable;

/**
 * A consumer group, stored in rows of a {@link Stream}. {@link #open} points this object at one group after another.
 * Consumers and pending entries have positions in the rows, which are valid until the next change.
 */
public final class Group {
    /** Value of {@link #entriesRead} if the number is not known. */
    public static final long UNKNOWN = -1;

    /** Stands for a missing consumer. Real consumers have numbers from 1 on. */
    public static final long NOBODY = 0;

    static final int KIND = 2;
    static final int CONSUMER = 3;
    static final int CONSUMER_NAME = 4;
    static final int PENDING = 5;
    static final int PENDING_OF = 6;

    private final Stream stream;
    private long number;
    private StreamId lastDelivered = StreamId.MIN;
    private long entriesRead;

    public Group(Stream stream) {
        this.stream = stream;
    }

    private Collection rows() {
        return stream.rows();
    }

    private int rank(RowBytes name) {
        return stream.rank(name);
    }

    private long find(RowBytes name) {
        return rows().find(name.address(), name.length());
    }

    private void put(RowBytes name, RowBytes value) {
        rows().put(name.address(), name.length(), value.address(), value.length());
        stream.changed();
    }

    private void remove(RowBytes name) {
        rows().remove(name.address(), name.length());
        stream.changed();
    }

    private void cut(int from, int to) {
        rows().cut(from, to - from);
        stream.changed();
    }

    private RowBytes named(int kind, long of) {
        return stream.name.begin(kind).number(of);
    }

    // ---- groups

    /** Returns the position of the stream's first group. Groups are ordered by name. */
    public static int first(Stream of) {
        return of.rows().isEmpty() ? 0 : of.rank(of.name.begin(KIND));
    }

    /** Returns the position after the stream's last group. */
    public static int end(Stream of) {
        return of.rows().isEmpty() ? 0 : of.rank(of.name.begin(CONSUMER));
    }

    /** Opens the group with this name. Returns false if there is none. */
    public boolean open(long name, int length) {
        long row = find(stream.name.begin(KIND).rest(name, length));
        if (row != 0) {
            read(row);
        }
        return row != 0;
    }

    /** Returns the address of the name of the group or consumer at a position. */
    public long nameAt(int position) {
        return rows().name(rows().entry(position)) + lengthBeforeName(position);
    }

    public int nameLengthAt(int position) {
        return rows().nameLength(rows().entry(position)) - lengthBeforeName(position);
    }

    private int lengthBeforeName(int position) {
        long name = rows().name(rows().entry(position));
        return Memory.getByte(name) == KIND ? 1 : 1 + Numbers.size(name + 1);
    }

    /** Opens the group at a position. */
    public Group open(int position) {
        read(rows().entry(position));
        return this;
    }

    private void read(long row) {
        long at = rows().value(row);
        number = Numbers.get(at);
        at += Numbers.size(at);
        lastDelivered = Entry.id(at);
        entriesRead = Numbers.get(Entry.behindId(at)) - 1;
    }

    /** Creates a group and opens it. There must be none with this name. */
    public void create(long name, int length, StreamId id, long read) {
        number = stream.nextNumber();
        set(name, length, id, read);
    }

    /** Sets the open group's last delivered id and {@link #entriesRead}. */
    public void set(long name, int length, StreamId id, long read) {
        lastDelivered = id;
        entriesRead = read;
        stream.name.begin(KIND).rest(name, length);
        put(stream.name, stream.value.begin().number(number).id(id).number(read + 1));
    }

    /** Removes the open group with all that belongs to it. */
    public void destroy(long name, int length) {
        int end = endOfConsumers();
        // Rows removed in the loop come after the consumers, so i stays right.
        for (int i = firstConsumer(); i < end; i++) {
            long consumer = consumer(i);
            cut(firstPendingOf(consumer, StreamId.MIN), endOfPendingOf(consumer));
            remove(named(CONSUMER_NAME, consumer));
        }
        cut(firstPending(StreamId.MIN), endOfPending());
        cut(firstConsumer(), endOfConsumers());
        remove(stream.name.begin(KIND).rest(name, length));
    }

    public StreamId lastDelivered() {
        return lastDelivered;
    }

    /** Returns the number of entries that were delivered to the group, or {@link #UNKNOWN}. */
    public long entriesRead() {
        return entriesRead;
    }

    // ---- consumers

    /** Returns the position of the group's first consumer. Consumers are ordered by name. */
    public int firstConsumer() {
        return rank(named(CONSUMER, number));
    }

    public int endOfConsumers() {
        return rank(named(CONSUMER, number + 1));
    }

    /** Returns the number of the consumer at a position. */
    public long consumer(int position) {
        return Numbers.get(rows().value(rows().entry(position)));
    }

    /** Returns the position of the consumer with this number. */
    public int positionOf(long consumer) {
        long row = nameOf(consumer);
        return rank(named(CONSUMER, number).rest(name(row), nameLength(row)));
    }

    /** Returns when the consumer at a position last asked for entries, in Unix milliseconds. */
    public long seenMs(int position) {
        long value = rows().value(rows().entry(position));
        return Memory.getLong(value + Numbers.size(value));
    }

    /** Returns the number of the consumer with this name, or {@link #NOBODY}. */
    public long consumer(long name, int length) {
        long row = find(named(CONSUMER, number).rest(name, length));
        return row == 0 ? NOBODY : Numbers.get(rows().value(row));
    }

    /** Creates a consumer and returns its number. There must be none with this name. */
    public long createConsumer(long name, int length, long nowMs) {
        long consumer = stream.nextNumber();
        named(CONSUMER, number).rest(name, length);
        put(stream.name, stream.value.begin().number(consumer).word(nowMs));
        named(CONSUMER_NAME, consumer);
        put(stream.name, stream.value.begin().rest(name, length));
        return consumer;
    }

    /**
     * Stores that the consumer asked for entries now. The journal does not record this, so replicas do not learn it.
     */
    public void seen(long consumer, long name, int length, long nowMs) {
        named(CONSUMER, number).rest(name, length);
        stream.value.begin().number(consumer).word(nowMs);
        rows().overwrite(stream.name.address(), stream.name.length(), stream.value.address(), stream.value.length());
        stream.changed();
    }

    /** Removes a consumer with its pending entries. */
    public void removeConsumer(long consumer, long name, int length) {
        int first = firstPendingOf(consumer, StreamId.MIN);
        for (int left = endOfPendingOf(consumer) - first; left > 0; left--) {
            // Rows of the group stand before those of the consumer, so removing one moves the consumer's next row here.
            StreamId id = idOfPendingOf(first);
            remove(named(PENDING, number).id(id));
        }
        cut(firstPendingOf(consumer, StreamId.MIN), endOfPendingOf(consumer));
        remove(named(CONSUMER_NAME, consumer));
        remove(named(CONSUMER, number).rest(name, length));
    }

    /** Finds the row with a consumer's name, for {@link #name} and {@link #nameLength}. */
    public long nameOf(long consumer) {
        long row = find(named(CONSUMER_NAME, consumer));
        if (row == 0) {
            throw StreamCheck.broken("the name of a consumer is missing");
        }
        return row;
    }

    /** Returns the address of the name in a row that {@link #nameOf} found. */
    public long name(long row) {
        return rows().value(row);
    }

    public int nameLength(long row) {
        return rows().valueLength(row);
    }

    // ---- pending entries

    /** Returns the position of the group's first pending entry whose id is not below {@code from}. */
    public int firstPending(StreamId from) {
        return rank(named(PENDING, number).id(from));
    }

    public int endOfPending() {
        return rank(named(PENDING, number + 1));
    }

    /** Returns the position of a consumer's first pending entry whose id is not below {@code from}. */
    public int firstPendingOf(long consumer, StreamId from) {
        return rank(named(PENDING_OF, consumer).id(from));
    }

    public int endOfPendingOf(long consumer) {
        return rank(named(PENDING_OF, consumer + 1));
    }

    /** Returns the id of the pending entry at a position of the group or of a consumer. */
    public StreamId idOfPendingOf(int position) {
        long name = rows().name(rows().entry(position)) + 1;
        return Entry.id(name + Numbers.size(name));
    }

    /** Returns the pending entry at a position of the group. */
    public Pending pending(int position) {
        return pending(rows().entry(position));
    }

    /** Returns the group's pending entry with this id, or null. */
    public @Nullable Pending pending(StreamId id) {
        long row = find(named(PENDING, number).id(id));
        return row == 0 ? null : pending(row);
    }

    private Pending pending(long row) {
        long name = rows().name(row) + 1;
        long at = rows().value(row);
        long time = at + Numbers.size(at);
        return new Pending(
                Entry.id(name + Numbers.size(name)),
                Numbers.get(at),
                Numbers.get(time),
                Numbers.get(time + Numbers.size(time)));
    }

    /** Adds a pending entry, or changes the one with the same id. That one may belong to another consumer. */
    public void put(Pending pending) {
        Pending before = pending(pending.id());
        if (before != null) {
            put(pending, before);
            return;
        }
        RowBytes name = stream.name; // pending() has written the row's name to this object
        RowBytes value = valueOf(pending);
        rows().addMissing(name.address(), name.length(), value.address(), value.length());
        putForConsumer(pending);
    }

    /** @param before the group's pending entry with the same id, or null */
    public void put(Pending pending, @Nullable Pending before) {
        put(named(PENDING, number).id(pending.id()), valueOf(pending));
        long owner = before == null ? NOBODY : before.consumer();
        if (owner != pending.consumer()) {
            if (owner != NOBODY) {
                remove(named(PENDING_OF, owner).id(pending.id()));
            }
            putForConsumer(pending);
        }
    }

    private RowBytes valueOf(Pending pending) {
        return stream.value
                .begin()
                .number(pending.consumer())
                .number(pending.deliveredMs())
                .number(pending.deliveries());
    }

    private void putForConsumer(Pending pending) {
        put(named(PENDING_OF, pending.consumer()).id(pending.id()), stream.value.begin());
    }

    /** Removes a pending entry. */
    public void remove(Pending pending) {
        remove(named(PENDING, number).id(pending.id()));
        remove(named(PENDING_OF, pending.consumer()).id(pending.id()));
    }
}
