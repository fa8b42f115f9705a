package dev.torc.journal;

import java.util.ArrayList;
import java.util.List;

/**
 * The epochs of a log, with the position at which each begins. Immutable. Only the newest {@value #MAX} epochs are
 * kept.
 *
 * <p>If an epoch is in a log's table, the log has the same frames before that epoch as the primary that began it. For a
 * replica gets the table together with the frames, and never begins an epoch itself. {@link #commonPosition} relies on
 * this.
 *
 * <p>If a second epoch begins at the position of the oldest one, both stay, because two logs may have nothing else in
 * common.
 */
public final class EpochTable {
    /** Maximum number of epochs in a table. A file's header has room for them. */
    public static final int MAX = 160;

    /** Returned by {@link #commonPosition} for logs that have no epoch in common. */
    public static final long GONE = -1;

    public static final EpochTable EMPTY = new EpochTable(List.of());

    /** An epoch and the position of its first frame. */
    public record Entry(Epoch epoch, long firstPosition) {}

    private final List<Entry> entries;

    private EpochTable(List<Entry> entries) {
        this.entries = entries;
    }

    /**
     * Creates a table from the entries of a file or a message.
     *
     * @throws IllegalArgumentException if the entries are not in order
     */
    public static EpochTable of(List<Entry> entries) {
        if (entries.size() > MAX) {
            throw new IllegalArgumentException(entries.size() + " epochs (expected: at most " + MAX + ")");
        }
        long before = -8;
        for (int i = 0; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            long first = entry.firstPosition;
            boolean rises = first > before || i == 1 && first == before;
            if (!rises || (first & 7) != 0) {
                throw new IllegalArgumentException(
                        "epoch at position " + first + " (expected: a multiple of 8 above " + before + ")");
            }
            if (entry.epoch.id() == 0) {
                throw new IllegalArgumentException("epoch without an id at position " + first);
            }
            before = first;
        }
        return new EpochTable(List.copyOf(entries));
    }

    /** Returns the epochs, oldest first. */
    public List<Entry> entries() {
        return entries;
    }

    public Epoch newest() {
        return entries.isEmpty() ? Epoch.NONE : entries.getLast().epoch;
    }

    /** Returns the epoch of the frame at a position, or {@link Epoch#NONE} if it is unknown. */
    public Epoch at(long position) {
        return before(position + 1).newest();
    }

    /** Returns the position at which an epoch ends in this log, or {@link #GONE}. */
    public long endOf(Epoch epoch) {
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i).epoch.equals(epoch)) {
                return endOf(i);
            }
        }
        return GONE;
    }

    /** Returns a table of the epochs that begin before a position. */
    public EpochTable before(long position) {
        int kept = entries.size();
        while (kept > 0 && entries.get(kept - 1).firstPosition >= position) {
            kept--;
        }
        return kept == entries.size() ? this : new EpochTable(entries.subList(0, kept));
    }

    /**
     * Returns a table with an additional epoch, which begins at a position. Epochs that began there or later have no
     * frames and are dropped, except the oldest one.
     */
    public EpochTable begin(Epoch epoch, long position) {
        List<Entry> more = new ArrayList<>(before(position).entries);
        if (more.isEmpty() && !entries.isEmpty() && entries.getFirst().firstPosition == position) {
            more.add(entries.getFirst());
        }
        more.add(new Entry(epoch, position));
        return of(more.subList(Math.max(0, more.size() - MAX), more.size()));
    }

    /**
     * Returns the position up to which two logs are the same, so that one can follow the other from there.
     *
     * @return {@link #GONE} if they have no epoch in common
     */
    public static long commonPosition(EpochTable mine, long myEnd, EpochTable theirs, long theirEnd) {
        for (int i = mine.entries.size() - 1; i >= 0; i--) {
            int j = theirs.entries.indexOf(mine.entries.get(i));
            if (j >= 0) {
                return Math.min(Math.min(myEnd, mine.endOf(i)), Math.min(theirEnd, theirs.endOf(j)));
            }
        }
        return GONE;
    }

    private long endOf(int index) {
        return index + 1 < entries.size() ? entries.get(index + 1).firstPosition : Long.MAX_VALUE;
    }

    /**
     * Returns the first position at which this table has an epoch that the other one does not have there, or
     * {@link Long#MAX_VALUE} if there is none.
     */
    long firstNotIn(EpochTable other) {
        for (Entry entry : entries) {
            if (!other.entries.contains(entry)) {
                return entry.firstPosition;
            }
        }
        return Long.MAX_VALUE;
    }

    /**
     * Returns whether another table has an epoch that this log does not have. Epochs that this log has forgotten do not
     * count.
     */
    boolean isDeniedBy(EpochTable other) {
        long oldest = entries.isEmpty() ? 0 : entries.getFirst().firstPosition;
        return other.entries.stream().anyMatch(entry -> entry.firstPosition >= oldest && !entries.contains(entry));
    }

    @Override
    public boolean equals(Object o) {
        return o instanceof EpochTable other && entries.equals(other.entries);
    }

    @Override
    public int hashCode() {
        return entries.hashCode();
    }

    @Override
    public String toString() {
        return entries.toString();
    }
}
