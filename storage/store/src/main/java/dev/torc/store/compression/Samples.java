package dev.torc.store.compression;

import com.github.luben.zstd.Zstd;
import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import java.util.Optional;
import java.util.stream.IntStream;

/** Copies of values outside the Java heap, from which a dictionary is trained or by which it is judged. */
public final class Samples implements AutoCloseable {
    /** Only this much of a longer value is kept. A dictionary matters little for the rest. */
    public static final int MAX_LENGTH = 16 << 10;

    /** A dictionary needs this many times its size in samples. */
    public static final int BYTES_PER_DICTIONARY_BYTE = 16;

    private static final int MIN_COUNT = 32;
    private static final int MIN_DICTIONARY_BYTES = 1 << 10;

    private final NativeBuffer memory;
    private final int[] ends;
    private int count;

    public Samples(int capacity) {
        memory = NativeBuffer.confined(capacity + (long) MAX_LENGTH);
        ends = new int[capacity / StoredForm.MIN_LENGTH + 1];
    }

    public boolean isFull() {
        return count + 1 == ends.length || bytes() + (long) MAX_LENGTH > memory.size();
    }

    /** Returns false if there is no room. */
    public boolean add(long address, int length) {
        if (isFull()) {
            return false;
        }
        int kept = Math.min(length, MAX_LENGTH);
        Memory.copy(address, memory.address() + bytes(), kept);
        ends[count + 1] = bytes() + kept;
        count++;
        return true;
    }

    public int count() {
        return count;
    }

    public int bytes() {
        return ends[count];
    }

    public int length(int sample) {
        return ends[sample + 1] - ends[sample];
    }

    /** Returns how many bytes a sample would take in a server, which keeps it plain if it hardly shrinks. */
    public int storedLength(int sample, Codec codec, Dictionary dictionary) {
        codec.setInput(memory.address() + ends[sample], length(sample));
        int stored = codec.compress(dictionary, false);
        return StoredForm.isWorthwhile(length(sample), stored) ? stored : length(sample);
    }

    /**
     * Returns a dictionary's bytes, or nothing if the samples are too few or incompressible. Takes up to two seconds.
     */
    public Optional<byte[]> train(int maxBytes) {
        int size = Math.min(bytes() / BYTES_PER_DICTIONARY_BYTE, maxBytes);
        if (count < MIN_COUNT || size < MIN_DICTIONARY_BYTES || !areCompressible()) {
            return Optional.empty();
        }
        try (NativeBuffer dictionary = NativeBuffer.confined(size)) {
            int[] lengths = IntStream.range(0, count).map(this::length).toArray();
            long result = Zstd.trainFromBufferDirect(
                    memory.asByteBuffer(), lengths, dictionary.asByteBuffer(), false, Dictionary.FAST_LEVEL);
            return Zstd.isError(result) ? Optional.empty() : Optional.of(dictionary.toArray(0, (int) result));
        }
    }

    /** Compresses all samples as one, which costs 1% of a training run. */
    private boolean areCompressible() {
        try (NativeBuffer result = NativeBuffer.confined(bytes() - bytes() / 32)) {
            return !Zstd.isError(Zstd.compressUnsafe(result.address(), result.size(), memory.address(), bytes(), -1));
        }
    }

    @Override
    public void close() {
        memory.close();
    }
}
