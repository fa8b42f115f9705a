package dev.torc.journal;

import dev.torc.memory.Memory;
import dev.torc.storage.StorageFile;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/**
 * Has the workers of a {@link Replay} read and check the frames of one journal file. It stops before the first frame
 * that is not in order, and leaves it to {@link JournalScan} to say what is wrong there.
 *
 * <p>The file is cut into ranges of one size, and a range owns the frames that begin in it. Only the range before it
 * knows where the first one begins. So a worker reads its range, waits for that place, steps from length to length and
 * passes the next place on. Then it checks its frames. Only the steps are done one after the other.
 *
 * <p>Damage is found twice, by a worker and then by the scan. In return, the rules that tell it from a torn tail exist
 * only once.
 */
final class SegmentReplay {
    /**
     * The start of a frame: its offset in the file and its position in the journal.
     *
     * @param lastFrame offset of the last frame whose length was read
     */
    record Place(long offset, long position, long lastFrame) {}

    private final Replay replay;
    private final StorageFile file;
    private final long fileBytes;
    private final long from;
    private final long end;
    private final JournalScan.Progress progress;
    private Place reached;

    /**
     * @param first the file's first frame
     * @param from frames before this position are only checked
     * @param end frames from this position on are not read
     */
    SegmentReplay(Replay replay, StorageFile file, Place first, long from, long end, JournalScan.Progress progress)
            throws IOException {
        this.replay = replay;
        this.file = file;
        this.fileBytes = file.size();
        this.reached = first;
        this.from = from;
        this.end = end;
        this.progress = progress;
    }

    /** Returns the place behind the last frame that the replay has taken. */
    Place run() throws IOException {
        CompletableFuture<Place> first = CompletableFuture.completedFuture(reached);
        for (long offset = reached.offset; offset < fileBytes; offset += Replay.CHUNK_BYTES) {
            Range range = new Range(offset, first);
            replay.submit(replay.take(Replay.CHUNK_BYTES), Replay.CHUNK_BYTES, range);
            first = range.following;
        }
        replay.finishReading();
        return reached;
    }

    private final class Range implements Replay.Part {
        private final long offset;
        private final CompletableFuture<Place> first;
        private final CompletableFuture<Place> following = new CompletableFuture<>();
        private final Effects checked = new Effects();
        private long address;
        private long length;

        // The place behind the frames that are in order, and how much of them is to be applied.
        private long goodOffset;
        private long goodPosition;
        private long frames;
        private long effects;
        private long bytes;

        Range(long offset, CompletableFuture<Place> first) {
            this.offset = offset;
            this.first = first;
        }

        @Override
        public void read(EffectChunk chunk) throws IOException {
            try {
                address = chunk.memory().room(Replay.CHUNK_BYTES);
                boolean isWithinFrame = first.isDone() && first.join().offset >= offset + Replay.CHUNK_BYTES;
                length = isWithinFrame
                        ? 0
                        : file.read(offset, address, Math.min(Replay.CHUNK_BYTES, fileBytes - offset));
                following.complete(step(first.join()));
            } catch (IOException | RuntimeException | Error e) {
                following.completeExceptionally(e);
                throw e;
            }
            goodOffset = first.join().offset;
            goodPosition = first.join().position;
            Checksum checksum = new Checksum(address, length);
            long endOffset = following.join().offset;
            while (goodOffset < endOffset && take(chunk, checksum)) {}
        }

        /** Returns the first place behind this range, or that of the first length that is not in order. */
        private Place step(Place start) {
            long at = start.offset;
            long position = start.position;
            long lastFrame = start.lastFrame;
            while (at >= offset && at + Long.BYTES <= offset + length && position < end) {
                long word = Memory.getLong(address + at - offset);
                if (!Frame.problemOfWord(word, fileBytes - at).isEmpty()) {
                    break;
                }
                lastFrame = at;
                at += Frame.padded(Frame.length(word));
                position += Frame.span(word);
            }
            return new Place(at, position, lastFrame);
        }

        /** Checks the next frame and adds it to the chunk. Returns false if it is not in order. */
        private boolean take(EffectChunk chunk, Checksum checksum) throws IOException {
            long frame = address + goodOffset - offset;
            long word = Memory.getLong(frame);
            long size = Frame.padded(Frame.length(word));
            if (goodOffset + size > offset + length) {
                frame = complete(chunk, frame, size);
            }
            long next = goodPosition + Frame.span(word);
            if (frame == 0
                    || goodPosition < from && next > from
                    || !Frame.problem(frame, goodPosition, checksum).isEmpty()
                    || !checked.of(frame).problemOfRest().isEmpty()) {
                return false;
            }
            if (goodPosition >= from) {
                if (!replay.hasDatabasesOf(checked)) {
                    return false;
                }
                chunk.add(frame + Frame.HEADER, Frame.length(word) - Frame.HEADER - Frame.TRAILER);
                frames++;
                effects += checked.passed();
                bytes += Frame.length(word);
            }
            goodOffset += size;
            goodPosition = next;
            return true;
        }

        /** Returns a whole copy of the frame that ends behind this range, or 0 if the file has become too short. */
        private long complete(EffectChunk chunk, long frame, long size) throws IOException {
            long known = offset + length - goodOffset;
            long copy = chunk.spare().room(size);
            Memory.copy(frame, copy, known);
            return file.read(offset + length, copy + known, size - known) == size - known ? copy : 0;
        }

        @Override
        public boolean accept() {
            if (first.join().offset != reached.offset) {
                return false; // an earlier frame is not in order
            }
            reached = new Place(goodOffset, goodPosition, following.join().lastFrame);
            progress.passed(frames, effects, bytes);
            return true;
        }
    }
}
