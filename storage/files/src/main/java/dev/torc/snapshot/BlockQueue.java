package dev.torc.snapshot;

import dev.torc.memory.PageHeap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A bounded queue of blocks between the threads that serialise and the thread that writes the file. Blocks are
 * allocated when they are first needed, reused, and freed at the end. The blocks that {@link Copies} use count towards
 * the same limit.
 */
final class BlockQueue implements AutoCloseable {
    private static final int PAGES = Block.BYTES / PageHeap.PAGE_SIZE;

    private final PageHeap pages;
    private final int limit;
    private final List<Block> all = new ArrayList<>();
    private final ArrayDeque<Block> unused = new ArrayDeque<>();
    private final ArrayDeque<Block> full = new ArrayDeque<>();
    private long bytesMax;

    /** @param limit maximum number of blocks */
    BlockQueue(PageHeap pages, int limit) {
        this.pages = pages;
        this.limit = limit;
    }

    /**
     * Returns an empty block, or null if all are in use. The file's writer frees them by {@link #release}.
     *
     * @throws dev.torc.memory.MemoryExhaustedException if there is no memory for another block
     */
    synchronized @Nullable Block take() {
        return unused.isEmpty() && all.size() >= limit ? null : takeRegardless();
    }

    /** Returns an empty block like {@link #take}, even beyond the limit. For notes, which have limits of their own. */
    synchronized Block takeRegardless() {
        Block block = unused.poll();
        if (block == null) {
            block = new Block(pages.allocate(PAGES));
            all.add(block);
            bytesMax += Block.BYTES;
        }
        return block;
    }

    /** Hands a full block to the thread that writes the file. */
    synchronized void seal(Block block) {
        full.add(block);
    }

    synchronized boolean hasFull() {
        return !full.isEmpty();
    }

    /** Returns the next block to write, or null if none is ready. The caller gives it back by {@link #release}. */
    synchronized @Nullable Block poll() {
        return full.poll();
    }

    synchronized void release(Block block) {
        block.used = 0;
        block.large = null;
        block.expanding = null;
        block.isFinished = false;
        unused.push(block);
    }

    /** Returns the memory of all blocks ever allocated, in bytes. */
    synchronized long bytesMax() {
        return bytesMax;
    }

    /** Frees all blocks. No thread may use one any more. */
    @Override
    public synchronized void close() {
        full.clear();
        unused.clear();
        all.forEach(block -> pages.free(block.address, PAGES));
        all.clear();
    }
}
