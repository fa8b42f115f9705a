package dev.torc.journal;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import dev.torc.memory.Scratch;
import dev.torc.storage.Storage;
import dev.torc.storage.StorageFile;
import java.io.Closeable;
import java.io.IOException;

/**
 * Reads and checks a file's frames one after the other. Needs at most 1 MiB of memory, or the size of the largest
 * frame.
 */
final class SegmentCursor implements Closeable {
    /** The result of a step. */
    enum Step {
        /** A complete frame. */
        FRAME,
        /**
         * The end of the file, directly after a frame. Only the zeros of a file that was written in blocks may follow.
         */
        END,
        /** Invalid bytes. {@link #problem} describes them. */
        BAD
    }

    /** Returns the number of valid bytes in a file. */
    interface Size {
        long of(StorageFile file) throws IOException;
    }

    private static final long BUFFER = 1 << 20;

    private final LogSegment segment;
    private final Scratch memory;
    private final StorageFile file;
    private final Size size;

    /**
     * The last known size of the file. It is only read again if more bytes are needed, because a system call for each
     * frame would take half of a replay's time.
     */
    private long fileBytes;

    private long buffer;
    private long bufferBytes;
    private Checksum checksum;
    private long bufferedFrom;
    private long buffered;

    private long offset;
    private long next = LogSegment.HEADER;
    private EpochTable epochs = EpochTable.EMPTY;
    private String problem = "";

    /** @param size number of valid bytes, which may grow; later bytes are ignored */
    SegmentCursor(Storage storage, LogSegment segment, PageHeap pages, Size size) throws IOException {
        this(storage.open(segment.name()), segment, pages, size);
    }

    /** Closing the cursor closes the segment's file. */
    SegmentCursor(StorageFile file, LogSegment segment, PageHeap pages, Size size) throws IOException {
        this.segment = segment;
        this.memory = new Scratch(pages);
        this.size = size;
        this.file = file;
        fileBytes = size.of(file);
        bufferBytes = Math.clamp(fileBytes, LogSegment.HEADER, BUFFER);
        buffer = memory.room(bufferBytes);
        checksum = new Checksum(buffer, bufferBytes);
    }

    LogSegment segment() {
        return segment;
    }

    /** Returns the problem with the file's header, or an empty string. */
    String problemOfHeader() throws IOException {
        if (!load(0, LogSegment.HEADER_V1)) {
            return "header of " + fileBytes + " bytes (expected: " + LogSegment.HEADER + ")";
        }
        int bytes = LogSegment.headerBytes(buffer);
        if (!load(0, bytes)) {
            return "header of " + fileBytes + " bytes (expected: " + bytes + ")";
        }
        String wrong = segment.problemOfHeader(buffer, checksum);
        if (wrong.isEmpty()) {
            next = bytes;
            epochs = LogSegment.epochs(buffer);
        }
        return wrong;
    }

    /** Returns the epochs in the header, which must be valid. */
    EpochTable epochs() {
        return epochs;
    }

    /**
     * Reads what comes after the last frame.
     *
     * @param position position that a frame there must have
     */
    Step next(long position) throws IOException {
        offset = next;
        long left = bytesFrom(offset, 8);
        if (left == 0) {
            return Step.END;
        }
        if (!load(offset, 8)) {
            return bad("frame of " + left + " bytes (expected: whole ones)");
        }
        if (Memory.getLong(frame()) == 0 && isZeros(offset, Storage.BLOCK - 1)) {
            return Step.END;
        }
        long bytes = Frame.padded(Frame.length(Memory.getLong(frame())));
        left = bytesFrom(offset, bytes);
        String wrong = Frame.problemOfWord(Memory.getLong(frame()), left);
        if (!wrong.isEmpty()) {
            return bad(wrong);
        }
        if (!load(offset, bytes)) {
            return bad("frame of " + left + " bytes (expected: " + bytes + ")");
        }
        wrong = Frame.problem(frame(), position, checksum);
        if (!wrong.isEmpty()) {
            return bad(wrong);
        }
        next = offset + bytes;
        return Step.FRAME;
    }

