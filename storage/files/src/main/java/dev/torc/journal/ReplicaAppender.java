package dev.torc.journal;

import dev.torc.memory.Memory;

/**
 * Appends a primary's frames to a replica's log, at the positions that they have there. Nobody else may append
 * meanwhile, so the keyspace has no sink.
 *
 * <p>For each frame, call {@link #check} and {@link #hasRoom}. Then lock the partitions that the frame concerns, apply
 * its effects, and call {@link #append}. So a thread that has locked all partitions finds data that agrees with
 * {@link Journal#endPosition}, and no reader sees half of a group.
 *
 * <p>The primary's synced position says nothing about this disk. So the log writes this part of each frame anew when it
 * publishes the frame.
 *
 * <p>Not thread-safe.
 */
public final class ReplicaAppender {
    private final Journal journal;
    private final Ring ring;
    private final LargeFrames large;
    private final FrameCheck check;
    private final long claimWord;

    private long end;

    /** The frame that was checked last, or 0 if there is none or it was appended. */
    private long checked;

    /** @param databases number of databases in the keyspace */
    ReplicaAppender(Journal journal, Ring ring, LargeFrames large, long claimWord, int databases) {
        this.journal = journal;
        this.ring = ring;
        this.large = large;
        this.check = new FrameCheck(databases);
        this.claimWord = claimWord;
        end = journal.endPosition();
    }

    /** Returns the position that the next frame must have. */
    public long end() {
        return end;
    }

    /**
     * Checks a frame, which may come from an attacker. {@link #append} then takes it, so its bytes must stay until
     * then.
     *
     * @param available number of bytes from the frame on
     * @return the size of the frame in files and messages: its length and the padding to a multiple of 8
     * @throws BadFrameException if this is not the next frame
     */
    public long check(long frame, long available) throws BadFrameException {
        checked = 0;
        long bytes = check.frame(frame, available, end);
        checked = frame;
        return bytes;
    }

    /**
     * Returns whether {@link #append} would not wait. Must be checked before partitions are locked. If there is no
     * room, check again a moment later.
     */
    public boolean hasRoom() {
        long word = Memory.getLong(checkedFrame());
        return hasRoomFor(Frame.span(word), Frame.isLarge(word) ? Frame.padded(Frame.length(word)) : 0);
    }

    /** Like {@link #hasRoom}, for frames with this span, of which the large ones have so many bytes. */
    boolean hasRoomFor(long span, long largeBytes) {
        boolean has = end + span <= ring.limit() && (largeBytes == 0 || large.hasRoomFor(largeBytes));
        if (!has) {
            journal.appended(); // the journal's thread may be waiting
        }
        return has;
    }

    /** Appends frames that a {@link FrameCheck} has found to be the next ones. */
    void appendChecked(long frames, long length) {
        for (long at = frames; at < frames + length; at += Frame.padded(Frame.length(Memory.getLong(at)))) {
            checked = at;
            append();
        }
    }

    /** Appends the frame that was checked last. */
    public void append() {
        long frame = checkedFrame();
        if (journal.isClosed()) {
            throw new IllegalStateException("the log has ended");
        }
        checked = 0;
        long word = Memory.getLong(frame);
        long bytes = Frame.padded(Frame.length(word));
        long span = Frame.span(word);
        long memory = Frame.isLarge(word) ? copyOf(frame, bytes) : 0;
        long position = ring.claim(claimWord, end, span);
        long to = ring.address(position);
        if (memory == 0) {
            Memory.copy(frame, to, bytes);
        } else {
            Memory.copy(frame, to, 16);
            Memory.putLong(to + 16, memory);
            Memory.putLong(to + 24, bytes);
        }
        ring.commit(claimWord);
        if (position != end) {
            throw new IllegalStateException("frame at position " + position + " (expected: " + end
                    + "; somebody else has appended to a replica's log)");
        }
        end = position + span;
        journal.appended();
    }

    private long copyOf(long frame, long bytes) {
        long memory = large.allocate(bytes);
        large.appended(bytes);
        Memory.copy(frame, memory, bytes);
        return memory;
    }

    private long checkedFrame() {
        if (checked == 0) {
            throw new IllegalStateException("no frame was checked");
        }
        return checked;
    }

    /**
     * Replaces the epochs by those of the primary. Called when both have agreed on a position to continue from, and
     * before the first frame of each new epoch.
     *
     * @throws BadFrameException if the epochs do not fit this log
     */
    public void epochs(EpochTable primarys) throws BadFrameException {
        EpochTable mine = journal.epochs();
        // After a full sync that ends where the primary's first epoch begins, this log has no history to contradict.
        boolean hasHistory = end > 0 && !mine.entries().isEmpty();
        if (hasHistory && EpochTable.commonPosition(mine, end, primarys, Long.MAX_VALUE) != end) {
            throw new BadFrameException(
                    "epochs " + primarys + " (expected: a log that goes on from " + mine + " at position " + end + ")");
        }
        journal.adoptEpochs(primarys);
    }
}
