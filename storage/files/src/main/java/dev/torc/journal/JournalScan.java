package dev.torc.journal;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import dev.torc.storage.Storage;
import dev.torc.storage.StorageFile;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a journal's files from a position on, at a start or for an inspection. Changes nothing.
 *
 * <p>Damaged files are refused with file and offset. The only exception is an incomplete end of the last file, which a
 * crash leaves, and which is cut off. Later frames tell it from damage: each frame says what was synced when it was
 * written. So a valid frame after a bad place proves that the place was once correctly on disk.
 */
public final class JournalScan {
    /** Hears how much of a journal was handed to a replay since the last call. The scan's own thread calls it. */
    @FunctionalInterface
    public interface Progress {
        void passed(long frames, long effects, long bytes);
    }

    private final Storage storage;
    private final PageHeap pages;
    private final FrameHandler handler;
    private final long from;
    private @Nullable Replay replay;
    private Progress progress = (_, _, _) -> {};

    private final Effects checked = new Effects();
    private long frames;
    private long effects;
    private EpochTable epochs = EpochTable.EMPTY;

    private JournalScan(Storage storage, PageHeap pages, long from, FrameHandler handler) {
        this.storage = storage;
        this.pages = pages;
        this.from = from;
        this.handler = handler;
    }

    /**
     * Hands out all frames from a position on.
     *
     * @param from position of a frame, or the end of the log
     * @throws JournalDamagedException if a file is damaged
     */
    public static JournalCheck run(Storage storage, long from, FrameHandler handler) throws IOException {
        return run(storage, from, Long.MAX_VALUE, handler);
    }

    /** Hands out frames, but ignores files that begin at or after {@code voidFrom}. */
    public static JournalCheck run(Storage storage, long from, long voidFrom, FrameHandler handler) throws IOException {
        try (PageHeap pages = new PageHeap(PageHeap.RANGE)) {
            return new JournalScan(storage, pages, from, handler).run(voidFrom);
        }
    }

    /**
     * Hands frames to a replay, whose workers read and check them. The caller finishes the replay.
     *
     * @param voidFrom files that begin at or after this position are ignored
     * @param doubtful sees each valid frame that the workers have not taken, before it is applied. It must throw if the
     *     frame names a database that the keyspace lacks
     */
    public static JournalCheck replay(
            Storage storage, long from, long voidFrom, Replay to, FrameHandler doubtful, Progress progress)
            throws IOException {
        try (PageHeap pages = new PageHeap(PageHeap.RANGE)) {
            JournalScan scan = new JournalScan(storage, pages, from, doubtful);
            scan.replay = to;
            scan.progress = progress;
            return scan.run(voidFrom);
        }
    }

    private JournalCheck run(long voidFrom) throws IOException {
        List<LogSegment> files = JournalFiles.list(storage).stream()
                .filter(file -> file.firstPosition() < voidFrom)
                .toList();
        if (files.isEmpty()) {
            return result(0, from);
        }
        if (from < files.getFirst().firstPosition()) {
            throw new JournalDamagedException(
                    files.getFirst().name(),
                    0,
                    "position " + files.getFirst().firstPosition() + " (expected: a file that holds position " + from
                            + ")");
        }
        int first = 0;
        while (first + 1 < files.size() && files.get(first + 1).firstPosition() <= from) {
            first++;
        }
        epochs = newestEpochs(storage, pages, files);
        long position = files.get(first).firstPosition();
        for (int i = first; i < files.size(); i++) {
            LogSegment file = files.get(i);
            if (file.firstPosition() != position) {
                throw new JournalDamagedException(
                        file.name(), 0, "first position " + file.firstPosition() + " (expected: " + position + ")");
            }
            boolean last = i + 1 == files.size();
            long end = last ? Long.MAX_VALUE : files.get(i + 1).firstPosition();
            if (end == position) {
                continue;
            }
            try (SegmentCursor cursor = new SegmentCursor(open(file), file, pages, StorageFile::size)) {
                position = read(cursor, position, end);
                if (last && !cursor.problem().isEmpty()) {
                    return torn(cursor, i - first + 1, position);
                }
            }
        }
        return result(files.size() - first, position);
    }

    private StorageFile open(LogSegment file) throws IOException {
        return replay == null ? storage.open(file.name()) : storage.openToLoad(file.name(), pages);
    }

    /** Returns the epochs in the last complete header, which also has all earlier ones. */
    static EpochTable newestEpochs(Storage storage, PageHeap pages, List<LogSegment> files) throws IOException {
        for (LogSegment file : files.reversed()) {
            try (SegmentCursor cursor = new SegmentCursor(storage, file, pages, StorageFile::size)) {
                if (cursor.problemOfHeader().isEmpty()) {
                    return cursor.epochs();
                }
            }
        }
        return EpochTable.EMPTY;
    }

    /** Reads a file up to a position or to its end. Returns the reached position. */
    private long read(SegmentCursor cursor, long first, long end) throws IOException {
        boolean last = end == Long.MAX_VALUE;
        String wrong = cursor.problemOfHeader();
        if (!wrong.isEmpty()) {
            // A header is synced before the first frame is written. So only a file without frames may lack it.
            if (last && cursor.isBlank()) {
                cursor.tornAt(0, wrong);
                return first;
            }
            throw damaged(cursor, 0, wrong);
        }
        long position = replay == null ? first : cursor.replay(replay, from, end, this::passed);
        while (position < end) {
            switch (cursor.next(position)) {
                case FRAME -> position = take(cursor, position);
                case END -> {
                    if (last) {
                        return position;
                    }
                    throw damaged(cursor, cursor.offset(), "ends at position " + position + " (expected: " + end + ")");
                }
                case BAD -> {
                    if (!last || cursor.isProvedSyncedLater(position)) {
                        throw damaged(cursor, cursor.offset(), cursor.problem());
                    }
                    return position;
                }
            }
        }
        if (position > end) {
            throw damaged(cursor, cursor.offset(), "frame ends at position " + position + " (expected: " + end + ")");
        }
        return position;
    }

    private long take(SegmentCursor cursor, long position) throws IOException {
        long frame = cursor.frame();
        long word = Memory.getLong(frame);
        long next = position + Frame.span(word);
        if (position < from && next > from) {
            throw damaged(
                    cursor, cursor.offset(), "frame at position " + position + " (expected: one at " + from + ")");
        }
        String wrong = checked.of(frame).problemOfRest();
        if (!wrong.isEmpty()) {
            throw damaged(cursor, cursor.offset(), wrong);
        }
        if (position >= from) {
            handler.frame(frame, Frame.length(word), position, next);
            if (replay != null) {
                replay.frame(frame, Frame.length(word));
            }
            passed(1, checked.passed(), Frame.length(word));
        }
        return next;
    }

    private void passed(long moreFrames, long moreEffects, long bytes) {
        frames += moreFrames;
        effects += moreEffects;
        progress.passed(moreFrames, moreEffects, bytes);
    }

    private static JournalDamagedException damaged(SegmentCursor cursor, long offset, String what) {
        return new JournalDamagedException(cursor.segment().name(), offset, what);
    }

    private JournalCheck torn(SegmentCursor cursor, int segments, long position) {
        return new JournalCheck(
                segments,
                frames,
                effects,
                from,
                position,
                cursor.segment().name(),
                cursor.offset(),
                cursor.fileBytes() - cursor.offset(),
                cursor.problem(),
                epochs);
    }

    private JournalCheck result(int segments, long end) {
        return new JournalCheck(segments, frames, effects, from, end, "", 0, 0, "", epochs);
    }
}
