package dev.torc.persistence;

import dev.torc.journal.Appender;
import dev.torc.journal.Journal;
import dev.torc.store.Change;
import dev.torc.store.ChangeSink;
import dev.torc.store.Keyspace;
import dev.torc.store.marks.MarkNotes;
import java.util.Arrays;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.BooleanSupplier;

/**
 * The keyspace's sink: gives each change to the appender of the thread that makes it, and remembers where in the
 * journal the recent changes of each key end.
 */
final class JournalSink implements ChangeSink {
    /** Records one thread's changes in a table. Changes of a group have a position only when the group ends. */
    private static final class Recorder {
        /** A group with more changes counts as a change of all keys. */
        private static final int GROUP_KEYS_MAX = 1 << 14;

        private final RecentWrites table;
        private final Appender appender;
        private long[] hashes = new long[64];
        private int count;
        private boolean hasChangedAll;

        Recorder(RecentWrites table, Appender appender) {
            this.table = table;
            this.appender = appender;
        }

        void changed(long hash, boolean isGrouping) {
            if (!isGrouping) {
                table.changed(hash, appender.endPosition());
            } else if (count == GROUP_KEYS_MAX) {
                hasChangedAll = true;
            } else {
                hashes = count < hashes.length ? hashes : Arrays.copyOf(hashes, 2 * count);
                hashes[count++] = hash;
            }
        }

        void changedAll(boolean isGrouping) {
            hasChangedAll = true;
            if (!isGrouping) {
                endGroup();
            }
        }

        void endGroup() {
            long end = appender.endPosition();
            if (hasChangedAll) {
                table.changedAll(end);
            } else {
                for (int i = 0; i < count; i++) {
                    table.changed(hashes[i], end);
                }
            }
            forget();
        }

        void forget() {
            count = 0;
            hasChangedAll = false;
        }
    }

    /** One thread's part of the journal. */
    private final class Writer {
        private final Appender appender = journal.appender();
        private final Recorder visible = new Recorder(recent, appender);
        private final Recorder lasting = new Recorder(recentLasting, appender);
        private boolean grouping;

        /** Whether a command in the open group has made a change that is no fill. */
        private boolean groupMustLast;

        private boolean groupInvalidates;
    }

    private final Journal journal;
    private final BooleanSupplier guardsReads;
    private final RecentWrites recent;
    private final RecentWrites recentLasting;
    private final ThreadLocal<Writer> writers = ThreadLocal.withInitial(Writer::new);
    private final LongAccumulator lastInvalidation = new LongAccumulator(Math::max, RecentWrites.NONE);
    private volatile long resumedAt = Long.MIN_VALUE;

    /** @param guardsReads whether to keep {@link #lastChange} */
    JournalSink(Journal journal, Keyspace keyspace, BooleanSupplier guardsReads) {
        this.journal = journal;
        this.recent = new RecentWrites(keyspace);
        this.recentLasting = new RecentWrites(keyspace);
        this.guardsReads = guardsReads;
    }

    Journal journal() {
        return journal;
    }

    /** Returns where a key's last change ends. Known only while reads are guarded. */
    long lastChange(long hash) {
        return recent.lastChange(hash);
    }

    /**
     * Returns where the last change ends whose loss would bring an old value of the key back. That is any change except
     * a {@linkplain Change#isFill fill} and an expiry, which every copy repeats by itself. An eviction counts, because
     * a fill that follows it replaces the evicted value.
     */
    long lastLastingChange(long hash) {
        return recentLasting.lastChange(hash);
    }

    /** Called with all partitions locked, when an epoch begins. Replicas may lack any change before it. */
    void beginEpoch() {
        long end = journal.endPosition();
        recent.clear(end);
        recentLasting.clear(end);
        lastInvalidation.reset();
        if (end > 0) {
            recentLasting.changedAll(end);
        }
    }

    /** Returns where the calling thread's changes end so far. */
    long endPosition() {
        return writers.get().appender.endPosition();
    }

    /** Called with all partitions locked, when a replica becomes primary and this sink gets changes again. */
    void resume() {
        resumedAt = journal.endPosition();
    }

    /**
     * Like {@link #endPosition}, but {@link Long#MIN_VALUE} until this thread has changed something since
     * {@link #resume}. Otherwise a command that runs during a promotion would seem to have written.
     */
    long endSinceResume() {
        long end = endPosition();
        return end > resumedAt ? end : Long.MIN_VALUE;
    }

    void beginGroup() {
        Writer writer = writers.get();
        writer.appender.beginGroup();
        writer.grouping = true;
        writer.groupMustLast = false;
        writer.groupInvalidates = false;
    }

    /**
     * Ends a group. The locks of all that it changed are held.
     *
     * @return where the group ends if it has a write that is no fill, or else {@link RecentWrites#NONE}
     */
    long endGroup() {
        Writer writer = writers.get();
        writer.appender.endGroup();
        writer.grouping = false;
        long end = writer.appender.endPosition();
        if (writer.groupInvalidates) {
            lastInvalidation.accumulate(end);
        }
        writer.lasting.endGroup();
        if (guardsReads.getAsBoolean()) {
            writer.visible.endGroup();
        } else {
            writer.visible.forget();
        }
        return writer.groupMustLast ? end : RecentWrites.NONE;
    }

    @Override
    public void changed(Change change) {
        Writer writer = writers.get();
        writer.appender.changed(change);
        if (!change.isFill()) {
            recordLasting(writer, change);
        }
        if (!guardsReads.getAsBoolean()) {
            writer.visible.hasChangedAll = writer.grouping; // in case reads are guarded by the end of its group
        } else if (change.keyLength() > 0) {
            writer.visible.changed(change.hash(), writer.grouping);
        } else if (!MarkNotes.isBookkeeping(change)) {
            writer.visible.changedAll(writer.grouping);
        }
    }

    private void recordLasting(Writer writer, Change change) {
        Change.Cause cause = change.cause();
        boolean isWrite = cause == Change.Cause.COMMAND || cause == Change.Cause.REGION;
        if (!isWrite && cause != Change.Cause.EVICTED || MarkNotes.isBookkeeping(change)) {
            return;
        }
        writer.groupMustLast |= isWrite;
        switch (change.effect()) {
            case NOTE -> {}
            case FLUSH, SWAP -> writer.lasting.changedAll(writer.grouping);
            case INVALIDATE -> {
                writer.groupInvalidates = writer.grouping;
                lastInvalidation.accumulate(writer.appender.endPosition());
            }
            default -> writer.lasting.changed(change.hash(), writer.grouping);
        }
    }

    @Override
    public void foundInvalidated(long hash) {
        Writer writer = writers.get();
        if (writer.grouping && writer.groupInvalidates) {
            writer.lasting.changed(hash, true);
        } else {
            recentLasting.changed(hash, lastInvalidation.get());
        }
    }
}
