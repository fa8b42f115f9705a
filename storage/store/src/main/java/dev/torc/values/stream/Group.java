package dev.torc.values.stream;

import dev.torc.memory.Memory;
import dev.torc.values.Collection;
import org.jspecify.annotations.Nullable;

/**
 * A consumer group, stored in rows of a {@link Stream}. {@link #open} points this object at one group after another.
 * Consumers and pending entries have positions in the rows, which are valid until the next change.
 *
 * <p>A group's <em>claim queue</em> has its pending entries in the order of their deliveries, behind those that were
 * given back. It costs a third row for each entry, so a group has none until {@link #beginQueue}.
 */
public final class Group {
    /** Value of {@link #entriesRead} if the number is not known. */
    public static final long UNKNOWN = -1;

    /** Stands for a missing consumer. Real consumers have numbers from 1 on. */
    public static final long NOBODY = 0;

    /** The active time of a consumer that never got an entry. */
    public static final long NEVER = -1;

    static final int KIND = 2;
    static final int CONSUMER = 3;
    static final int CONSUMER_NAME = 4;
    static final int PENDING = 5;
    static final int PENDING_OF = 6;
    static final int QUEUED = 7;

    private final Stream stream;
    private final Timeline queue;
    private boolean hasQueue;
    private long number;
    private StreamId lastDelivered = StreamId.MIN;
    private long entriesRead;

    public Group(Stream stream) {
        this.stream = stream;
        this.queue = new Timeline(stream, QUEUED);
    }

    private Collection rows() {
        return stream.rows();
    }

    private int rank(RowBytes name) {
        return stream.rank(name);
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
        long row = stream.find(stream.name.begin(KIND).rest(name, length));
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
        hasQueue = Numbers.skip(at, 3) < rows().value(row) + rows().valueLength(row);
    }

    /** Creates a group and opens it. There must be none with this name. */
    public void create(long name, int length, StreamId id, long read) {
        number = stream.nextNumber();
        hasQueue = false;
        set(name, length, id, read);
    }

    /** Sets the open group's last delivered id and {@link #entriesRead}. */
    public void set(long name, int length, StreamId id, long read) {
        lastDelivered = id;
        entriesRead = read;
        stream.name.begin(KIND).rest(name, length);
        stream.value.begin().number(number).id(id).number(read + 1);
        stream.put(stream.name, hasQueue ? stream.value.number(1) : stream.value);
    }

    /** Removes the open group with all that belongs to it. */
    public void destroy(long name, int length) {
        int end = endOfConsumers();
        // Rows removed in the loop come after the consumers, so i stays right.
        for (int i = firstConsumer(); i < end; i++) {
            long consumer = consumer(i);
            stream.cut(firstPendingOf(consumer, StreamId.MIN), endOfPendingOf(consumer));
            stream.remove(named(CONSUMER_NAME, consumer));
        }
        stream.cut(firstQueued(), endOfQueue());
        stream.cut(firstPendingOf(released(), StreamId.MIN), endOfPendingOf(released()));
        stream.cut(firstPending(StreamId.MIN), endOfPending());
        stream.cut(firstConsumer(), endOfConsumers());
        stream.remove(stream.name.begin(KIND).rest(name, length));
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

    /** Returns when the consumer at a position last got entries, in Unix milliseconds, or {@link #NEVER}. */
    public long activeMs(int position) {
        long row = rows().entry(position); // a row of format level 2 has one time, which stands for both
        return Memory.getLong(rows().value(row) + rows().valueLength(row) - Long.BYTES);
    }

    /** Returns the number of the consumer with this name, or {@link #NOBODY}. */
    public long consumer(long name, int length) {
        long row = stream.find(named(CONSUMER, number).rest(name, length));
        return row == 0 ? NOBODY : Numbers.get(rows().value(row));
    }

    /** Creates a consumer and returns its number. There must be none with this name. */
    public long createConsumer(long name, int length, long seenMs, long activeMs) {
        long consumer = stream.nextNumber();
        times(consumer, name, length, seenMs, activeMs);
        named(CONSUMER_NAME, consumer);
        stream.put(stream.name, stream.value.begin().rest(name, length));
        return consumer;
    }

    /** Sets when a consumer last asked for entries, and when it last got some. */
    public void times(long consumer, long name, int length, long seenMs, long activeMs) {
        named(CONSUMER, number).rest(name, length);
        stream.put(
                stream.name, stream.value.begin().number(consumer).word(seenMs).word(activeMs));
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
            if (hasQueue) {
                leaveQueue(pending(id));
            }
            stream.remove(named(PENDING, number).id(id));
        }
        stream.cut(firstPendingOf(consumer, StreamId.MIN), endOfPendingOf(consumer));
        stream.remove(named(CONSUMER_NAME, consumer));
        stream.remove(named(CONSUMER, number).rest(name, length));
    }

