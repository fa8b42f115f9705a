package dev.torc.journal;

import dev.torc.memory.PageHeap;
import dev.torc.storage.Storage;
import dev.torc.storage.StorageFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The files of the log in order. The journal's thread changes the list, and readers use it. */
final class Segments {
    /** The files of a log that is only in memory. */
    static final Segments NONE = new Segments();

    private final @Nullable Storage storage;
    private final List<LogSegment> files;
    private final Map<LogSegment, Long> sizes = new HashMap<>();

    Segments(Storage storage, List<LogSegment> files) throws IOException {
        this.storage = storage;
        this.files = new ArrayList<>(files);
        for (LogSegment file : files) {
            sizes.put(file, storage.size(file.name()));
        }
    }

    private Segments() {
        storage = null;
        files = List.of();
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
        int attempt = 0;
        for (LogSegment file : files) {
            if (file.firstPosition() == firstPosition) {
                attempt = file.attempt() + 1;
            }
        }
        return new LogSegment(firstPosition, attempt);
    }

    synchronized void add(LogSegment file) {
        files.add(file);
        sizes.put(file, 0L);
    }

    synchronized void remove(LogSegment file) {
        files.remove(file);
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
        return files.isEmpty() ? Long.MAX_VALUE : files.getFirst().firstPosition();
    }

    /** Returns the file that contains a position, if there still is one. */
    synchronized Optional<LogSegment> holding(long position) {
        LogSegment found = null;
        for (LogSegment file : files) {
            if (file.firstPosition() <= position) {
                found = file;
            }
        }
        return Optional.ofNullable(found);
    }

    /** Deletes files that only have frames before a position, as long as more than {@code retainedBytes} remain. */
    void release(long before, long retainedBytes) throws IOException {
        while (true) {
            LogSegment first;
            synchronized (this) {
                if (files.size() < 2
                        || files.get(1).firstPosition() > before
                        || bytes() - sizes.getOrDefault(files.getFirst(), 0L) < retainedBytes) {
                    return;
                }
                first = files.removeFirst();
                sizes.remove(first);
            }
            storage().delete(first.name());
        }
    }
}
