package dev.torc.journal;

import dev.torc.storage.Storage;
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

    /** Renames all files, so that no journal uses them. */
    public static void setAside(Storage storage) throws IOException {
        for (LogSegment file : Segments.list(storage)) {
            storage.rename(file.name(), file.name() + ASIDE);
        }
        storage.syncDirectory();
    }
}
