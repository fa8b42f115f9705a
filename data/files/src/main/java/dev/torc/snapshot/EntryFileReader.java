package dev.torc.snapshot;

import dev.torc.journal.Checksum;
import dev.torc.journal.Effects;
import dev.torc.journal.EntryCheck;
import dev.torc.journal.EntryPieces;
import dev.torc.memory.MemoryRange;
import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.memory.Scratch;
import dev.torc.snapshot.rdb.Lzf;
import dev.torc.snapshot.rdb.RdbFormatException;
import dev.torc.store.Change;
import dev.torc.store.CollectionBuffer;
import dev.torc.store.Record;
import dev.torc.values.EncodingLimits;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Reads an {@link EntryFile} from its beginning to its end. It needs memory for one block. Methods throw an
 * {@link RdbFormatException} if the file is damaged, incomplete or of another version.
 */
public final class EntryFileReader implements AutoCloseable {
    /** The longest block has one effect with the longest key, value and extension. */
    private static final long STORED_MAX = (long) Record.KEY_MAX + Record.VALUE_MAX + 512;

    private static final int READ_MAX = 1 << 30;

    private final PageHeap pages;
    private final SnapshotSource source;
    private final NativeBuffer head = NativeBuffer.automatic(EntryFile.HEAD_BYTES);
    private final Checksum checksum = new Checksum();
    private final Map<String, String> facts = new LinkedHashMap<>();
    private final Scratch stored;
    private final Scratch plain;
    private long offset;
    private long blockOffset;
    private long address;
    private long length;

    private EntryFileReader(PageHeap pages, SnapshotSource source) {
        this.pages = pages;
        this.source = source;
        this.stored = new Scratch(pages);
        this.plain = new Scratch(pages);
    }

    /** Reads the signature and the facts. */
    public static EntryFileReader open(PageHeap pages, SnapshotSource source) throws IOException {
        EntryFileReader reader = new EntryFileReader(pages, source);
        try {
            reader.begin();
            return reader;
        } catch (IOException | RuntimeException e) {
            reader.close();
            throw e;
        }
    }

    private void begin() throws IOException {
        read(head.address(), EntryFile.HEADER_BYTES);
        String signature =
                new MemoryRange().set(head.address(), EntryFile.HEADER_BYTES).toLatin1();
        if (!signature.equals(EntryFile.SIGNATURE)) {
            throw bad("signature " + signature.replaceAll("\\W", "?"), EntryFile.SIGNATURE);
        }
        if (block() != EntryFile.FACTS || length > EntryFile.BLOCK_BYTES) {
            throw bad("first block", "the file's facts");
        }
        for (String line :
                new MemoryRange().set(address, length).toLatin1().lines().toList()) {
            String[] parts = line.split("=", 2);
            facts.put(parts[0], parts.length == 2 ? parts[1] : "");
        }
    }

    /** Returns the facts about the file, in their order. */
    public Map<String, String> facts() {
        return facts;
    }

    /** Hands out all effects in order, each after an {@link EntryCheck}. So ENTRY APPLY takes those of a key. */
    public <E extends Exception> void forEach(EntryPieces.Taker<E> to) throws IOException, E {
        Effects effects = new Effects();
        try (CollectionBuffer buffer = new CollectionBuffer(pages, 0, new EncodingLimits());
                EntryCheck check = new EntryCheck(pages, buffer)) {
            while (next()) {
                for (effects.of(address, length); effects.hasNext(); ) {
                    to.take(checked(effects, check));
                }
            }
        }
    }

    private Change checked(Effects effects, EntryCheck check) {
        try {
            Change effect = effects.next();
            check.check(effect);
            return effect;
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw inBlock(String.valueOf(e.getMessage()));
        }
    }

    /** Reads the next block of effects, whose checksum is right. Returns false at the end of the file. */
    boolean next() throws IOException {
        int kind = block();
        if (kind == EntryFile.END) {
            SnapshotLoader.requireEnd(source, false, length, offset);
        } else if (kind != EntryFile.EFFECTS) {
            throw bad("kind of block " + kind, "effects, or the end");
        }
        return kind == EntryFile.EFFECTS;
    }

    /** Returns the address of the current block's content. */
    long address() {
        return address;
    }

    long length() {
        return length;
    }

    /** Returns the number of bytes read so far. */
    public long bytesRead() {
        return offset;
    }

    /** Reads a block, and returns its kind. */
    private int block() throws IOException {
        blockOffset = offset;
        read(head.address(), EntryFile.HEAD_BYTES);
        if (head.getInt(EntryFile.HEAD_SUM) != checksum.of(head.address(), EntryFile.HEAD_SUM)
                || new MemoryRange().set(head).getLong(head.address() + EntryFile.OFFSET) != blockOffset) {
            throw bad("head of a block", "one with its checksum and offset");
        }
        length = Integer.toUnsignedLong(head.getInt(EntryFile.STORED));
        int plainLength = head.getInt(EntryFile.PLAIN);
        if (length > STORED_MAX || plainLength < 0 || plainLength > EntryFile.BLOCK_BYTES) {
            throw bad("block of " + length + " and " + plainLength + " bytes", "a shorter one");
        }
        if (source.length() > 0 && length > source.length() - offset) {
            throw endsEarly();
        }
        address = stored.room(Math.max(length, EntryFile.BLOCK_BYTES));
        read(address, length);
        if (head.getInt(EntryFile.CONTENT_SUM) != checksum.of(address, length)) {
            throw bad("checksum of a block", "the one that its head has");
        }
        if (plainLength > 0) {
            long to = plain.room(EntryFile.BLOCK_BYTES);
            if (length > plainLength || !Lzf.decompress(address, (int) length, to, plainLength)) {
                throw bad("compressed block", plainLength + " bytes");
            }
            address = to;
            length = plainLength;
        }
        return head.getInt(EntryFile.KIND);
    }

    private void read(long to, long bytes) throws IOException {
        for (long done = 0; done < bytes; ) {
            int read = source.read(to + done, (int) Math.min(bytes - done, READ_MAX));
            if (read < 0) {
                throw endsEarly();
            }
            done += read;
        }
        offset += bytes;
    }

    private RdbFormatException endsEarly() {
        return inBlock("the file ends before its end mark");
    }

    private RdbFormatException bad(String what, String expected) {
        return new RdbFormatException(what + " (expected: " + expected + ")", blockOffset);
    }

    /** Returns the exception for a problem in the current block. */
    RdbFormatException inBlock(String problem) {
        return new RdbFormatException(problem + ", in the block", blockOffset);
    }

    @Override
    public void close() {
        stored.close();
        plain.close();
    }
}
