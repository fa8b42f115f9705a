package dev.torc.values.stream;

import dev.torc.memory.Memory;
import dev.torc.values.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * Checks that the rows of a stream belong together. Rows name each other by numbers, so changes that were made for
 * another copy of the same stream may leave rows that contradict each other.
 */
public final class StreamCheck {
    /** A stream may have given so many numbers to groups and consumers. More would overflow one day. */
    private static final long GIVEN_MAX = 1L << 62;

    private final Stream stream = new Stream();
    private final StreamMeta facts = new StreamMeta();

    /** Returns whether the first row holds the stream's {@link StreamMeta}. */
    public static boolean hasFacts(Collection rows) {
        return !rows.isEmpty() && Memory.getByte(rows.name(rows.entry(0))) == StreamMeta.KIND;
    }

    /** Returns the error for a row that another row names, but that is missing or different. */
    static IllegalStateException broken(String what) {
        return new IllegalStateException("the stream is damaged: " + what);
    }

    /** Reads all rows. Returns the first contradiction, or an empty string. */
    public String problem(Collection rows) {
        try {
            head(rows);
            for (int i = stream.first(); i < stream.end(); i++) {
                entry(i);
            }
            groups(true);
            for (int i = stream.rank(stream.name.begin(Group.PENDING)), end = stream.first(); i < end; i++) {
                RowPairs.check(rows, rows.entry(i));
            }
            return "";
        } catch (IllegalStateException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** Opens a stream, and checks its facts, the numbers of its field names, and its first and last id. */
    void head(Collection rows) {
        facts.read(rows);
        stream.open(rows);
        if (facts.given < 0 || facts.given > GIVEN_MAX) {
            throw broken("it has given too many numbers");
        }
        if (!facts.hasProducers && stream.producers().first() != stream.first()) {
            throw broken("it has producers, but no counters for them");
        }
        int names = Group.first(stream) - 1;
        if (names > 0 && Memory.getByte(rows.name(rows.entry(names)) + 1) != names) {
            throw broken("some field names are missing");
        }
        if (stream.length() > 0
                && (stream.firstId().equals(StreamId.MIN)
                        || Long.compareUnsigned(stream.topId().ms(), facts.base) < 0)) {
            throw broken("an entry has no valid id");
        }
    }

    /** Checks the entry in the row at a position. */
    void entry(int position) {
        Entry entry = stream.entry(position);
        while (entry.fields() > 0) {
            entry.next();
        }
    }

    /** Checks groups and consumers. Pending entries are counted, and compared only if {@code withPending} is true. */
    void groups(boolean withPending) {
        Set<Long> numbers = new HashSet<>();
        int end = Group.end(stream);
        int rowsOfGroups = 0;
        for (int i = Group.first(stream); i < end; i++) {
            requireNew(Numbers.get(stream.rows().value(stream.rows().entry(i))), numbers);
            rowsOfGroups += rowsOf(stream.group().open(i), numbers, withPending);
        }
        if (Group.first(stream) + rowsOfGroups != stream.producers().first()) {
            throw broken("consumers or pending entries belong to no group");
        }
    }

    private void requireNew(long number, Set<Long> numbers) {
        if (number < 1 || number > facts.given || !numbers.add(number)) {
            throw broken("a group or consumer has no number of its own");
        }
    }

    /** Checks a group, and returns the number of rows that belong to it. */
    private int rowsOf(Group group, Set<Long> numbers, boolean withPending) {
        int pending = pendingOf(group, group.released(), withPending);
        int first = group.firstConsumer();
        int end = group.endOfConsumers();
        for (int i = first; i < end; i++) {
            long consumer = group.consumer(i);
            requireNew(consumer, numbers);
            long row = group.nameOf(consumer);
            int length = group.nameLength(row);
            if (length != group.nameLengthAt(i) || !Memory.equal(group.name(row), group.nameAt(i), length)) {
                throw broken("a consumer has two names");
            }
            pending += pendingOf(group, consumer, withPending);
        }
        if (pending != group.endOfPending() - group.firstPending(StreamId.MIN)) {
            throw broken("a pending entry belongs to no consumer");
        }
        return 1 + 2 * (end - first) + 2 * pending + queued(group);
    }

    /** Checks the length of a group's claim queue, and returns it. */
    static int queued(Group group) {
        int queued = group.endOfQueue() - group.firstQueued();
        if (queued != (group.hasQueue() ? group.endOfPending() - group.firstPending(StreamId.MIN) : 0)) {
            throw broken("a claim queue differs from its group's pending entries");
        }
        return queued;
    }

    /** Counts a consumer's pending entries. */
    private static int pendingOf(Group group, long consumer, boolean compares) {
        int first = group.firstPendingOf(consumer, StreamId.MIN);
        int end = group.endOfPendingOf(consumer);
        for (int at = first; compares && at < end; at++) {
            Pending entry = group.pending(group.idOfPendingOf(at));
            if (entry == null || entry.consumer() != consumer) {
                throw broken("a consumer has a pending entry that its group does not give it");
            }
        }
        return end - first;
    }
}
