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
 * Converts strings to and from their {@link StoredForm}, without allocating. One thread at a time uses a codec, but any
 * thread may call {@link #unbind}.
 */
@SuppressWarnings("ReferenceEquality") // dictionaries have identity
public final class Codec implements AutoCloseable {
    // The four regions of the buffer. Decompression disturbs neither the input nor the result of a compression.
    private static final int INPUT = 0;
    private static final int COMPRESSED = StoredForm.MAX_STORED_LENGTH;
    private static final int FRAME = 2 * StoredForm.MAX_STORED_LENGTH;
    private static final int PLAIN = 3 * StoredForm.MAX_STORED_LENGTH;

    private final ZstdCompressCtx writer = new ZstdCompressCtx();
    private final ZstdDecompressCtx reader = new ZstdDecompressCtx();
    private final NativeBuffer memory = NativeBuffer.shared(4L * StoredForm.MAX_STORED_LENGTH, Long.BYTES);
    private final ByteBuffer view = memory.asByteBuffer();
    private final long base = memory.address();
    private @Nullable Dictionary writesWith;
    private @Nullable Dictionary readsWith;
    private int boundLevel;
    private int inputLength;

    /** Copies the string that {@link #compress} will work on. */
    public void setInput(long address, int length) {
        inputLength = Objects.checkIndex(length, StoredForm.MAX_LENGTH + 1);
        Memory.copy(address, base + INPUT, length);
    }

    public boolean hasInput(long address, int length) {
        return length == inputLength && Memory.equal(address, base + INPUT, length);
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
        int room = StoredForm.MAX_STORED_LENGTH - StoredForm.TRAILER_BYTES;
        int length = writer.compressDirectByteBuffer(view, COMPRESSED, room, view, INPUT, inputLength);
        Memory.putLong(base + COMPRESSED + length, StoredForm.trailer(inputLength, dictionary.id(), isStrong));
        return length + StoredForm.TRAILER_BYTES;
    }

    public long compressed() {
        return base + COMPRESSED;
    }

    /**
     * Returns the address of a string's plain bytes, which are valid until the next call.
     *
     * @throws IllegalArgumentException if the stored form is damaged
     */
    public synchronized long decompress(Dictionary dictionary, long stored, int storedLength) {
        int expected = StoredForm.plainLength(StoredForm.trailerOf(stored, storedLength));
        if (dictionary != readsWith) {
            reader.reset();
            reader.setMagicless(true);
            if (!dictionary.isNone()) {
                reader.loadDict(dictionary.forReading());
            }
            readsWith = dictionary;
        }
        int frameLength = storedLength - StoredForm.TRAILER_BYTES;
        Memory.copy(stored, base + FRAME, frameLength);
        int length;
        try {
            length = reader.decompressDirectByteBuffer(
                    view, PLAIN, StoredForm.MAX_STORED_LENGTH, view, FRAME, frameLength);
        } catch (ZstdException e) {
            throw new IllegalArgumentException("damaged compressed string: " + e.getMessage(), e);
        }
        if (length != expected) {
            throw new IllegalArgumentException(
                    "compressed string of " + length + " bytes (expected: " + expected + ")");
        }
        return base + PLAIN;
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
        memory.close();
    }
}
