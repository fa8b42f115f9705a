package dev.torc.journal;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import java.io.Closeable;
import java.io.IOException;
import java.lang.invoke.VarHandle;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Reads the log from a position on: from the ring if it still has the frames, otherwise from files. It never delays
 * writers. It copies a piece of the ring, checks that the piece was still valid, and hands out frames from its copy. It
 * needs 256 KiB of memory, 1 MiB more while a file is open, and the size of a large frame while it hands one out.
 *
 * <p>The first position may come from another machine, so it is checked before it is used. The ring knows the first
 * frame of each stretch, and files are read from their start.
 *
 * <p>Not thread-safe.
 */
public final class JournalReader implements Closeable {
    /** Result of {@link #pollAtHand}: the next frame needs {@link #poll}. */
    public static final int NOT_AT_HAND = -1;

    private static final long BUFFER = 256 << 10;

    private final Journal journal;
    private final Ring ring;
    private final LargeFrames large;
    private final PageHeap pages;
    private final long buffer;

    /** The task to run at the next append, or null. */
    private final AtomicReference<@Nullable Runnable> waker = new AtomicReference<>();

    /**
     * The open file. It stays open while the ring has the next frames, because large frames leave memory when they are
     * synced, and then the file is needed again.
     */
    private @Nullable SegmentCursor cursor;

    /** Position of the frame that the cursor reads next. */
    private long cursorPosition;

    private long position;

    /** The value of {@link #position} for the journal's thread, which keeps large frames from there on. */
    private volatile long reached;

    private boolean started;
    private boolean open = true;

    JournalReader(Journal journal, Ring ring, LargeFrames large, PageHeap pages, long position) {
        this.journal = journal;
        this.ring = ring;
        this.large = large;
        this.pages = pages;
        this.position = position;
        this.reached = position;
        buffer = pages.allocateBytes(BUFFER);
    }

    /** Returns the position of the next frame. */
    public long position() {
        return position;
    }

    /**
     * Hands out the next frames, at most about 256 KiB at a time.
     *
     * @return number of frames, or 0 if the reader has everything that is published
     * @throws PositionGoneException if the log no longer has the position, the first position is not that of a frame,
     *     or the log has ended
     * @throws IOException if the disk fails or its data is damaged; the reader's position stays the same
     */
    public int poll(FrameHandler handler) throws PositionGoneException, IOException {
        return poll(handler, Long.MAX_VALUE);
    }

    /** Like the other method of this name, but hands out no frame from {@code limit} on. The reader is before it. */
    public int poll(FrameHandler handler, long limit) throws PositionGoneException, IOException {
        return poll(handler, limit, true);
    }

    /**
     * Like {@link #poll}, for an event loop: returns {@link #NOT_AT_HAND} rather than use a file or copy a large frame.
     */
    public int pollAtHand(FrameHandler handler) throws PositionGoneException, IOException {
        return poll(handler, Long.MAX_VALUE, false);
    }

    private int poll(FrameHandler handler, long limit, boolean mayWait) throws PositionGoneException, IOException {
        if (journal.isClosed()) {
            throw new JournalClosedException();
        }
        int frames = position >= ring.oldest() ? pollRing(handler, limit, mayWait) : NOT_AT_HAND;
        if (frames == NOT_AT_HAND && mayWait) {
            frames = pollDisk(handler, limit);
        }
        if (frames > 0) {
            reached = position;
        }
        return frames;
    }

    /** Returns the position of the next frame, or an earlier one. Any thread may call this. */
    long reached() {
        return reached;
    }

    /**
     * Runs a task once, soon after the next append or at the end of the log. An appender runs it with partitions
     * locked, so it must be very short, like unparking a thread. A reader should pause between sends, so that not each
     * write wakes it.
     *
     * @return false if there may already be more frames, so that the caller should {@link #poll} again; the task may
     *     still run
     */
    public boolean wakeWhenMore(Runnable task) {
        waker.set(task);
        journal.awaitAppend();
        return ring.claimed() == position && !journal.isClosed();
    }

    /** Runs the task of {@link #wakeWhenMore}. Called by an appender and at the end of the log. */
    void wake() {
        Runnable task = waker.getAndSet(null);
        if (task != null) {
            task.run();
        }
    }

