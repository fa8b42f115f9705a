package dev.torc.storage;

import dev.torc.memory.PageHeap;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/**
 * Files by name in one directory. Safe for use by several threads.
 *
 * <p>What survives a crash of the machine: a file's bytes after its {@link StorageFile#sync}; that a file exists under
 * its name, or no longer does, after {@link #syncDirectory}.
 */
public interface Storage extends Closeable {
    /** Size in bytes of the blocks that {@link #createDirect} writes. */
    int BLOCK = 4096;

    /** Returns the names of all files, sorted. */
    List<String> list() throws IOException;

    /** Creates an empty file, open for appending and reading; fails if the name is taken. */
    StorageFile create(String name) throws IOException;

    /**
     * Creates an empty file whose appends bypass the system's page cache where that is possible. Elsewhere it does what
     * {@link #create} does. Until the file is closed, up to {@value #BLOCK} - 1 zeros may follow the appended bytes.
     *
     * @param buffer the caller's memory, which the file uses until it is closed, aligned to {@value #BLOCK} bytes
     * @param bufferBytes size of the buffer, a multiple of {@value #BLOCK}
     */
    default StorageFile createDirect(String name, long buffer, int bufferBytes) throws IOException {
        return create(name);
    }

    /** Opens an existing file for reading. */
    StorageFile open(String name) throws IOException;

    /**
     * Opens an existing file that several threads will read once, from its beginning to its end, and that nobody
     * changes meanwhile.
     *
     * @param pages has the memory for reading ahead, until the file is closed
     */
    default StorageFile openToLoad(String name, PageHeap pages) throws IOException {
        return open(name);
    }

    /** Returns a file's size in bytes. */
    long size(String name) throws IOException;

    /** Returns when a file was last written, in Unix milliseconds; {@link Long#MAX_VALUE} if that is unknown. */
    default long modifiedMs(String name) throws IOException {
        return Long.MAX_VALUE;
    }

    /** Cuts a closed file to {@code size} bytes and syncs it. */
    void truncate(String name, long size) throws IOException;

    /** Renames a file atomically, and replaces a file that has the new name. */
    void rename(String from, String to) throws IOException;

    /**
     * Gives a complete file a second name, which keeps its content when the first is replaced or deleted. Copies the
     * file where a file system has no such names. Fails if the second name is taken.
     */
    void link(String name, String second) throws IOException;

    void delete(String name) throws IOException;

    /** Makes sure that created, renamed and deleted names survive a crash of the machine. */
    void syncDirectory() throws IOException;

    /** Returns the directory's path, for messages. */
    String location();

    /** Unlocks the directory. Open files stay open. */
    @Override
    void close() throws IOException;
}
