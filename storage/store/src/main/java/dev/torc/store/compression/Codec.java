package dev.torc.store.compression;

import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Converts values to and from their {@link StoredForm}, without allocating. One thread at a time uses a codec, but any
 * thread may call {@link #unbind}.
 */
@SuppressWarnings("ReferenceEquality") // dictionaries have identity
public final class Codec implements AutoCloseable {
    /** Memory for a value in both forms, with the stored one first. It grows with the longest value so far. */
    private static final class Buffer {
        private static final int FIRST_CAPACITY = 64 << 10;

        int plainOffset = StoredForm.maxStoredLength(FIRST_CAPACITY);
        NativeBuffer memory = NativeBuffer.shared(2L * plainOffset + Long.BYTES, Long.BYTES);
        ByteBuffer view = memory.asByteBuffer();
        long stored = memory.address();

        long plain() {
            return stored + plainOffset;
        }

        /** Makes room for so many bytes in each form. Growing discards the contents. */
        void ensure(int length) {
            if (length > plainOffset) {
                int offset = Math.max(length, 2 * plainOffset);
                NativeBuffer larger = NativeBuffer.shared(2L * offset + Long.BYTES, Long.BYTES);
                memory.close();
                memory = larger;
                plainOffset = offset;
                view = memory.asByteBuffer();
                stored = memory.address();
            }
        }
    }

    private final ZstdCompressCtx writer = new ZstdCompressCtx();
    private final ZstdDecompressCtx reader = new ZstdDecompressCtx();

    // Decompression disturbs neither the input nor the result of a compression.
    private final Buffer writing = new Buffer();
    private final Buffer reading = new Buffer();

    private @Nullable Dictionary writesWith;
    private @Nullable Dictionary readsWith;
    private int boundLevel;
    private int inputLength;

    /** The stored length of the value in {@link #reading}, or 0. */
    private int lastReadLength;

    /** Copies the value that {@link #compress} will work on. */
    public void setInput(long address, int length) {
        inputLength = Objects.checkIndex(length, StoredForm.MAX_LENGTH + 1);
        writing.ensure(StoredForm.maxStoredLength(length));
        Memory.copy(address, writing.plain(), length);
    }

    public boolean hasInput(long address, int length) {
        return length == inputLength && Memory.equal(address, writing.plain(), length);
    }

    /** Writes the input's stored form to {@link #compressed}, and returns its length. */
    public synchronized int compress(Dictionary dictionary, boolean isStrong) {
        int level = isStrong ? Dictionary.STRONG_LEVEL : Dictionary.FAST_LEVEL;
        if (dictionary != writesWith || level != boundLevel) {
            writer.reset();
            writer.setMagicless(true).setContentSize(false).setDictID(false).setLevel(level);
            if (!dictionary.isNone()) {
                writer.loadDict(dictionary.forWriting(level));
            }
            writesWith = dictionary;
            boundLevel = level;
        }
        int room = writing.plainOffset - StoredForm.TRAILER_BYTES;
        int length =
                writer.compressDirectByteBuffer(writing.view, 0, room, writing.view, writing.plainOffset, inputLength);
        Memory.putLong(writing.stored + length, StoredForm.trailer(inputLength, dictionary.id(), isStrong));
        return length + StoredForm.TRAILER_BYTES;
    }

    /** Applies {@link Overlay#expose} to the result of {@link #compress}. */
    public int expose(int storedLength, int offset) {
        return Overlay.expose(writing.stored, storedLength, writing.plain(), offset);
    }

    public long compressed() {
        return writing.stored;
    }

    /**
     * Returns the address of a value's plain bytes, which are valid until the next call and must not be modified.
     * Repeating the last value costs only a comparison, which helps a read that is followed by an update.
     *
     * @throws IllegalArgumentException if the stored form is damaged
     */
    public synchronized long decompress(Dictionary dictionary, long stored, int storedLength) {
        long trailer = StoredForm.trailerOf(stored, storedLength);
        int expected = StoredForm.plainLength(trailer);
        if (dictionary != readsWith) {
            reader.reset();
            reader.setMagicless(true);
            if (!dictionary.isNone()) {
                reader.loadDict(dictionary.forReading());
            }
            readsWith = dictionary;
        } else if (storedLength == lastReadLength && Memory.equal(stored, reading.stored, storedLength)) {
            return reading.plain();
        }
        lastReadLength = 0;
        reading.ensure(Math.max(storedLength, expected));
        int frameLength = StoredForm.frameLength(trailer, storedLength);
        Memory.copy(stored, reading.stored, storedLength);
        int length;
        try {
            length = reader.decompressDirectByteBuffer(
                    reading.view, reading.plainOffset, reading.plainOffset, reading.view, 0, frameLength);
        } catch (ZstdException e) {
            throw new IllegalArgumentException("damaged compressed value: " + e.getMessage(), e);
        }
        if (length != expected) {
            throw new IllegalArgumentException("compressed value of " + length + " bytes (expected: " + expected + ")");
        }
        Overlay.apply(stored + frameLength, StoredForm.overlayEntries(trailer), reading.plain(), length);
        lastReadLength = storedLength;
        return reading.plain();
    }

    /** Lets go of the dictionaries that were used last, so that they can be closed. */
    public synchronized void unbind() {
        writer.reset();
        reader.reset();
        writesWith = null;
        readsWith = null;
    }

    @Override
    public synchronized void close() {
        unbind();
        writer.close();
        reader.close();
        writing.memory.close();
        reading.memory.close();
    }
}