    private int pollRing(FrameHandler handler, long limit, boolean mayWait) throws PositionGoneException, IOException {
        long end = ring.publish();
        if (position >= end) {
            return 0;
        }
        if (!started && !ring.hasFrameAt(position)) {
            if (position < ring.synced()) {
                return NOT_AT_HAND; // the ring may just have reused this memory
            }
            throw new PositionGoneException(position, journal.oldestPosition());
        }
        long length = Math.min(Math.min(end - position, BUFFER), ring.contiguous(position));
        Memory.copy(ring.address(position), buffer, length);
        VarHandle.fullFence();
        if (ring.oldest() > position) {
            return NOT_AT_HAND;
        }
        started = true;
        if (hasPassedFile()) {
            if (!mayWait) {
                return NOT_AT_HAND;
            }
            closeCursor();
        }
        int frames = 0;
        long first = position;
        while (position < Math.min(end, limit) && ring.isSamePiece(first, position)) {
            long at = position - first;
            long frame = buffer + at;
            long left = length - at;
            if (left <= Frame.HEADER) {
                break;
            }
            long word = Memory.getLong(frame);
            if (Frame.isLarge(word)) {
                if (frames > 0) {
                    break;
                }
                return mayWait ? pollLarge(handler, frame, word) : NOT_AT_HAND;
            }
            if (Frame.span(word) > left) {
                break;
            }
            long next = position + Frame.span(word);
            handler.frame(frame, Frame.length(word), position, next);
            position = next;
            frames++;
        }
        return frames;
    }

    private int pollLarge(FrameHandler handler, long reference, long word) throws PositionGoneException, IOException {
        long bytes = Frame.padded(Frame.length(word));
        long copy = pages.allocateBytes(bytes);
        try {
            if (large.copy(position, Ring.largeFrame(reference), copy, bytes)) {
                reached = position + Frame.LARGE_SPAN;
                journal.largeFrameRead();
                handler.frame(copy, Frame.length(word), position, position + Frame.LARGE_SPAN);
                position += Frame.LARGE_SPAN;
                return 1;
            }
        } finally {
            pages.free(copy, PageHeap.pages(bytes));
        }
        return NOT_AT_HAND;
    }

    /** Hands out at least one frame from files. Continues as long as the ring does not have the next frame. */
    private int pollDisk(FrameHandler handler, long limit) throws PositionGoneException, IOException {
        int frames = 0;
        long given = 0;
        do {
            SegmentCursor from = cursorAtPosition();
            long frame = from.frame();
            long word = Memory.getLong(frame);
            long next = position + Frame.span(word);
            handler.frame(frame, Frame.length(word), position, next);
            position = next;
            given += Frame.length(word);
            frames++;
        } while (given < BUFFER && position < Math.min(ring.oldest(), limit));
        started = true;
        return frames;
    }

    /** Returns a cursor that has just read the frame at the reader's position. */
    private SegmentCursor cursorAtPosition() throws PositionGoneException, IOException {
        LogSegment segment = journal.segments().holding(position);
        if (segment == null) {
            throw new PositionGoneException(position, journal.oldestPosition());
        }
        SegmentCursor current = cursor;
        if (current == null || !current.segment().equals(segment) || cursorPosition > position) {
            closeCursor();
            current = open(segment);
        }
        while (cursorPosition < position) {
            step(current);
        }
        if (cursorPosition > position) {
            throw new PositionGoneException(position, journal.oldestPosition());
        }
        step(current);
        return current;
    }

    private SegmentCursor open(LogSegment segment) throws PositionGoneException, IOException {
        SegmentCursor opened;
        try {
            opened = journal.segments().open(segment, pages);
        } catch (IOException e) {
            if (position < journal.segments().oldest()) {
                throw new PositionGoneException(position, journal.oldestPosition()); // the file was deleted meanwhile
            }
            throw e;
        }
        cursor = opened;
        cursorPosition = segment.firstPosition();
        String wrong = opened.problemOfHeader();
        if (!wrong.isEmpty()) {
            closeCursor();
            throw new JournalDamagedException(segment.name(), 0, wrong);
        }
        return opened;
    }

    /** Reads the file's next frame. */
    private void step(SegmentCursor current) throws IOException {
        SegmentCursor.Step step = current.next(cursorPosition);
        if (step != SegmentCursor.Step.FRAME) {
            closeCursor();
            String what = step == SegmentCursor.Step.END ? "ends at position " + cursorPosition : current.problem();
            throw new JournalDamagedException(current.segment().name(), current.offset(), what);
        }
        cursorPosition += Frame.span(Memory.getLong(current.frame()));
    }

    /** Whether the open file is no longer needed. It may have been deleted, and would still take space on the disk. */
    private boolean hasPassedFile() {
        SegmentCursor current = cursor;
        return current != null && !current.segment().equals(journal.segments().holding(position));
    }

    private void closeCursor() throws IOException {
        SegmentCursor current = cursor;
        if (current != null) {
            cursor = null;
            current.close();
        }
    }

    @Override
    public void close() throws IOException {
        if (open) {
            open = false;
            closeCursor();
            pages.free(buffer, PageHeap.pages(BUFFER));
            journal.forget(this);
        }
    }
}
