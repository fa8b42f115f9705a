package dev.torc.snapshot;

import dev.torc.journal.Checksum;
import dev.torc.memory.MemoryRange;
import dev.torc.memory.PageHeap;
import dev.torc.memory.Scratch;
import dev.torc.snapshot.rdb.AdaptiveLzf;
import dev.torc.snapshot.rdb.Crc64;
import org.jspecify.annotations.Nullable;

/**
 * Compresses and sums a full block, as far as its kind of file does that by blocks. The thread that has filled the
 * block does it, so the one thread that writes the file need not read the bytes.
 */
final class BlockFinisher implements AutoCloseable {
    private final Snapshot.Options options;
    private final @Nullable AdaptiveLzf lzf;
    private final Scratch compressed;
    private final Checksum checksum = new Checksum();

    BlockFinisher(PageHeap pages, Snapshot.Options options) {
        this.options = options;
        this.lzf = options.asEntries() && options.compress() ? new AdaptiveLzf() : null;
        this.compressed = new Scratch(pages);
    }

    /** Does nothing if the block is finished already. */
    void finish(Block block) {
        if (block.isFinished) {
            return;
        }
        block.plain = 0;
        if (lzf != null && block.used > 0) {
            compress(lzf, block);
        }
        if (options.asEntries()) {
            block.sum = checksum.of(block.address, block.used);
        } else {
            block.sum = options.checksum() ? Crc64.update(0, block.address, block.used) : 0;
        }
        block.isFinished = true;
    }

    private void compress(AdaptiveLzf by, Block block) {
        long to = compressed.room(Block.BYTES);
        int stored = EntryFileWriter.compress(by, block.address, block.used, to);
        if (stored > 0) {
            new MemoryRange().set(block.address, Block.BYTES).copy(to, block.address, stored);
            block.plain = block.used;
            block.used = stored;
        }
    }

    @Override
    public void close() {
        compressed.close();
    }
}