    /** Finds the row with a consumer's name, for {@link #name} and {@link #nameLength}. */
    public long nameOf(long consumer) {
        long row = stream.find(named(CONSUMER_NAME, consumer));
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
        long row = stream.find(named(PENDING, number).id(id));
        return row == 0 ? null : pending(row);
    }

    private Pending pending(long row) {
        long name = rows().name(row) + 1;
        long at = rows().value(row);
        long time = at + Numbers.size(at);
        long turn = Numbers.skip(time, 2);
        return new Pending(
                Entry.id(name + Numbers.size(name)),
                Numbers.get(at),
                Numbers.get(time),
                Numbers.get(time + Numbers.size(time)),
                turn < rows().value(row) + rows().valueLength(row) ? Numbers.get(turn) : 0);
    }

    /** Adds a pending entry, or changes the one with the same id. That one may belong to another consumer. */
    public void put(Pending pending) {
        Pending before = pending(pending.id());
        if (before != null || hasQueue) {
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
        leaveQueue(before);
        long turn = hasQueue
                ? queue.add(number, timeInQueue(pending), stream.value.begin().id(pending.id()))
                : 0;
        RowBytes value = valueOf(pending);
        stream.put(named(PENDING, number).id(pending.id()), turn == 0 ? value : value.number(turn));
        long owner = before == null ? NOBODY : before.consumer();
        if (owner != pending.consumer()) {
            if (owner != NOBODY) {
                stream.remove(named(PENDING_OF, owner).id(pending.id()));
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
        stream.put(named(PENDING_OF, pending.consumer()).id(pending.id()), stream.value.begin());
    }

    /** Removes a pending entry. */
    public void remove(Pending pending) {
        leaveQueue(pending);
        stream.remove(named(PENDING, number).id(pending.id()));
        stream.remove(named(PENDING_OF, pending.consumer()).id(pending.id()));
    }

    // ---- the claim queue

    /**
     * Returns the number that stands for the consumer of entries that were given back. It is the group's own, and has
     * no name. Only a group that has a queue may use it, with a delivery time of 0.
     */
    public long released() {
        return number;
    }

    /** Returns the number of pending entries that were given back. They are the first ones in the queue. */
    public int releasedCount() {
        return hasQueue ? queue.after(number, 0) - firstQueued() : 0;
    }

    public boolean hasQueue() {
        return hasQueue;
    }

    /**
     * Gives the group a claim queue, if it has none. This visits each pending entry. Servers of format level 2 cannot
     * keep a group that has a queue.
     */
    public void beginQueue(long name, int length) {
        if (!hasQueue) {
            hasQueue = true;
            set(name, length, lastDelivered, entriesRead);
            for (int at = firstPending(StreamId.MIN), end = endOfPending(); at < end; at++) {
                Pending pending = pending(at);
                put(pending, pending);
            }
        }
    }

    public int firstQueued() {
        return queue.first(number);
    }

    public int endOfQueue() {
        return queue.end(number);
    }

    /** Returns the id of the pending entry at a position of the queue. */
    public StreamId queued(int position) {
        return Entry.id(rows().value(rows().entry(position)));
    }

    private void leaveQueue(@Nullable Pending pending) {
        if (pending != null && pending.turn() != 0) {
            queue.remove(number, timeInQueue(pending), pending.turn());
        }
    }

    private long timeInQueue(Pending pending) {
        return timeInQueue(number, pending.consumer(), pending.deliveredMs());
    }

    static long timeInQueue(long group, long consumer, long deliveredMs) {
        return consumer == group ? 0 : Math.max(0, deliveredMs) + 1;
    }
}