    /**
     * Lets a replay take all frames that are in order, and moves behind them. The header must be valid.
     *
     * @param from frames before this position are only checked
     * @param end frames from this position on are not read
     * @return the position behind the frames
     */
    long replay(Replay to, long from, long end, JournalScan.Progress progress) throws IOException {
        SegmentReplay.Place first = new SegmentReplay.Place(next, segment.firstPosition(), offset);
        SegmentReplay.Place reached = new SegmentReplay(to, file, first, from, end, progress).run();
        next = reached.offset();
        offset = reached.lastFrame();
        return reached.position();
    }

    /** Returns whether the file has no frame, and at most part of a header. */
    boolean isBlank() throws IOException {
        return !load(0, LogSegment.HEADER_V1 + 8) || LogSegment.isUnfinishedHeader(buffer, fileBytes);
    }

    /** Returns whether only zeros follow in the file, and at most {@code most}. */
    private boolean isZeros(long from, long most) throws IOException {
        long left = bytesFrom(from, most + 1);
        if (left > most || !load(from, left)) {
            return false;
        }
        for (long at = buffer + from - bufferedFrom, end = at + left; at < end; at++) {
            if (Memory.getByte(at) != 0) {
                return false;
            }
        }
        return true;
    }

    /** Ends the file at an offset. The rest is ignored. */
    void tornAt(long at, String what) {
        offset = at;
        problem = what;
    }

    private Step bad(String what) {
        problem = what;
        return Step.BAD;
    }

    /** Returns the address of the frame that {@link #next} found. It is valid until the next call. */
    long frame() {
        return buffer + offset - bufferedFrom;
    }

    /** Returns the offset of the last step in the file. */
    long offset() {
        return offset;
    }

    String problem() {
        return problem;
    }

    long fileBytes() {
        return fileBytes;
    }

    /**
     * Returns whether a later valid frame proves that the bad place was once synced. Then the place is damaged, and not
     * only the incomplete end after a power failure.
     */
    boolean isProvedSyncedLater(long position) throws IOException {
        for (long at = offset + 8; load(at, Frame.HEADER); at += 8) {
            long word = Memory.getLong(buffer + at - bufferedFrom);
            long found = Memory.getLong(buffer + at - bufferedFrom + 8);
            if (found > position
                    && Frame.problemOfWord(word, fileBytes - at).isEmpty()
                    && load(at, Frame.padded(Frame.length(word)))
                    && Frame.problem(buffer + at - bufferedFrom, found, checksum)
                            .isEmpty()
                    && Frame.syncedBefore(buffer + at - bufferedFrom) > position) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the number of bytes in the file from an offset on. The result is only exact if it is less than
     * {@code wanted}.
     */
    private long bytesFrom(long from, long wanted) throws IOException {
        if (fileBytes - from < wanted) {
            fileBytes = size.of(file);
        }
        return fileBytes - from;
    }

    /** Reads bytes of the file into the buffer. Returns false if the file is shorter. */
    private boolean load(long from, long bytes) throws IOException {
        if (from >= bufferedFrom && from + bytes <= bufferedFrom + buffered) {
            return true;
        }
        if (bytesFrom(from, bytes) < bytes) {
            return false;
        }
        if (bytes > bufferBytes) {
            bufferBytes = bytes;
            buffer = memory.room(bufferBytes);
            checksum = new Checksum(buffer, Math.min(bufferBytes, Integer.MAX_VALUE));
        }
        buffered = file.read(from, buffer, Math.min(bufferBytes, fileBytes - from));
        bufferedFrom = from;
        return bytes <= buffered;
    }

    @Override
    public void close() throws IOException {
        memory.close();
        file.close();
    }
}
