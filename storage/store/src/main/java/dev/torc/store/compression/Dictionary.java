package dev.torc.store.compression;

import com.github.luben.zstd.ZstdDictCompress;
import com.github.luben.zstd.ZstdDictDecompress;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A zstd dictionary, with a count of the values, snapshots and threads that use it. Thread-safe. */
public final class Dictionary implements AutoCloseable {
    /** Stands for compression without a dictionary. */
    public static final Dictionary NONE = new Dictionary(0, new byte[0]);

    public static final int MAX_BYTES = 256 << 10;

    static final int FAST_LEVEL = 3;

    /** Saves about 10% more than the fast level, for five times the CPU time. */
    static final int STRONG_LEVEL = 7;

    /** A dictionary is at most {@code maxmemory} divided by this. */
    private static final int MEMORY_SHARE = 512;

    private static final int MIN_SIZE_LIMIT = 16 << 10;

    private final int id;
    private final byte[] bytes;
    private final AtomicLong references = new AtomicLong(1);
    private final Map<Integer, ZstdDictCompress> byLevel = new ConcurrentHashMap<>();
    private final @Nullable ZstdDictDecompress forReading;

    /**
     * The caller gets the first reference.
     *
     * @throws IllegalStateException if zstd rejects the bytes
     */
    public Dictionary(int id, byte[] bytes) {
        this.id = id;
        this.bytes = bytes;
        forReading = bytes.length == 0 ? null : new ZstdDictDecompress(bytes);
    }

    /** Returns the size of the largest dictionary that a server trains; {@code maxmemory} is 0 for no limit. */
    public static int maxBytes(long maxmemory) {
        return maxmemory == 0 ? MAX_BYTES : Math.clamp(maxmemory / MEMORY_SHARE, MIN_SIZE_LIMIT, MAX_BYTES);
    }

    public int id() {
        return id;
    }

    public boolean isNone() {
        return bytes.length == 0;
    }

    /** The caller must not modify the array. */
    public byte[] bytes() {
        return bytes;
    }

    /** Returns what counts towards {@code maxmemory}: the bytes, and zstd's copies for reading and writing. */
    public static long memoryBytes(int length) {
        return 3L * length;
    }

    long memoryBytes() {
        return memoryBytes(bytes.length);
    }

    /** Adds a reference. The caller must have one already. */
    public void retain() {
        references.incrementAndGet();
    }

    public void release() {
        references.decrementAndGet();
    }

    boolean isUnused() {
        return references.get() == 0;
    }

    ZstdDictCompress forWriting(int level) {
        return byLevel.computeIfAbsent(level, _ -> new ZstdDictCompress(bytes, level));
    }

    ZstdDictDecompress forReading() {
        return Objects.requireNonNull(forReading);
    }

    /** No {@link Codec} may still be bound to the dictionary. */
    @Override
    public void close() {
        byLevel.values().forEach(ZstdDictCompress::close);
        if (forReading != null) {
            forReading.close();
        }
    }
}
