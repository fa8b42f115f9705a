package dev.torc.journal;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The frames that are too large for the ring, each in memory of its own. Appenders allocate, the journal's thread
 * frees, readers copy.
 *
 * <pre>
 *   pending    appended, must stay                                     counted by {@link #hasRoomFor}
 *   settled    on disk, or only kept for readers: may go, oldest first, and goes when its reference leaves the ring
 * </pre>
 */
final class LargeFrames {
    /** Maximum size of settled frames that are kept for open readers. */
    private static final long UNREAD_MAX = 64 << 20;

    private record Held(long position, long frame, long bytes) {}

    private final PageHeap pages;
    private final long pendingMax;

    /** Total size of the pending frames. */
    private final AtomicLong pending = new AtomicLong();

    // Guarded by this.
    private final ArrayDeque<Held> taken = new ArrayDeque<>();
    private final ArrayDeque<Held> settled = new ArrayDeque<>();
    private long lastTaken;
    private long settledBytes;

    /** Position after the newest frame that was freed. */
    private volatile long freedBefore;

    private volatile boolean isRoomAwaited;

    LargeFrames(PageHeap pages, long pendingMax, long start) {
        this.pages = pages;
        this.pendingMax = pendingMax;
        lastTaken = start - 1;
        freedBefore = start;
    }

    /** Returns whether there is room for a frame. If no frame is pending, there always is. */
    boolean hasRoomFor(long bytes) {
        long now = pending.get();
        boolean hasRoom = now == 0 || now + bytes <= pendingMax;
        if (!hasRoom) {
            isRoomAwaited = true;
        }
        return hasRoom;
    }

    /** Whether a frame has been refused since the last {@link #settle}, which only a sync can remedy. */
    boolean isRoomAwaited() {
        return isRoomAwaited;
    }

    /** Returns memory for a frame, or for effects that may become one. */
    long allocate(long bytes) {
        return pages.allocateBytes(bytes);
    }

    void free(long address, long bytes) {
        pages.free(address, PageHeap.pages(bytes));
    }

    /** Counts a frame that was appended. */
    void appended(long bytes) {
        pending.addAndGet(bytes);
    }

    /**
     * Notes a frame that the journal's thread has reached, perhaps not for the first time.
     *
     * @param reference the frame's entry in the ring, which has the address of its memory
     */
    synchronized void taken(long position, long reference) {
        if (position > lastTaken) {
            lastTaken = position;
            taken.add(new Held(position, Ring.largeFrame(reference), Memory.getLong(reference + 24)));
        }
    }

    /**
     * Allows frames before a position to be freed.
     *
     * @param oldest oldest position in the ring; earlier frames cannot be found any more
     * @param keptMax size of frames to keep for future readers
     * @param unread position of the open reader that is furthest behind; it gets the newest frame whatever its size,
     *     because a replica would otherwise copy all data for each value above {@code keptMax}
     */
    synchronized void settle(long position, long oldest, long keptMax, long unread) {
        isRoomAwaited = false;
        for (Held next = taken.peek(); next != null && next.position < position; next = taken.peek()) {
            settled.add(taken.remove());
            settledBytes += next.bytes;
            pending.addAndGet(-next.bytes);
        }
        for (Held first = settled.peek();
                first != null && (first.position < oldest || settledBytes > keptMax && !isAwaited(first, unread));
                first = settled.peek()) {
            freedBefore = first.position + Frame.LARGE_SPAN;
            free(first.frame, first.bytes);
            settledBytes -= first.bytes;
            settled.remove();
        }
    }

    private boolean isAwaited(Held frame, long unread) {
        return frame.position >= unread && (settledBytes <= UNREAD_MAX || settled.size() == 1);
    }

    /** Copies a frame. Returns false if it is no longer in memory. */
    synchronized boolean copy(long position, long frame, long to, long length) {
        if (position < freedBefore) {
            return false;
        }
        Memory.copy(frame, to, length);
        return true;
    }

    /** Returns the position from which on no frame was freed. */
    long freedBefore() {
        return freedBefore;
    }
}
