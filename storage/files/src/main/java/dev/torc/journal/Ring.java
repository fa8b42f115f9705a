package dev.torc.journal;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;

/**
 * The newest part of the log in memory, where writers meet.
 *
 * <pre>
 *   oldest ............ synced ...... published ...... claimed ............ limit
 *   for readers         must stay     whole frames     being written        free
 *   |&lt;---------------------------- size ----------------------------------&gt;|
 * </pre>
 *
 * <p><b>Appending</b> is an atomic add, which claims the span, and a copy. Each appender has a word of its own that
 * says where it is writing: set before the claim to a position that is not behind it, and to "nowhere" once the frame
 * is written. No writer waits for another. A frame may start just before the ring's end and run over it into a margin,
 * so that it always lies in one piece.
 *
 * <p><b>Why each frame has a claim of its own.</b> All appenders write the one word, so it bounds the frames a second.
 * In return a change has its position before its locks are released, and so before anybody can see it. The order of a
 * key's changes rests on that, and so do a snapshot's cut, a full copy, a slot's hand-over, and each reply that waits
 * for a position. Neither way to claim once for a pipeline is better:
 *
 * <ul>
 *   <li>A span that is claimed ahead may lie before another loop's earlier change of the same key. Its unused rest
 *       would be a hole, which the format does not have.
 *   <li>Frames that wait in a loop's buffer must be published by whoever uses one of their partitions next, even only
 *       to read. With four partitions for each loop, that happens after about three frames, however long the pipeline
 *       is. Each time costs more cache misses than the three claims.
 * </ul>
 *
 * <p>Nor is the word the only bound: one thread writes the files, and one sends to each replica.
 *
 * <p><b>Publishing</b> reads what is claimed, then the appenders' words: everything before the least of these is
 * written. It moves the published position there. Whoever wants to read does it, one at a time.
 *
 * <p><b>Sealing</b> gives a frame its checksum. An appender may do that itself, or leave it to the publisher. The
 * publisher walks the frames only up to the last one that was left to it. So if all appenders seal, its work does not
 * grow with their frames.
 *
 * <p><b>Reusing.</b> A claim may be written once it ends no more than a size beyond what is synced. A reader that has
 * copied something and finds {@code oldest} still below it has copied the right bytes.
 *
 * <p><b>Finding frames.</b> Whether a frame starts at a position cannot be told from the bytes there, which may be a
 * client's. So the ring keeps the position of the first frame of each stretch of {@value #STRETCH} bytes, from where
 * frames lead on.
 *
 * <p>A large frame has in the ring {@value Frame#LARGE_SPAN} bytes: the first two words and, at 16, the address of its
 * bytes.
 */
final class Ring {
    /** Value of an appender's word while it writes nothing. */
    private static final long IDLE = Long.MAX_VALUE;

    // Indexes of the words that threads share. Each has its own pair of cache lines. The words of appenders are
    // elsewhere.
    private static final int CLAIMED = 0;
    private static final int PUBLISHED = 128;
    private static final int LINE = 128;
    private static final int WORDS = 4096;

    /** Behind an appender's word stands the position of the last frame that it has left unsealed. */
    private static final int UNSEALED = 8;

    /** How far ahead of the claims the ring's memory is prepared in its first round. */
    static final long READY_AHEAD = 16 << 20;

    private static final long READY_STEP = 64 << 10;

    private static final long HUGE_PAGE = 2 << 20;

    private static final long NAP_NS = 50_000;

    /** Length of a stretch. It is that of the longest frame, so a frame starts in each stretch. */
    private static final int STRETCH = Frame.INLINE_MAX;

    private final PageHeap pages;
    private final long words;
    private final long base;
    private final long size;
    private final long start;
    private final AtomicBoolean publishing = new AtomicBoolean();
    private final Checksum checksum;
    private long ready;
    private volatile long synced;
    private volatile long[] appenders = {};
    private final ByteCounter bytes = new ByteCounter();

    /** The position of each stretch's first frame. */
    private final AtomicLongArray firstFrames;

    /** Position of the newest published large frame. */
    private volatile long newestLarge = -1;

    /** Position of the newest frame that is the first one after the ring's start. */
    private volatile long newestStart = -1;

