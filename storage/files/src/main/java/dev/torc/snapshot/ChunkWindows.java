package dev.torc.snapshot;

import dev.torc.journal.EffectChunk;
import dev.torc.journal.Replay;
import dev.torc.memory.MemoryRange;
import dev.torc.snapshot.rdb.RdbFormatException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Moves a window over a file whose items have no marks, so that one thread must find their ends. Workers read the file
 * ahead, into the upper halves of a {@link Replay}'s chunks. The lower half takes what the window before has left over.
 * So the calling thread copies only the beginnings of items, and items that are longer than a half.
 */
final class ChunkWindows implements AutoCloseable {
    private static final int HALF = Replay.CHUNK_BYTES;

    /** The longest item, a key and a value of maximum length, fits into so many bytes. */
    private static final long ITEM_BYTES_MAX = 4L << 30;

    /** A piece of the file that is being read to an address in a chunk. */
    private record Piece(EffectChunk chunk, long address, CompletableFuture<Long> length) {}

    /**
     * Bytes of the file in a chunk.
     *
     * @param isLast whether the file ends with them
     */
    record View(EffectChunk chunk, long address, long length, boolean isLast) {}

    private final SnapshotSource source;
    private final Replay replay;
    private final int piecesAhead;
    private final ArrayDeque<Piece> ahead = new ArrayDeque<>();

    ChunkWindows(SnapshotSource source, Replay replay) {
        this.source = source;
        this.replay = replay;
        this.piecesAhead = replay.workers() + 1;
    }

    /** Returns the first window. The caller submits each window's chunk to the replay. */
    View first() throws IOException {
        return nextPiece();
    }

    /**
     * Returns the window that begins {@code used} bytes after the start of another, and reaches further.
     *
     * @param offset offset of the new window in the file
     * @throws RdbFormatException if what is left of the old window is longer than any valid item
     */
    View next(View before, long used, long offset) throws IOException {
        long left = before.length - used;
        requireItemFits(left, offset);
        if (left > HALF) {
            return doubled(before.address + used, left);
        }
        View piece = nextPiece();
        new MemoryRange().set(piece.address - HALF, HALF).copy(before.address + used, piece.address - left, left);
        return new View(piece.chunk, piece.address - left, left + piece.length, piece.isLast);
    }

    /** Throws if the beginning of an item is already longer than any valid item. */
    static void requireItemFits(long bytes, long offset) {
        if (bytes >= ITEM_BYTES_MAX) {
            throw new RdbFormatException("an item longer than " + ITEM_BYTES_MAX + " bytes", offset);
        }
    }

    /** Returns a window with the beginning of a long item and about as many bytes again. */
    private View doubled(long beginning, long length) throws IOException {
        long size = Math.min(2 * length, ITEM_BYTES_MAX) + HALF;
        EffectChunk chunk = replay.take(size);
        long address = chunk.memory().room(size);
        MemoryRange window = new MemoryRange().set(address, size);
        window.copy(beginning, address, length);
        long filled = length;
        boolean isLast = false;
        while (!isLast && filled + HALF <= size) {
            View piece = nextPiece();
            window.copy(piece.address, address + filled, piece.length);
            filled += piece.length;
            isLast = piece.isLast;
            replay.giveBack(piece.chunk);
        }
        return new View(chunk, address, filled, isLast);
    }

    /** Returns whether the file has bytes behind a window. */
    boolean hasMoreThan(View window) throws IOException {
        return !window.isLast && nextPiece().length > 0;
    }

    private View nextPiece() throws IOException {
        while (ahead.size() < piecesAhead) {
            EffectChunk chunk = replay.take(HALF);
            long address = chunk.memory().room(2 * HALF) + HALF;
            SnapshotSource.Read read = source.beginRead(address, HALF);
            ahead.add(new Piece(chunk, address, replay.inWorker(read::complete)));
        }
        Piece piece = ahead.remove();
        try {
            long length = piece.length.join();
            return new View(piece.chunk, piece.address, length, length < HALF);
        } catch (CompletionException e) {
            if (e.getCause() instanceof IOException failed) {
                throw failed;
            }
            throw e;
        }
    }

    /** Waits until no worker reads any more. */
    @Override
    public void close() {
        ahead.forEach(piece -> piece.length.handle((_, _) -> true).join());
    }
}
