package dev.torc.snapshot;

import dev.torc.journal.Checksum;
import dev.torc.journal.Effects;
import dev.torc.memory.MemoryRange;
import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.memory.Scratch;
import dev.torc.snapshot.rdb.AdaptiveLzf;
import dev.torc.store.Change;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes an {@link EntryFile} from its beginning to its end. One thread at a time uses it. */
public final class EntryFileWriter implements AutoCloseable {
    /** Compression must save a block's length divided by this. */
    private static final int SAVED_SHARE_MIN = 8;

    private final SnapshotSink sink;
    private final NativeBuffer head = NativeBuffer.automatic(EntryFile.HEAD_BYTES);
    private final Checksum checksum = new Checksum();
    private final @Nullable AdaptiveLzf lzf;
    private final Scratch effects;
    private final Scratch other;
    private long filled;
    private long offset;

    /**
     * Writes the signature and the facts.
     *
     * @param facts facts about the file, in Latin-1 and without line ends; a name has no {@code =}
     * @param compress whether blocks are compressed
     */
    public EntryFileWriter(PageHeap pages, SnapshotSink sink, Map<String, String> facts, boolean compress)
            throws IOException {
        this.sink = sink;
        this.effects = new Scratch(pages);
        this.other = new Scratch(pages);
        this.lzf = compress ? new AdaptiveLzf() : null;
        StringBuilder lines = new StringBuilder();
        facts.forEach(
                (name, value) -> lines.append(name).append('=').append(value).append('\n'));
        try (NativeBuffer signature = NativeBuffer.copyOf(
                        facts.containsKey(EntryFile.DICTIONARIES) ? EntryFile.SIGNATURE_3 : EntryFile.SIGNATURE);
                NativeBuffer text = NativeBuffer.copyOf(lines.toString())) {
            put(signature.address(), signature.size());
            block(EntryFile.FACTS, text.address(), text.size(), 0);
        }
    }

    void addDictionary(byte[] bytes) throws IOException {
        block(EntryFile.DICTIONARY, other.copyOf(bytes), bytes.length, 0);
    }

    /** Adds an effect of any kind. */
    public void add(Change effect) throws IOException {
        long size = Effects.size(effect);
        if (filled + size > EntryFile.BLOCK_BYTES) {
            flush();
        }
        if (size > EntryFile.BLOCK_BYTES) {
            long address = other.room(size);
            Effects.write(effect, address);
            block(EntryFile.EFFECTS, address, size, 0);
            other.close();
        } else {
            Effects.write(effect, effects.room(EntryFile.BLOCK_BYTES) + filled);
            filled += size;
        }
    }

    void flush() throws IOException {
        if (filled == 0) {
            return;
        }
        long address = effects.room(filled);
        int stored = lzf == null ? 0 : compress(lzf, address, (int) filled, other.room(EntryFile.BLOCK_BYTES));
        if (stored > 0) {
            block(EntryFile.EFFECTS, other.room(stored), stored, filled);
        } else {
            block(EntryFile.EFFECTS, address, filled, 0);
        }
        filled = 0;
    }

    /** Returns the length of a block's compressed form, or 0 if that saves too little to be worth a reader's time. */
    static int compress(AdaptiveLzf lzf, long from, int length, long to) {
        return lzf.compress(from, length, to, length - 1 - length / SAVED_SHARE_MIN);
    }

    /** Writes a finished block of effects, before those that wait for {@link #flush}. */
    void addBlock(Block block) throws IOException {
        if (block.used > 0) {
            block(EntryFile.EFFECTS, block.address, block.used, block.plain, (int) block.sum);
        }
    }

    private void block(int kind, long content, long stored, long plain) throws IOException {
        block(kind, content, stored, plain, checksum.of(content, stored));
    }

    private void block(int kind, long content, long stored, long plain, int sum) throws IOException {
        head.putInt(EntryFile.STORED, (int) stored);
        head.putInt(EntryFile.PLAIN, (int) plain);
        head.putInt(EntryFile.KIND, kind);
        head.putInt(EntryFile.CONTENT_SUM, sum);
        new MemoryRange().set(head).putLong(head.address() + EntryFile.OFFSET, offset);
        head.putInt(EntryFile.HEAD_SUM, checksum.of(head.address(), EntryFile.HEAD_SUM));
        put(head.address(), EntryFile.HEAD_BYTES);
        put(content, stored);
    }

    private void put(long address, long length) throws IOException {
        sink.write(address, length);
        offset += length;
    }

    /** Writes what is left, and the end mark. A file without it is refused. */
    public void end() throws IOException {
        flush();
        block(EntryFile.END, head.address(), 0, 0);
    }

    /** Frees the memory, and writes nothing. */
    @Override
    public void close() {
        effects.close();
        other.close();
    }
}
