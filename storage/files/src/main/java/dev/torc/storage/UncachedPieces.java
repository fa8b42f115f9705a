package dev.torc.storage;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Reads those pieces of a file directly from the disk that the page cache lacks. */
final class UncachedPieces implements ReadAheadFile.Disk {
    private final FileChannel direct;
    private final Arena arena = Arena.ofShared();

    /** Only tells what is cached. Reading a mapping would end the process at a disk's error. */
    private final MemorySegment mapping;

    /**
     * @param option the JDK's option for bypassing the page cache
     * @throws IOException also if the file system cannot do that
     */
    UncachedPieces(Path path, OpenOption option) throws IOException {
        direct = FileChannel.open(path, StandardOpenOption.READ, option);
        try {
            mapping = direct.map(FileChannel.MapMode.READ_ONLY, 0, direct.size(), arena);
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    @Override
    public int read(long offset, long address) throws IOException {
        long length = Math.min(ReadAheadFile.PIECE_BYTES, mapping.byteSize() - offset);
        if (length <= 0 || mapping.asSlice(offset, length).isLoaded()) {
            return 0;
        }
        return Math.max(0, direct.read(ChannelFile.view(address, ReadAheadFile.PIECE_BYTES), offset));
    }

    @Override
    public void close() throws IOException {
        arena.close();
        direct.close();
    }
}
