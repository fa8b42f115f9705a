package dev.torc.storage;

import dev.torc.memory.MemoryRange;
import dev.torc.memory.PageHeap;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * A file that several threads read once, roughly from its beginning to its end. Threads of its own read the pieces
 * ahead of the furthest reader into a ring, past the page cache. So the disk always has work, and the system need not
 * take memory for the file while a load needs all of it for the data.
 *
 * <p>The ring is only a short cut. Whatever it lacks is read from the plain file, which also reports a disk's errors.
 */
final class ReadAheadFile implements StorageFile {
    static final int PIECE_BYTES = 1 << 20;

    /** Number of pieces that are asked for ahead of the furthest reader. */
    static final int AHEAD = 24;

    /** Reads a piece past the page cache. Any thread may call it. */
    interface Disk extends AutoCloseable {
        /** Returns how many bytes it has read. It may leave any of them to the plain file. */
        int read(long offset, long address) throws IOException;

        @Override
        void close() throws IOException;
    }

    /** A place in the ring. The file's monitor guards its fields. */
    private static final class Piece {
        private long address;
        private long number = -1;
        private CompletableFuture<Integer> length = CompletableFuture.completedFuture(0);
        private int readers;
    }

    private final StorageFile plain;
    private final Disk disk;
    private final ExecutorService threads;
    private final PageHeap pages;
    private final long size;
    private final Piece[] ring;

    /** The first piece that was not asked for yet. */
    private long next;

    /**
     * Closing the result closes the plain file, the disk and the threads.
     *
     * @param behind number of pieces that stay for readers behind the furthest one
     */
    ReadAheadFile(StorageFile plain, long size, Disk disk, ExecutorService threads, PageHeap pages, int behind) {
        this.plain = plain;
        this.size = size;
        this.disk = disk;
        this.threads = threads;
        this.pages = pages;
        this.ring = new Piece[behind + 1 + AHEAD];
        Arrays.setAll(ring, _ -> new Piece());
    }

    @Override
    public long read(long offset, long address, long length) throws IOException {
        for (long done = 0; done < length; ) {
            long at = offset + done;
            int wanted = (int) Math.min(length - done, PIECE_BYTES - at % PIECE_BYTES);
            long read = copy(at, address + done, wanted) ? wanted : plain.read(at, address + done, wanted);
            done += read;
            if (read < wanted) {
                return done;
            }
        }
        return length;
    }

    /** Copies bytes of one piece from the ring. Returns false if the ring lacks any of them. */
    private boolean copy(long offset, long to, int bytes) {
        Piece piece = hold(offset / PIECE_BYTES);
        if (piece == null) {
            return false;
        }
        try {
            long within = offset % PIECE_BYTES;
            if (within + bytes > piece.length.join()) {
                return false;
            }
            new MemoryRange().set(to, bytes).copy(piece.address + within, to, bytes);
            return true;
        } finally {
            release(piece);
        }
    }

    /** Asks for the pieces ahead of one, and keeps that one in the ring. Returns null if it is not there. */
    private synchronized @Nullable Piece hold(long number) {
        next = Math.max(next, number);
        while (next <= number + AHEAD && next * PIECE_BYTES < size && isFree(placeOf(next))) {
            begin(placeOf(next), next);
            next++;
        }
        Piece piece = placeOf(number);
        if (piece.number != number) {
            return null;
        }
        piece.readers++;
        return piece;
    }

    private synchronized void release(Piece piece) {
        piece.readers--;
    }

    private Piece placeOf(long number) {
        return ring[(int) (number % ring.length)];
    }

    private static boolean isFree(Piece piece) {
        return piece.readers == 0 && piece.length.isDone();
    }

    private void begin(Piece piece, long number) {
        if (piece.address == 0) {
            piece.address = pages.allocateBytes(PIECE_BYTES);
        }
        long address = piece.address;
        piece.number = number;
        piece.length = CompletableFuture.supplyAsync(() -> readFromDisk(number, address), threads);
    }

    private int readFromDisk(long number, long address) {
        try {
            return disk.read(number * PIECE_BYTES, address);
        } catch (IOException e) {
            return 0;
        }
    }

    @Override
    public long size() throws IOException {
        return plain.size();
    }

    @Override
    public long append(long address, long length) throws IOException {
        return plain.append(address, length);
    }

    @Override
    public void truncate(long to) throws IOException {
        plain.truncate(to);
    }

    @Override
    public void sync() throws IOException {
        plain.sync();
    }

    /** The caller has waited for all readers. */
    @Override
    public void close() throws IOException {
        try (plain;
                disk) {
            threads.close();
            for (Piece piece : ring) {
                if (piece.address != 0) {
                    pages.free(piece.address, PageHeap.pages(PIECE_BYTES));
                    piece.address = 0;
                }
            }
        }
    }
}
