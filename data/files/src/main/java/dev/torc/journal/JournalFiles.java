package dev.torc.journal;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import dev.torc.storage.Storage;
import dev.torc.storage.StorageFile;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The files of a journal that is not open. */
public final class JournalFiles {
    /** Suffix of files that are kept although they can no longer be used. */
    public static final String ASIDE = ".damaged";

    /** A file with the position of its first frame, which is part of its name. */
    public record Named(String name, long firstPosition) {}

    private JournalFiles() {}

    /** Returns all files in order. */
    public static List<Named> list(Storage storage) throws IOException {
        return Segments.list(storage).stream()
                .map(file -> new Named(file.name(), file.firstPosition()))
                .toList();
    }

    /** Returns the name of the first file, if there is one. */
    public static Optional<String> first(Storage storage) throws IOException {
        return Segments.list(storage).stream().map(LogSegment::name).findFirst();
    }

    /** Returns the size of all files in bytes. */
    public static long bytes(Storage storage) throws IOException {
        long bytes = 0;
        for (LogSegment file : Segments.list(storage)) {
            bytes += storage.size(file.name());
        }
        return bytes;
    }

    /** Returns a position after all frames in the files. A frame never takes more positions than bytes. */
    public static long positionBehind(Storage storage) throws IOException {
        long position = 0;
        for (LogSegment file : Segments.list(storage)) {
            position = Math.max(position, file.firstPosition() + storage.size(file.name()));
        }
        return position + 7 & -8;
    }

    /** Deletes the files that begin before a position. */
    public static void deleteBefore(Storage storage, long position) throws IOException {
        for (LogSegment file : Segments.list(storage)) {
            if (file.firstPosition() < position) {
                storage.delete(file.name());
            }
        }
    }

    /** Deletes the files that begin at or after a position. */
    public static void deleteFrom(Storage storage, long position) throws IOException {
        List<LogSegment> files = Segments.list(storage);
        for (LogSegment file : files.reversed()) {
            if (file.firstPosition() >= position) {
                storage.delete(file.name());
            }
        }
    }

    /**
     * Cuts off all frames from a position on.
     *
     * @param position position of a frame, or the end
     * @throws JournalDamagedException if the files have no frame there, or lack an earlier one
     */
    public static void cut(Storage storage, long position) throws IOException {
        deleteFrom(storage, position);
        List<LogSegment> files = Segments.list(storage);
        if (files.isEmpty()) {
            return;
        }
        LogSegment last = files.getLast();
        long bytes;
        try (PageHeap pages = new PageHeap(PageHeap.RANGE);
                SegmentCursor cursor = new SegmentCursor(storage, last, pages, StorageFile::size)) {
            String wrong = cursor.problemOfHeader();
            if (!wrong.isEmpty()) {
                throw new JournalDamagedException(last.name(), 0, wrong);
            }
            long at = last.firstPosition();
            while (at < position && cursor.next(at) == SegmentCursor.Step.FRAME) {
                at += Frame.span(Memory.getLong(cursor.frame()));
            }
            if (at != position) {
                throw new JournalDamagedException(
                        last.name(), cursor.offset(), "no frame at position " + position + ", but at " + at);
            }
            bytes = cursor.nextOffset();
        }
        storage.truncate(last.name(), bytes);
        storage.syncDirectory();
    }

    /** Renames all files, so that no journal uses them. */
    public static void setAside(Storage storage) throws IOException {
        for (LogSegment file : Segments.list(storage)) {
            storage.rename(file.name(), file.name() + ASIDE);
        }
        storage.syncDirectory();
    }
}
