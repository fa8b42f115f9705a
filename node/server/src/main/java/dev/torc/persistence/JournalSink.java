package dev.torc.persistence;

import dev.torc.journal.Appender;
import dev.torc.journal.Journal;
import dev.torc.store.Change;
import dev.torc.store.ChangeSink;
import dev.torc.store.marks.MarkNotes;
import java.util.function.BooleanSupplier;

/** The keyspace's sink: gives each change to the appender of the thread that makes it. */
final class JournalSink implements ChangeSink {
    /** One thread's part of the journal. Changes of a group have a position only when the group ends. */
    private static final class Writer {
        private static final int REMEMBERED = 64;

        private final Appender appender;
        private final long[] hashes = new long[REMEMBERED];
        private int changes;
        private boolean grouping;

        Writer(Appender appender) {
            this.appender = appender;
        }
    }

    private final Journal journal;
    private final BooleanSupplier guardsReads;
    private final RecentWrites recent;
    private final ThreadLocal<Writer> writers;
    private volatile long resumedAt = Long.MIN_VALUE;

    /** @param guardsReads whether to keep {@link #recentWrites} */
    JournalSink(Journal journal, RecentWrites recent, BooleanSupplier guardsReads) {
        this.journal = journal;
        this.recent = recent;
        this.guardsReads = guardsReads;
        this.writers = ThreadLocal.withInitial(() -> new Writer(journal.appender()));
    }

    Journal journal() {
        return journal;
    }

    RecentWrites recentWrites() {
        return recent;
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
        writer.changes = 0;
    }

    /** Ends a group. The locks of all that it changed are held. */
    void endGroup() {
        Writer writer = writers.get();
        writer.appender.endGroup();
        writer.grouping = false;
        if (!guardsReads.getAsBoolean()) {
            return;
        }
        long end = writer.appender.endPosition();
        if (writer.changes > Writer.REMEMBERED) {
            recent.changedAll(end);
        } else {
            for (int i = 0; i < writer.changes; i++) {
                recent.changed(writer.hashes[i], end);
            }
        }
    }

    @Override
    public void changed(Change change) {
        Writer writer = writers.get();
        writer.appender.changed(change);
        if (!guardsReads.getAsBoolean()) {
            writer.changes = Writer.REMEMBERED + 1; // in case reads are guarded by the end of its group
            return;
        }
        if (MarkNotes.isBookkeeping(change)) {
            return;
        }
        boolean hasKey = change.keyLength() > 0;
        if (!writer.grouping) {
            long end = writer.appender.endPosition();
            if (hasKey) {
                recent.changed(change.hash(), end);
            } else {
                recent.changedAll(end);
            }
        } else if (hasKey && writer.changes < Writer.REMEMBERED) {
            writer.hashes[writer.changes++] = change.hash();
        } else {
            writer.changes = Writer.REMEMBERED + 1;
        }
    }
}
