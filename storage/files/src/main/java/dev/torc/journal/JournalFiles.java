package dev.torc.journal;

import dev.torc.storage.Storage;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The files of a journal that is not open. */
public final class JournalFiles {
    /** Suffix of files that are kept although they can no longer be used. */
    public static final String ASIDE = ".damaged";

    private JournalFiles() {}

    /** Returns all files in order. */
    public static List<LogSegment> list(Storage storage) throws IOException {
        return storage.list().stream()
                .map(LogSegment::parse)
                .flatMap(Optional::stream)
                .sorted(LogSegment.ORDER)
                .toList();
    }

    /** Returns the name of the first file, if there is one. */
    public static Optional<String> first(Storage storage) throws IOException {
        return list(storage).stream().map(LogSegment::name).findFirst();
    }

    /** Returns the size of all files in bytes. */
    public static long bytes(Storage storage) throws IOException {
        long bytes = 0;
        for (LogSegment file : list(storage)) {
            bytes += storage.size(file.name());
        }
        return bytes;
    }

    /** Returns about how many bytes of the files lie behind a position. */
    public static long bytesFrom(Storage storage, long position) throws IOException {
        long bytes = 0;
        for (LogSegment file : list(storage).reversed()) {
            bytes += Math.max(0, storage.size(file.name()) - Math.max(0, position - file.firstPosition()));
            if (file.firstPosition() <= position) {
                break;
            }
        }
        return bytes;
    }

    /** Returns a position after all frames in the files. A frame never takes more positions than bytes. */
    public static long positionBehind(Storage storage) throws IOException {
        long position = 0;
        for (LogSegment file : list(storage)) {
            position = Math.max(position, file.firstPosition() + storage.size(file.name()));
        }
        return position + 7 & -8;
    }

    /** Deletes the files that begin before a position. */
    public static void deleteBefore(Storage storage, long position) throws IOException {
        for (LogSegment file : list(storage)) {
            if (file.firstPosition() < position) {
                storage.delete(file.name());
            }
        }
    }

    /** Deletes the files that begin at or after a position. */
    public static void deleteFrom(Storage storage, long position) throws IOException {
        for (LogSegment file : list(storage).reversed()) {
            if (file.firstPosition() >= position) {
                storage.delete(file.name());
            }
        }
    }

    /** Renames all files, so that no journal uses them. */
    public static void setAside(Storage storage) throws IOException {
        for (LogSegment file : list(storage)) {
            storage.rename(file.name(), file.name() + ASIDE);
        }
        storage.syncDirectory();
    }
}