    /** @param start position of the first frame, a multiple of 8 */
    Ring(PageHeap pages, long size, long start) {
        if (Long.bitCount(size) != 1 || size < 4 * Frame.INLINE_MAX || size > 1 << 30) {
            throw new IllegalArgumentException("ring of " + size + " bytes (expected: a power of two from "
                    + 4 * Frame.INLINE_MAX + " to " + (1 << 30) + ")");
        }
        this.pages = pages;
        this.size = size;
        this.start = start;
        base = pages.allocateBytes(size + Frame.INLINE_MAX + WORDS);
        words = base + size + Frame.INLINE_MAX;
        checksum = newChecksum();
        synced = start;
        firstFrames = new AtomicLongArray((int) (size / STRETCH));
        firstFrames.set(stretch(start), start);
        ready = start & -Math.min(HUGE_PAGE, size);
        Memory.putLongRelease(words + CLAIMED, start);
        Memory.putLongRelease(words + PUBLISHED, start);
    }

    /** Adds an appender and returns the address of its word. */
    synchronized long addAppender() {
        int index = appenders.length;
        int perPage = WORDS / LINE;
        long word = index % perPage == 0 ? pages.allocate(1) : appenders[index - 1] + LINE;
        Memory.putLongRelease(word + UNSEALED, -1);
        Memory.putLongRelease(word, IDLE);
        long[] more = Arrays.copyOf(appenders, index + 1);
        more[index] = word;
        appenders = more;
        return word;
    }

    /** Returns a checksum for the ring's frames, for one thread. */
    Checksum newChecksum() {
        return new Checksum(base, size + Frame.INLINE_MAX);
    }

    long size() {
        return size;
    }

    long synced() {
        return synced;
    }

    long claimed() {
        return Memory.getLongVolatile(words + CLAIMED);
    }

    long published() {
        return Memory.getLongAcquire(words + PUBLISHED);
    }

    /** Returns the position from which on the ring has data. It need not be that of a frame. */
    long oldest() {
        return Math.max(start, Math.min(synced, claimed() - size));
    }

    /** Returns the position up to which frames may be written. One stretch stays free for {@link #hasFrameAt}. */
    long limit() {
        return synced + size - STRETCH;
    }

    long address(long position) {
        return base + (position & (size - 1));
    }

    /**
     * Claims room for a frame. Waits only if the caller has not asked for room before.
     *
     * @param word address of the appender's word
     * @param least end of the appender's last frame, because no claim can be before that
     */
    long claim(long word, long least, long span) {
        Memory.putLongRelease(word, least);
        long position = Memory.getAndAddLong(words + CLAIMED, span);
        Memory.putLongRelease(
                word, position); // an appender that waits here must not block the writing of earlier frames
        while (position + span > limit()) {
            LockSupport.parkNanos(NAP_NS);
        }
        VarHandle.storeStoreFence(); // readers that see the new bytes also see the claim
        return position;
    }

    /**
     * Lets the system provide the memory for the next claims. Otherwise the first writer to a page would wait for that
     * with its locks held, which takes tens of microseconds on some machines. Only one thread may call this.
     *
     * <p>A new huge page can take a virtual machine's core for milliseconds, and clients would wait for that. So the
     * steps are small, unless a whole huge page is due.
     *
     * @return how many bytes were prepared
     */
    long prepare() {
        long before = ready;
        long wanted = Math.min(start + size, claimed() + READY_AHEAD);
        while (ready < wanted) {
            boolean isHuge = ready % HUGE_PAGE == 0 && wanted - ready >= HUGE_PAGE;
            long left = size - (ready & (size - 1));
            long step = Math.min(isHuge ? HUGE_PAGE : READY_STEP, left);
            pages.populate(address(ready), step == left ? step + Frame.INLINE_MAX : step);
            ready += step;
        }
        return ready - before;
    }

    /** Called when the claimed frame is written. The publisher will seal it. */
    void commit(long word) {
        Memory.putLongRelease(word + UNSEALED, Memory.getLong(word));
        Memory.putLongRelease(word, IDLE);
    }

    /** Like {@link #commit}, but seals the frame at once. It must not be a large one. */
    void sealAndCommit(long word, Checksum own) {
        seal(Memory.getLong(word), synced, own);
        Memory.putLongRelease(word, IDLE);
    }

