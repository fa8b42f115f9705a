package dev.torc.values.stream;

import dev.torc.values.Collection;
import org.jspecify.annotations.Nullable;

/**
 * The producers of a stream, and the messages that they have sent lately. A producer gives each message a name of its
 * own, the <em>idempotent id</em>, so the stream recognises a message that comes again.
 *
 * <p>A producer's messages expire in the order in which they came. Readers pass over expired ones, and {@link #sweep}
 * frees them. Producers and messages have positions in the rows, which are valid until the next change.
 */
public final class Producers {
    /**
     * How much a stream remembers.
     *
     * @param durationS how many seconds a message is remembered, counted from the time in its entry's id
     * @param maxSize the greatest number of messages for each producer
     */
    public record Window(int durationS, int maxSize) {
        public static final Window DEFAULT = new Window(100, 100);
        public static final int DURATION_MAX_S = 86_400;
        public static final int SIZE_MAX = 10_000;

        public static boolean isValid(long durationS, long maxSize) {
            return durationS >= 1 && durationS <= DURATION_MAX_S && maxSize >= 1 && maxSize <= SIZE_MAX;
        }
    }

    /** Stands for a missing producer. Real ones have numbers from 1 on. */
    public static final long NONE = 0;

    static final int KIND = 8;
    static final int MESSAGE_NAME = 9;
    static final int MESSAGE = 10;

    /** No message expires later, whatever time its entry's id has. */
    static final long EXPIRY_MAX_MS = 1L << 62;

    /** A sweep visits more producers than a command can add, so the expired ones cannot pile up. */
    private static final int SWEPT_PRODUCERS = 2;

    private static final int SWEPT_MESSAGES_MAX = 100;
    private static final long SCATTER = 0x9E3779B97F4A7C15L;

    private final Stream stream;
    private final Timeline messages;

    Producers(Stream stream) {
        this.stream = stream;
        this.messages = new Timeline(stream, MESSAGE);
    }

    private Collection rows() {
        return stream.rows();
    }

    // ---- settings and counters

    /** Returns whether the stream ever had a producer, or a window that was chosen for it alone. */
    public boolean areUsed() {
        return stream.facts().hasProducers;
    }

    /** @param otherwise the window of a stream that comes from a format without windows */
    public Window window(Window otherwise) {
        StreamMeta facts = stream.facts();
        return facts.durationS == 0 ? otherwise : new Window(facts.durationS, facts.maxSize);
    }

    /** Gives the stream a window of its own, and forgets all messages. */
    public void configure(Window window) {
        use(window);
        stream.writeFacts();
        stream.cut(first(), stream.first());
    }

    private void use(Window window) {
        stream.facts().window(window);
        stream.facts().hasProducers = true;
    }

    /** Returns how many messages were ever remembered. */
    public long added() {
        return stream.facts().messages;
    }

    /** Returns how many messages came again. */
    public long duplicates() {
        return stream.facts().duplicates;
    }

    /** Sets the counters of a stream whose producers {@link #areUsed}. */
    public void count(long added, long duplicates) {
        stream.facts().messages = added;
        stream.facts().duplicates = duplicates;
        stream.writeFacts();
    }

    // ---- producers

    /** Returns the position of the first producer. Producers are ordered by name. */
    public int first() {
        return stream.rank(stream.name.begin(KIND));
    }

    public int end() {
        return stream.rank(stream.name.begin(MESSAGE_NAME));
    }

    /** Returns the number of the producer at a position. */
    public long number(int position) {
        return Numbers.get(rows().value(rows().entry(position)));
    }

    /** Returns the number of the producer with this name, or {@link #NONE}. */
    public long find(long name, int length) {
        long row = areUsed() ? stream.find(stream.name.begin(KIND).rest(name, length)) : 0;
        return row == 0 ? NONE : Numbers.get(rows().value(row));
    }

    /** Creates a producer and returns its number. There must be none with this name. */
    public long create(long name, int length, Window window) {
        use(window);
        long producer = stream.nextNumber();
        stream.put(
                stream.name.begin(KIND).rest(name, length), stream.value.begin().number(producer));
        return producer;
    }

