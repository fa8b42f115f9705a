package dev.torc.store.compression;

import com.github.luben.zstd.ZstdDictCompress;
import com.github.luben.zstd.ZstdDictDecompress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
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

    /** zstd's header has a field for an ID, which Torc's frames do not use. It holds the time of training instead. */
    private static final int TIME_OFFSET = 4;

    private static final int TIME_MARK = 0x70C;
    private static final int HOUR_BITS = 20;
    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);

    /** Leaves at least a day of the promised week for recompression and a rewrite, even if the clock is set back. */
    private static final long MAX_AGE_MS = TimeUnit.DAYS.toMillis(5);

    private static final long MAX_CLOCK_SKEW_MS = TimeUnit.DAYS.toMillis(1);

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

    /** Writes the time into the bytes of a new dictionary. */
    public static void stamp(byte[] bytes, long nowMs) {
        int hours = (int) (nowMs / HOUR_MS) & (1 << HOUR_BITS) - 1;
        ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).putInt(TIME_OFFSET, TIME_MARK << HOUR_BITS | hours);
    }

    /** Returns the hour of training in Unix milliseconds, or 0 if the dictionary does not say. */
    public long trainedMs() {
        int stamp = bytes.length < TIME_OFFSET + Integer.BYTES
                ? 0
                : ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getInt(TIME_OFFSET);
        return stamp >>> HOUR_BITS == TIME_MARK ? (stamp & (1 << HOUR_BITS) - 1) * HOUR_MS : 0;
    }

    /** Whether the dictionary must go, because it may contain fragments of values that were deleted long ago. */
    public boolean isExpired(long nowMs) {
        return !isNone() && isExpired(trainedMs(), nowMs);
    }

    static boolean isExpired(long trainedMs, long nowMs) {
        return nowMs - trainedMs >= MAX_AGE_MS || trainedMs - nowMs > MAX_CLOCK_SKEW_MS;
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