    /** Completes all written frames up to the first gap. Returns the published position. */
    long publish() {
        if (publishing.compareAndSet(false, true)) {
            try {
                long end = writtenUpTo();
                long sealUpTo = Math.min(end, lastUnsealed() + 1);
                long position = published();
                long known = synced;
                while (position < sealUpTo) {
                    position = seal(position, known, checksum);
                }
                Memory.putLongRelease(words + PUBLISHED, Math.max(position, end));
            } finally {
                publishing.set(false);
            }
        }
        return published();
    }

    /** Seals a frame, which may be sealed already, and notes where the next one starts. Returns that position. */
    private long seal(long position, long knownSynced, Checksum by) {
        long frame = address(position);
        long word = Memory.getLong(frame);
        long bytesAt = frame;
        if (Frame.isLarge(word)) {
            bytesAt = largeFrame(frame);
            newestLarge = position;
            bytes.largeFrame(position, Frame.length(word));
        }
        Frame.seal(bytesAt, Frame.length(word), knownSynced, by);
        long next = position + Frame.span(word);
        if ((position & -STRETCH) != (next & -STRETCH)) {
            firstFrames.setOpaque(stretch(next), next);
            if (!isSamePiece(position, next)) {
                newestStart = next;
            }
        }
        return next;
    }

    /** Must be asked after {@link #writtenUpTo}, so that it knows of all frames before that position. */
    private long lastUnsealed() {
        long position = -1;
        for (long word : appenders) {
            position = Math.max(position, Memory.getLongAcquire(word + UNSEALED));
        }
        return position;
    }

    /**
     * Returns the position before which no appender is still writing. It may be before the published one. A claim that
     * is visible here is written already, or visible in its appender's word.
     */
    private long writtenUpTo() {
        long position = claimed();
        for (long word : appenders) {
            position = Math.min(position, Memory.getLongAcquire(word));
        }
        return position;
    }

    /** Returns the bytes of all published frames before a position, plus a constant. */
    long bytesAt(long position) {
        return bytes.at(position);
    }

    /**
     * Returns whether a frame starts at a published position. The result is right for all frames that are not synced.
     * For older positions it may be false if their stretch is being reused.
     */
    boolean hasFrameAt(long position) {
        long first = firstFrames.getOpaque(stretch(position));
        long at = first;
        while (at < position) {
            long span = Frame.span(Memory.getLong(address(at)));
            if (span <= 0) {
                return false; // the memory was reused
            }
            at += span;
        }
        VarHandle.fullFence();
        return at == position && first >= Math.min(synced - STRETCH, claimed() - size);
    }

    /**
     * Returns the position of the oldest frame that {@link #hasFrameAt} certainly finds. There is one if all claimed
     * frames are published.
     */
    long oldestFrame() {
        long oldest = oldest();
        if (oldest == start) {
            return start;
        }
        long stretch = oldest + STRETCH - 1 & -STRETCH;
        long first = firstFrames.getOpaque(stretch(stretch));
        return first - stretch >= 0 && first - stretch < STRETCH ? first : published();
    }

    private int stretch(long position) {
        return (int) ((position & (size - 1)) / STRETCH);
    }

    static long largeFrame(long reference) {
        return Memory.getLong(reference + 16);
    }

    /**
     * Returns the size of neighbouring frames from a position on, up to {@code end} and approximately {@code most}.
     * Returns 0 if a large frame is next.
     */
    long run(long position, long end, long most) {
        // The ring's contents wrap around its start at most once.
        long stop = position < newestStart ? Math.min(newestStart, end) : end;
        if (newestLarge < position && stop - position <= most) {
            return stop - position; // the frames themselves are not read, because each would be a cache miss
        }
        long at = position;
        while (at < stop && at - position < most) {
            long word = Memory.getLong(address(at));
            if (Frame.isLarge(word)) {
                break;
            }
            at += Frame.span(word);
        }
        return at - position;
    }

    /** Returns the number of bytes from a position to the end of the margin. */
    long contiguous(long position) {
        return size + Frame.INLINE_MAX - (position & (size - 1));
    }

    /** Returns whether the bytes between two positions are in one piece, and not interrupted by the ring's end. */
    boolean isSamePiece(long earlier, long later) {
        return (earlier & -size) == (later & -size);
    }

    void synced(long position) {
        synced = position;
    }
}
