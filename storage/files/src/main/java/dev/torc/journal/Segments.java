package dev.torc.journal;

import dev.torc.memory.PageHeap;
import dev.torc.storage.Storage;
import dev.torc.storage.StorageFile;
import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The files of the log in order. The journal's thread changes the list, and readers use it. */
final class Segments {
    /** The files of a log that is only in memory. */
    static final Segments NONE = new Segments();

    private final @Nullable Storage storage;

    /** The bytes that were written to each file. */
    private final NavigableMap<LogSegment, Long> sizes = new TreeMap<>(LogSegment.ORDER);

    Segments(Storage storage, List<LogSegment> files) throws IOException {
        this.storage = storage;
        for (LogSegment file : files) {
            sizes.put(file, storage.size(file.name()));
        }
    }

    private Segments() {
        storage = null;
    }

    private Storage storage() {
        return Objects.requireNonNull(storage, "a log without files");
    }

    /** Opens a file for reading. */
    SegmentCursor open(LogSegment file, PageHeap pages) throws IOException {
        return new SegmentCursor(storage(), file, pages, opened -> size(file, opened));
    }

    /**
     * Prepares a storage for new frames after a scan: cuts a torn tail, syncs the last file, and deletes all files if
     * the snapshot is newer than them.
     *
     * @return the files that remain; none if the scan has read none
     */
    static List<LogSegment> repair(Storage storage, JournalCheck check) throws IOException {
        if (check.isTorn()) {
            if (check.tornOffset() == 0) {
                storage.delete(check.tornFile());
            } else {
                storage.truncate(check.tornFile(), check.tornOffset());
            }
        }
        List<LogSegment> files = check.segments() == 0 ? List.of() : JournalFiles.list(storage);
        if (check.endPosition() < check.startPosition()) {
            for (LogSegment file : files) {
                storage.delete(file.name());
            }
            files = List.of();
        }
        if (!files.isEmpty()) {
            // The process that wrote this file may have been killed before it synced. New frames go to another file.
            try (StorageFile last = storage.open(files.getLast().name())) {
                last.sync();
            }
        }
        storage.syncDirectory();
        return files;
    }

    /** Returns the name of the next file that starts at a position. */
    synchronized LogSegment next(long firstPosition) {
        LogSegment last = holding(firstPosition);
        int attempt = last != null && last.firstPosition() == firstPosition ? last.attempt() + 1 : 0;
        return new LogSegment(firstPosition, attempt);
    }

    synchronized void remove(LogSegment file) {
        sizes.remove(file);
    }

    /** Deletes the files that a new one replaces because it starts at the same position. */
    void deleteReplaced(LogSegment by) throws IOException {
        for (LogSegment file : JournalFiles.list(storage())) {
            if (file.firstPosition() == by.firstPosition() && file.attempt() < by.attempt()) {
                remove(file);
                storage().delete(file.name());
            }
        }
    }

    /** Notes a file's size, and adds the file if it is new. */
    synchronized void size(LogSegment file, long bytes) {
        sizes.put(file, bytes);
    }

    /**
     * Returns the number of bytes that were written to a file. The file may be longer, because it is extended by zeros
     * in advance (see {@link Storage#createDirect}).
     *
     * @param open the same file, which may have been deleted
     */
    synchronized long size(LogSegment file, StorageFile open) throws IOException {
        Long written = sizes.get(file);
        return written == null ? open.size() : written;
    }

    synchronized long bytes() {
        return sizes.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the first position in the files, or {@link Long#MAX_VALUE} if there are none. */
    synchronized long oldest() {
        return sizes.isEmpty() ? Long.MAX_VALUE : sizes.firstKey().firstPosition();
    }

    /** Returns the file that contains a position, or null if there is none any more. */
    synchronized @Nullable LogSegment holding(long position) {
        return sizes.floorKey(new LogSegment(position, Integer.MAX_VALUE));
    }

    /** Deletes files that only have frames before a position, as long as more than {@code retainedBytes} remain. */
    void release(long before, long retainedBytes) throws IOException {
        while (true) {
            LogSegment first;
            synchronized (this) {
                LogSegment second = sizes.isEmpty() ? null : sizes.higherKey(sizes.firstKey());
                if (second == null
                        || second.firstPosition() > before
                        || bytes() - sizes.firstEntry().getValue() < retainedBytes) {
                    return;
                }
                first = sizes.pollFirstEntry().getKey();
            }
            storage().delete(first.name());
        }
    }
}
