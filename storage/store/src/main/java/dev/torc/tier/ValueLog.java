package dev.torc.tier;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import java.io.IOException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A circular, append-only log of values on a drive.
 *
 * <pre>
 *   drive    | 4 | 5 | 6 | 7 | 8 | 9 | 2 | 3 |    segments; each is overwritten as a whole, the oldest first
 *                                  ↑   ↑
 *                                head  tail
 *   memory                     | 8 | 9 |          the newest values, some of which are still to be written
 * </pre>
 *
 * <p>A value is found by its <em>position</em>: the number of bytes that came before it since the log began. Its place
 * on the drive is the position modulo the drive's size. Positions are never reused, so an outdated one is detected.
 *
 * <p>{@link #append} copies a value into memory and never waits. One thread calls {@link #work}, which writes to the
 * drive. Before it reclaims the oldest segment, it offers the segment's values to the {@link Owner}, who may append
 * some of them again.
 *
 * <p>Errors of the drive are never thrown. A value that is unreadable or corrupt counts as missing. After a failed
 * write the log accepts no values for {@link #PAUSE_MS}.
 *
 * <p>There is one log, and values are not grouped by their expiry times. EXPIRE, DEL and tags would spoil the groups,
 * and each open segment would need memory of its own. Live values are rewritten instead, at most one byte per five new
 * ones.
 *
 * <p>Any thread may append and read.
 */
public final class ValueLog implements AutoCloseable {
    /** Stands for no position. */
    public static final long NONE = -1;

    /** Stands for the address of a value that only the drive has. */
    public static final long ON_DRIVE = -1;

    /** Time without new values after a failed write, in milliseconds. */
    static final long PAUSE_MS = 10_000;

    /** Number of segments that a drive must have room for. */
    private static final int SEGMENTS_MIN = 12;

    /** Number of segments that a drive has if it is neither very small nor very large. */
    private static final int SEGMENTS = 128;

    private static final int SEGMENT_BYTES_MIN = 256 << 10;
    private static final int SEGMENT_BYTES_MAX = 16 << 20;
    private static final int WRITES_PER_SEGMENT = 8;

    /** Size of the smallest drive for {@link #on}. */
    public static final int BYTES_MIN = SEGMENTS_MIN * SEGMENT_BYTES_MIN;

    /** Number of the newest segments that are in memory. */
    private static final int IN_MEMORY = 4;

    /** The oldest segment is given up when fewer than this many are free. */
    private static final int FREE = 3;

    /** A value takes at most this part of a segment, so that little is lost at the segment's end. */
    private static final int VALUES_PER_SEGMENT = 4;

    /** For this many new bytes, one byte may be appended again. It bounds the bytes written. */
    private static final int KEPT_PART = 5;

    /** This part of the drive stays free for times in which nothing may be dropped. */
    private static final int RESERVE_PART = 8;

    /** Time after which a segment is offered again that could not be given up, in milliseconds. */
    private static final long RETRY_MS = 1_000;

    /** Decides about the values of a segment that is about to be overwritten. */
    @FunctionalInterface
    public interface Owner {
        /**
         * Takes leave of a value, unless the owner appends it again by {@link ValueLog#keep}. Called by
         * {@link ValueLog#work}.
         *
         * @param value address of the value, valid during the call
         * @return false to stop: the segment stays, and its values are offered again later
         */
        boolean leaving(long position, long hash, long value, int length);

        /** Returns false while the owner needs all of its values. The log then uses up its reserve first. */
        default boolean mayDrop() {
            return true;
        }
    }

    private final Drive drive;
    private final int segmentBytes;
    private final long capacity;
    private final long memoryBytes;
    private final int writeBytes;
    private final LongSupplier nowMs;
    private final NativeBuffer memoryBuffer;
    private final NativeBuffer oldestBuffer;
    private final long memory;
    private final long oldest;
    private final WriteBudget budget = new WriteBudget();
    private final TierStats stats = new TierStats();

    // Positions; guarded by this object's lock.
    private long head;
    private long written;
    private volatile long tail;

    /** Bytes that may be appended again. New values earn them, for at most one lap of the drive. */
    private long creditBytes;

    /** Bytes that were appended again since the last new value came. */
    private long keptBytes;

    private int holds;
    private long pausedUntilMs;
    private long stuckUntilMs;
    private boolean closed;

    /**
     * @param segmentBytes a multiple of {@link Drive#BLOCK}; the drive has room for at least {@link #SEGMENTS_MIN}. The
     *     log uses five times as much memory
     * @param writeBytes number of bytes that are written at once, a divisor of {@code segmentBytes}
     */
    public ValueLog(Drive drive, int segmentBytes, int writeBytes, LongSupplier nowMs) {
        if (drive.bytes() / segmentBytes < SEGMENTS_MIN) {
            throw new IllegalArgumentException("drive of " + drive.bytes() + " bytes (expected: at least "
                    + (long) SEGMENTS_MIN * segmentBytes + ")");
        }
        this.drive = drive;
        this.segmentBytes = segmentBytes;
        this.capacity = drive.bytes() / segmentBytes * segmentBytes;
        this.memoryBytes = (long) IN_MEMORY * segmentBytes;
        this.writeBytes = writeBytes;
        this.nowMs = nowMs;
        this.memoryBuffer = NativeBuffer.shared(memoryBytes, Drive.BLOCK);
        this.oldestBuffer = NativeBuffer.shared(segmentBytes, Drive.BLOCK);
        this.memory = memoryBuffer.address();
        this.oldest = oldestBuffer.address();
        // The first lap begins at the drive's size, so that zeros on the drive are no position.
        this.head = capacity;
        this.written = head;
        this.tail = head;
    }

    /** Returns a log with segments that suit the drive's size. */
    public static ValueLog on(Drive drive, LongSupplier nowMs) {
        int writeBytes = writeBytes(drive.bytes());
        return new ValueLog(drive, writeBytes * WRITES_PER_SEGMENT, writeBytes, nowMs);
    }

    /** Returns the length of each write of a log {@link #on} a drive of this size: a power of two. */
    public static int writeBytes(long driveBytes) {
        return Math.clamp(Long.highestOneBit(driveBytes / SEGMENTS), SEGMENT_BYTES_MIN, SEGMENT_BYTES_MAX)
                / WRITES_PER_SEGMENT;
    }

    /** Returns about how much of a drive so many values of this total length take. */
    public static long bytesOf(long values, long length) {
        return values * Entry.size(1) + length;
    }

    /** Returns the maximum length of a value. */
    public int valueMax() {
        return segmentBytes / VALUES_PER_SEGMENT - Entry.HEADER;
    }

    public TierStats stats() {
        return stats;
    }

    /** Limits the bytes of new values in any 24 hours; 0 means no limit. */
    public void dailyWriteBytes(long bytes) {
        budget.dailyBytes(bytes);
    }

    /** Returns the bytes on the drive that may hold values. */
    public long capacityBytes() {
        return capacity;
    }

    /** Returns the bytes that are taken, including those of values that the owner has forgotten. */
    public synchronized long usedBytes() {
        return head - tail;
    }

    /** Returns whether new values still find room without an old segment being given up. */
    public synchronized boolean isFilling() {
        return head - tail < capacity - reserveBytes() - segmentBytes;
    }

    private long reserveBytes() {
        return Math.max((long) FREE * segmentBytes, capacity / RESERVE_PART);
    }

    /** Returns whether a position is so old that its value has been overwritten, or soon will be. */
    public boolean isOver(long position) {
        return position < tail;
    }

    // ---- values come

    /**
     * Adds a value.
     *
     * @param must whether the value cannot be dropped instead, so that the write budget does not refuse it
     * @return its position, a multiple of 8; {@link #NONE} if it is not admitted
     */
    public long append(long hash, long value, int length, boolean must) {
        if (length > valueMax()) {
            return NONE;
        }
        int sum = Entry.valueSum(value, length);
        synchronized (this) {
            int size = Entry.size(length);
            long position = place(size);
            if (position + size > tail + capacity - segmentBytes || position + size > memoryEnd() || isPaused()) {
                stats.refusedBusy++;
                return NONE;
            }
            if (!budget.take(size, nowMs.getAsLong()) && !must) {
                stats.refusedBudget++;
                return NONE;
            }
            stats.storedBytes += length;
            creditBytes = Math.min(creditBytes + size / KEPT_PART, capacity / KEPT_PART);
            keptBytes = 0;
            return put(position, hash, value, length, sum);
        }
    }

    /**
     * Adds a value again whose segment is given up. Called within {@link Owner#leaving}.
     *
     * @param must whether the value must not get lost, so that neither the write budget nor the limit of values that
     *     are kept counts
     * @return its new position, or {@link #NONE} if no more values may be kept
     */
    public long keep(long hash, long value, int length, boolean must) {
        int sum = Entry.valueSum(value, length);
        synchronized (this) {
            int size = Entry.size(length);
            long position = place(size);
            if (!must && size > creditBytes
                    || position + size > tail + capacity
                    || position + size > memoryEnd()
                    || isPaused()
                    || !budget.take(size, nowMs.getAsLong()) && !must) {
                return NONE;
            }
            keptBytes += size;
            creditBytes = Math.max(0, creditBytes - size);
            return put(position, hash, value, length, sum);
        }
    }

    /** Returns the position for the next entry. No entry crosses the end of a segment. */
    private long place(int size) {
        long end = segmentEnd(head);
        return head + size <= end ? head : end;
    }

    private long put(long position, long hash, long value, int length, int sum) {
        Entry.write(inMemory(position), position, hash, value, length, sum);
        long before = head;
        head = position + Entry.size(length);
        if (before / writeBytes != head / writeBytes) {
            notifyAll();
        }
        return position;
    }

    private boolean isPaused() {
        return closed || pausedUntilMs != 0 && nowMs.getAsLong() < pausedUntilMs;
    }

    /**
     * Returns up to which position memory may be filled. An entry that is partly written is still in memory as a whole.
     */
    private long memoryEnd() {
        return written + memoryBytes - segmentBytes / VALUES_PER_SEGMENT;
    }

    private long segmentEnd(long position) {
        return position - position % segmentBytes + segmentBytes;
    }

    private long inMemory(long position) {
        return memory + position % memoryBytes;
    }

    // ---- values are read

    /**
     * Reads a value, and waits for the drive.
     *
     * @param hash what {@link #append} was given
     * @param length what {@link #append} was given
     * @return address of the value in the buffer, or 0 if it is missing
     */
    public long read(long position, long hash, int length, ReadBuffer buffer) {
        long value = readRecent(position, hash, length, buffer);
        if (value != ON_DRIVE) {
            return value;
        }
        try {
            drive.read(firstBlock(position), buffer.address(), blockBytes(position, length));
        } catch (IOException e) {
            stats.failed(e);
            return 0;
        }
        return endRead(position, hash, length, buffer);
    }

    /** Reads like {@link #read}, but returns {@link #ON_DRIVE} instead of waiting for the drive. */
    public long readRecent(long position, long hash, int length, ReadBuffer buffer) {
        synchronized (this) {
            if (closed || position < tail || position >= head) {
                return 0;
            }
            if (head > position + memoryBytes) {
                return ON_DRIVE;
            }
            Memory.copy(inMemory(position), buffer.address(), Entry.size(length));
        }
        return checked(buffer.address(), position, hash, length);
    }

    /** See {@link Drive#openQueue}. */
    public @Nullable ReadQueue openQueue(int signal) {
        return drive.openQueue(signal);
    }

    /** Adds the read of a value that is {@link #ON_DRIVE} to a queue. Call {@link #endRead} when it has succeeded. */
    public void beginRead(long position, int length, ReadBuffer buffer, ReadQueue queue, int number) {
        queue.add(number, firstBlock(position), buffer.address(), blockBytes(position, length));
    }

    /** Returns the address of a value whose blocks the drive has put into the buffer, or 0 if it is missing. */
    public long endRead(long position, long hash, int length, ReadBuffer buffer) {
        return checked(buffer.address() + position % Drive.BLOCK, position, hash, length);
    }

    private long firstBlock(long position) {
        return position % capacity & -Drive.BLOCK;
    }

    private static int blockBytes(long position, int length) {
        return (int) (position % Drive.BLOCK) + Entry.size(length) + Drive.BLOCK - 1 & -Drive.BLOCK;
    }

    private long checked(long entry, long position, long hash, int length) {
        if (Entry.isValid(entry, Entry.size(length), position)
                && Entry.hash(entry) == hash
                && Entry.length(entry) == length) {
            stats.reads.increment();
            stats.readBytes.add(length);
            return entry + Entry.HEADER;
        }
        if (!isOver(position)) {
            stats.damaged.increment();
        }
        return 0;
    }

    // ---- the drive

    /**
     * Writes to the drive, or gives up the oldest segment. One thread calls this again and again.
     *
     * @return whether there is more to do now
     */
    public boolean work(Owner owner) {
        return write() || giveUpOldest(owner);
    }

    /** Waits until {@link #work} has something to do or the time is over. */
    public synchronized void awaitWork(long timeoutMs) throws InterruptedException {
        long end = nowMs.getAsLong() + timeoutMs;
        for (long left = timeoutMs; left > 0 && !closed && toWrite() == 0; left = end - nowMs.getAsLong()) {
            wait(left);
        }
    }

    /** Returns how many bytes are to be written now. */
    private int toWrite() {
        long end = head - head % writeBytes;
        return (int) Math.min(end - written, writeBytes);
    }

    private boolean write() {
        int length;
        synchronized (this) {
            length = toWrite();
        }
        if (length <= 0) {
            return false;
        }
        boolean works = true;
        try {
            drive.write(written % capacity, inMemory(written), length);
        } catch (IOException e) {
            stats.failed(e);
            works = false;
        }
        synchronized (this) {
            // Values of a failed write are missing: what the drive has in their place has other positions.
            written += length;
            stats.writtenBytes += works ? length : 0;
            pausedUntilMs = works ? 0 : nowMs.getAsLong() + PAUSE_MS;
            notifyAll();
        }
        return true;
    }

    /**
     * Keeps all segments until {@link #release}, so that their values can be read at leisure. When the drive is full,
     * the log accepts no values meanwhile.
     */
    public synchronized void hold() {
        holds++;
    }

    /** Ends {@link #hold}. */
    public synchronized void release() {
        holds--;
        notifyAll();
    }

    private boolean giveUpOldest(Owner owner) {
        long wanted = owner.mayDrop() ? reserveBytes() : (long) FREE * segmentBytes;
        synchronized (this) {
            if (closed || holds > 0 || nowMs.getAsLong() < stuckUntilMs || tail + capacity - head >= wanted) {
                return false;
            }
        }
        boolean isFree = true;
        try {
            drive.read(tail % capacity, oldest, segmentBytes);
            isFree = offer(owner);
        } catch (IOException e) {
            stats.failed(e);
        }
        synchronized (this) {
            isFree &= holds == 0;
            tail += isFree ? segmentBytes : 0;
            if (!isFree) {
                stuckUntilMs = nowMs.getAsLong() + RETRY_MS;
            } else if (keptBytes > capacity) {
                stuckUntilMs = nowMs.getAsLong() + PAUSE_MS; // a whole lap has gained no room
            }
        }
        return true;
    }

    private boolean offer(Owner owner) {
        for (int at = 0; at < segmentBytes; ) {
            if (!Entry.isValid(oldest + at, segmentBytes - at, tail + at)) {
                at += Long.BYTES; // whole entries may follow a damaged one
                continue;
            }
            int length = Entry.length(oldest + at);
            int size = Entry.size(length);
            if (isHeld()) {
                return false;
            }
            while (lacksMemory(size) && write()) {
                // Makes room in memory, in case the owner wants the value again.
            }
            if (!owner.leaving(tail + at, Entry.hash(oldest + at), oldest + at + Entry.HEADER, length)) {
                return false;
            }
            at += size;
        }
        return true;
    }

    /**
     * Waits until at most one segment is still to be written. For threads that load data.
     *
     * @return false if the time is over before, or the log accepts no values now
     */
    public synchronized boolean awaitRoom(long timeoutMs) throws InterruptedException {
        long end = nowMs.getAsLong() + timeoutMs;
        long left = timeoutMs;
        while (left > 0 && !isPaused() && head - written > segmentBytes) {
            wait(left);
            left = end - nowMs.getAsLong();
        }
        return left > 0 && !isPaused();
    }

    private synchronized boolean isHeld() {
        return holds > 0;
    }

    private synchronized boolean lacksMemory(int size) {
        return place(size) + size > memoryEnd();
    }

    /** Frees the memory. The caller has ended all threads that use the log. The drive stays open. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        memoryBuffer.close();
        oldestBuffer.close();
    }
}