    /** Returns the address of the name of the producer at a position. */
    public long nameAt(int position) {
        return rows().name(rows().entry(position)) + 1;
    }

    public int nameLengthAt(int position) {
        return rows().nameLength(rows().entry(position)) - 1;
    }

    // ---- messages

    /** Returns the position of a producer's oldest message that has not expired at this time. */
    public int firstMessage(long producer, long nowMs) {
        return messages.after(producer, nowMs);
    }

    public int endOfMessages(long producer) {
        return messages.end(producer);
    }

    /** Returns the id of the entry that the message at a position became. */
    public StreamId entryAt(int position) {
        return Entry.id(rows().value(rows().entry(position)));
    }

    /** Returns the address of the idempotent id of the message at a position. */
    public long messageAt(int position) {
        return Entry.behindId(rows().value(rows().entry(position)));
    }

    public int messageLengthAt(int position) {
        long row = rows().entry(position);
        return (int) (rows().value(row) + rows().valueLength(row) - messageAt(position));
    }

    /** Returns the id of the entry that a message became, or null if the message is unknown or has expired. */
    public @Nullable StreamId entryOf(long producer, long message, int length, long nowMs) {
        long row = producer == NONE ? 0 : stream.find(nameOf(producer, message, length));
        long expireAtMs = row == 0 ? 0 : Numbers.get(rows().value(row));
        long found = expireAtMs <= nowMs ? 0 : messages.find(producer, expireAtMs, turnIn(row));
        return found == 0 ? null : Entry.id(rows().value(found));
    }

    /**
     * Remembers which entry a message became. A producer that has too many messages loses its oldest one.
     *
     * @param notBeforeMs the message does not expire earlier, even if its entry is old
     */
    public void remember(long producer, long message, int length, StreamId entry, long notBeforeMs) {
        Window window = window(Window.DEFAULT);
        long expired = stream.find(nameOf(producer, message, length));
        if (expired != 0) {
            messages.remove(producer, Numbers.get(rows().value(expired)), turnIn(expired));
        }
        int end = messages.end(producer);
        int known = end - messages.first(producer);
        boolean isFar = Long.compareUnsigned(entry.ms(), EXPIRY_MAX_MS) > 0;
        long expireAtMs = isFar ? EXPIRY_MAX_MS : Math.min(entry.ms() + 1000L * window.durationS, EXPIRY_MAX_MS);
        expireAtMs = Math.max(Math.max(expireAtMs, notBeforeMs), known == 0 ? 0 : messages.time(end - 1));
        long turn = messages.add(
                producer, expireAtMs, stream.value.begin().id(entry).rest(message, length));
        stream.put(
                nameOf(producer, message, length),
                stream.value.begin().number(expireAtMs).number(turn));
        forgetOldest(producer, known + 1 - window.maxSize);
        count(added() + 1, duplicates());
    }

    /** Frees expired messages of a few producers, and those producers that have no other ones. */
    public void sweep(long nowMs) {
        for (int i = 0; areUsed() && i < SWEPT_PRODUCERS; i++) {
            int first = first();
            int producers = end() - first;
            if (producers == 0) {
                return;
            }
            long scattered = ((stream.entriesAdded() + added()) * SCATTER >>> Integer.SIZE) + i;
            int position = first + (int) (scattered % producers);
            long producer = number(position);
            int expired = firstMessage(producer, nowMs) - messages.first(producer);
            forgetOldest(producer, Math.min(expired, SWEPT_MESSAGES_MAX));
            if (messages.first(producer) == messages.end(producer)) {
                stream.remove(stream.name.begin(KIND).rest(nameAt(position), nameLengthAt(position)));
            }
        }
    }

    private void forgetOldest(long producer, int count) {
        for (int i = 0; i < count; i++) {
            int oldest = messages.first(producer);
            stream.remove(nameOf(producer, messageAt(oldest), messageLengthAt(oldest)));
            messages.removeFirst(producer);
        }
    }

    private RowBytes nameOf(long producer, long message, int length) {
        return stream.name.begin(MESSAGE_NAME).number(producer).rest(message, length);
    }

    private long turnIn(long row) {
        return Numbers.get(Numbers.skip(rows().value(row), 1));
    }
}
