package dev.torc.snapshot;

import dev.torc.journal.Checksum;
import dev.torc.journal.EffectChunk;
import dev.torc.journal.Effects;
import dev.torc.journal.EntryCheck;
import dev.torc.journal.EntryPieces;
import dev.torc.journal.Replay;
import dev.torc.memory.MemoryRange;
import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.memory.Scratch;
import dev.torc.snapshot.rdb.RdbFormatException;
import dev.torc.store.Change;
import dev.torc.store.CollectionBuffer;
import dev.torc.store.Record;
import dev.torc.store.compression.Codec;
import dev.torc.store.compression.Dictionaries;
import dev.torc.store.compression.Dictionary;
import dev.torc.values.EncodingLimits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads an {@link EntryFile} from its beginning to its end. It needs memory for one block. Methods throw an
 * {@link RdbFormatException} if the file is damaged, incomplete or of another version.
 */
public final class EntryFileReader implements AutoCloseable {
    /** The longest block has one effect with the longest key, value and extension. */
    private static final long STORED_MAX = (long) Record.KEY_MAX + Record.VALUE_MAX + 512;

    private final PageHeap pages;
    private final SnapshotSource source;
    private final NativeBuffer head = NativeBuffer.automatic(EntryFile.HEAD_BYTES);
    private final Checksum checksum = new Checksum();
    private final Map<String, String> facts = new LinkedHashMap<>();
    private final Scratch stored;
    private final Scratch plain;
    private boolean hasCompressedValues;
    private long offset;
    private long blockOffset;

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
        hasCompressedValues = signature.equals(EntryFile.SIGNATURE_2) || signature.equals(EntryFile.SIGNATURE_3);
        if (!signature.equals(EntryFile.SIGNATURE) && !hasCompressedValues) {
            throw bad(
                    "signature " + signature.replaceAll("\\W", "?"),
                    EntryFile.SIGNATURE + " to " + EntryFile.SIGNATURE_3);
        }
        EntryBlock first = block();
        long address = content(first);
        if (first.kind() != EntryFile.FACTS || first.length() > EntryFile.BLOCK_BYTES) {
            throw bad("first block", "the file's facts");
        }
        for (String line : new MemoryRange()
                .set(address, first.length())
                .toLatin1()
                .lines()
                .toList()) {
            String[] parts = line.split("=", 2);
            facts.put(parts[0], parts.length == 2 ? parts[1] : "");
        }
        if (hasCompressedValues != facts.containsKey(EntryFile.DICTIONARIES)) {
            throw bad("signature " + signature, "version 2 or 3 exactly if the file lists dictionaries");
        }
    }

    boolean hasCompressedValues() {
        return hasCompressedValues;
    }

    /** Reads the dictionaries, which precede all effects. */
    void readDictionaries(FileDictionaries into) throws IOException {
        String ids = facts.getOrDefault(EntryFile.DICTIONARIES, "");
        for (String id : ids.isEmpty() ? new String[0] : ids.split(",", -1)) {
            EntryBlock block = block();
            if (block.kind() != EntryFile.DICTIONARY || block.length() == 0 || block.length() > Dictionary.MAX_BYTES) {
                throw bad("kind of block " + block.kind(), "a dictionary");
            }
            try {
                into.add(
                        Integer.parseInt(id),
                        new MemoryRange()
                                .set(content(block), block.length())
                                .toLatin1()
                                .getBytes(StandardCharsets.ISO_8859_1));
            } catch (IllegalStateException | NumberFormatException e) {
                throw EntryBlock.inBlock("invalid dictionary: " + e.getMessage(), blockOffset);
            }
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
                EntryCheck check = new EntryCheck(pages, buffer);
                Dictionaries own = new Dictionaries(_ -> {});
                FileDictionaries dictionaries = new FileDictionaries(own)) {
            readDictionaries(dictionaries);
            Codec codec = hasCompressedValues ? own.take() : null;
            for (EntryBlock block = next(); block != null; block = next()) {
                for (effects.of(content(block), block.length()); effects.hasNext(); ) {
                    to.take(checked(effects, check, dictionaries, codec));
                }
            }
        }
    }

    private Change checked(Effects effects, EntryCheck check, FileDictionaries dictionaries, @Nullable Codec codec) {
        try {
            Change effect = effects.next();
            if (codec != null && FileDictionaries.isCompressed(effect)) {
                dictionaries.decompress(effect, codec);
            }
            if (Record.isOpaqueType(effect.type())) {
                check.checkPiece(effect); // a client's patch can damage a value, which must not spoil the whole file
            } else {
                check.check(effect);
            }
            return effect;
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw EntryBlock.inBlock(String.valueOf(e.getMessage()), blockOffset);
        }
    }

    /** Reads only the heads of the blocks, and leaves their content to the workers of a replay. Then finishes it. */
    void replay(Replay to) throws IOException {
        try {
            for (EntryBlock block = next(); block != null; block = next()) {
                EffectChunk chunk = to.take(block.length());
                long address = block.room(chunk.memory());
                to.submit(chunk, block.length(), block.asPart(beginRead(address, block.stored()), address));
            }
        } finally {
            to.finish(); // damage in an earlier block is the one to report
        }
    }

    /** Reads the head of the next block of effects. Returns null at the end of the file. */
    private @Nullable EntryBlock next() throws IOException {
        EntryBlock block = block();
        if (block.kind() == EntryFile.EFFECTS) {
            return block;
        }
        content(block);
        if (block.kind() != EntryFile.END) {
            throw bad("kind of block " + block.kind(), "effects, or the end");
        }
        SnapshotLoader.requireEnd(source, false, block.length(), offset);
        return null;
    }

    /** Returns the number of bytes read so far. */
    public long bytesRead() {
        return offset;
    }

    /** Reads the head of a block. */
    private EntryBlock block() throws IOException {
        blockOffset = offset;
        read(head.address(), EntryFile.HEAD_BYTES);
        if (head.getInt(EntryFile.HEAD_SUM) != checksum.of(head.address(), EntryFile.HEAD_SUM)
                || new MemoryRange().set(head).getLong(head.address() + EntryFile.OFFSET) != blockOffset) {
            throw bad("head of a block", "one with its checksum and offset");
        }
        long length = Integer.toUnsignedLong(head.getInt(EntryFile.STORED));
        int plainLength = head.getInt(EntryFile.PLAIN);
        if (length > STORED_MAX || plainLength < 0 || plainLength > EntryFile.BLOCK_BYTES) {
            throw bad("block of " + length + " and " + plainLength + " bytes", "a shorter one");
        }
        if (source.length() > 0 && length > source.length() - offset) {
            throw EntryBlock.endsEarly(blockOffset);
        }
        return new EntryBlock(
                blockOffset, head.getInt(EntryFile.KIND), length, plainLength, head.getInt(EntryFile.CONTENT_SUM));
    }

    /** Reads the content that follows a block's head, and returns its address. */
    private long content(EntryBlock block) throws IOException {
        long address = block.room(stored);
        return block.content(beginRead(address, block.stored()), address, plain);
    }

    private void read(long to, long bytes) throws IOException {
        if (beginRead(to, bytes).complete() < bytes) {
            throw EntryBlock.endsEarly(blockOffset);
        }
    }

    private SnapshotSource.Read beginRead(long to, long bytes) throws IOException {
        offset += bytes;
        return source.beginRead(to, bytes);
    }

    private RdbFormatException bad(String what, String expected) {
        return EntryBlock.bad(what, expected, blockOffset);
    }

    @Override
    public void close() {
        stored.close();
        plain.close();
    }
}
