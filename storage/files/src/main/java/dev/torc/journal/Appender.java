package dev.torc.journal;

import dev.torc.memory.Memory;
import dev.torc.store.Change;
import dev.torc.store.ChangeSink;

/**
 * Appends one thread's changes. Each change is a frame of its own. Changes between {@link #beginGroup} and
 * {@link #endGroup} are collected and appended as one frame. Their locks must be held until the group has ended, so
 * that the journal has the order of the locks.
 *
 * <p>An appender that is alone leaves its frames' checksums to the journal's thread. One that finds frames of others
 * between its own computes them itself, because one thread cannot do that for all.
 *
 * <p>Allocates nothing on the heap. Never waits if {@link Journal#hasRoomFor} was asked before the locks were taken.
 */
public final class Appender implements ChangeSink {
    /** After so many frames in a row, an appender takes itself to be alone. */
    static final int FRAMES_UNTIL_ALONE = 256;

    private final Journal journal;
    private final Ring ring;
    private final LargeFrames large;
    private final long claimWord;
    private final Checksum checksum;

    private int framesUntilAlone;
    private boolean grouping;
    private long scratch;
    private long scratchBytes = 2L * Frame.INLINE_MAX;
    private long used;
    private long endPosition;

    Appender(Journal journal, Ring ring, LargeFrames large, long start) {
        this.journal = journal;
        this.ring = ring;
        this.large = large;
        claimWord = ring.addAppender();
        checksum = ring.newChecksum();
        endPosition = start;
    }

    /** Starts a group. */
    public void beginGroup() {
        if (grouping) {
            throw new IllegalStateException("a group has begun already");
        }
        grouping = true;
        used = Frame.HEADER;
    }

    /** Appends the group, unless it has no effects. */
    public void endGroup() {
        if (!grouping) {
            throw new IllegalStateException("no group has begun");
        }
        grouping = false;
        if (used == Frame.HEADER) {
            return;
        }
        long length = used + Frame.TRAILER;
        if (length <= Frame.INLINE_MAX) {
            long word = Frame.word(length);
            long position = ring.claim(claimWord, endPosition, Frame.padded(length));
            long frame = ring.address(position);
            Memory.putLong(frame + Frame.padded(length) - 8, 0);
            Memory.copy(scratch + 16, frame + 16, used - 16);
            finish(position, frame, word);
        } else {
            // The scratch memory becomes the frame, and the next group gets new memory.
            long frame = scratch;
            long bytes = scratchBytes;
            scratch = 0;
            scratchBytes = 2L * Frame.INLINE_MAX;
            appendLarge(frame, bytes, length);
        }
    }

    @Override
    public void changed(Change change) {
        long size = Effects.size(change);
        if (grouping) {
            reserve(size);
            Effects.write(change, scratch + used);
            used += size;
            return;
        }
        long length = Frame.HEADER + size + Frame.TRAILER;
        if (length <= Frame.INLINE_MAX) {
            long word = Frame.word(length);
            long position = ring.claim(claimWord, endPosition, Frame.padded(length));
            long frame = ring.address(position);
            Memory.putLong(frame + Frame.padded(length) - 8, 0);
            Effects.write(change, frame + Frame.HEADER);
            finish(position, frame, word);
        } else {
            long bytes = Frame.padded(length);
            long frame = large.allocate(bytes);
            Effects.write(change, frame + Frame.HEADER);
            appendLarge(frame, bytes, length);
        }
    }

    /**
     * Returns the position after the last append. Once this position is synced, all changes of this thread are on the
     * disk.
     */
    public long endPosition() {
        return endPosition;
    }

    /** Frees the thread's own memory. No group may be open. */
    public void close() {
        if (scratch != 0) {
            large.free(scratch, scratchBytes);
            scratch = 0;
        }
    }

    private void finish(long position, long frame, long word) {
        Memory.putLong(frame, word);
        Memory.putLong(frame + 8, position);
        framesUntilAlone = position == endPosition ? Math.max(0, framesUntilAlone - 1) : FRAMES_UNTIL_ALONE;
        if (framesUntilAlone == 0 || Frame.isLarge(word)) { // a large frame's checksum would keep the locks too long
            ring.commit(claimWord);
        } else {
            ring.sealAndCommit(claimWord, checksum);
        }
        endPosition = position + Frame.span(word);
        journal.appended();
    }

    private void appendLarge(long bytesAt, long bytes, long length) {
        long word = Frame.word(length);
        long position = ring.claim(claimWord, endPosition, Frame.LARGE_SPAN);
        large.appended(bytes);
        clearPadding(bytesAt, length);
        Memory.putLong(bytesAt, word);
        Memory.putLong(bytesAt + 8, position);
        long reference = ring.address(position);
        Memory.putLong(reference + 16, bytesAt);
        Memory.putLong(reference + 24, bytes);
        finish(position, reference, word);
    }

    private static void clearPadding(long frame, long length) {
        for (long i = length; i < Frame.padded(length); i++) {
            Memory.putByte(frame + i, 0);
        }
    }

    /** Makes room in the scratch memory for another effect, its trailer and the padding. */
    private void reserve(long size) {
        long needed = used + size + 16;
        if (scratch != 0 && needed <= scratchBytes) {
            return;
        }
        long wider = Math.max(scratchBytes, Long.highestOneBit(needed) << 1);
        long address = large.allocate(wider);
        if (scratch != 0) {
            Memory.copy(scratch, address, used);
            large.free(scratch, scratchBytes);
        }
        scratch = address;
        scratchBytes = wider;
    }
}
