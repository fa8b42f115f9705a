package dev.torc.journal;

import dev.torc.memory.Memory;
import dev.torc.store.Keyspace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/**
 * Frames that a replica has received and not applied. Workers check them, and apply them together in {@link Lanes}.
 *
 * <p>The calling thread holds the locks of all partitions while the lanes run, and appends the frames to the journal
 * before it releases them. Readers and snapshots therefore always see a single position, and the journal's end is never
 * ahead of the data. A batch has at most one message for each worker, which keeps their wait short.
 *
 * <p>Not thread-safe.
 */
public final class FrameBatch implements AutoCloseable {
    /** A longer message is not worth its copy: it has few frames, or only one. */
    private static final long MESSAGE_MAX = Replay.CHUNK_BYTES;

    /** Checks and applies frames one after the other. */
    @FunctionalInterface
    public interface OneByOne {
        void apply(long frames, long length) throws IOException;
    }

    private final Keyspace keyspace;
    private final Executor executor;
    private final Lanes lanes;
    private final List<Message> all = new ArrayList<>();
    private int count;
    private long bytes;

    /** @param workers number of the executor's threads */
    public FrameBatch(Keyspace keyspace, Executor executor, int workers) {
        this.keyspace = keyspace;
        this.executor = executor;
        this.lanes = Lanes.underLocks(keyspace, executor, workers);
        for (int i = 0; i < workers; i++) {
            all.add(new Message());
        }
    }

    public boolean isEmpty() {
        return count == 0;
    }

    public boolean isFull() {
        return count == all.size();
    }

    /** Returns how many messages one worker had to apply alone. */
    long barriers() {
        return lanes.barriers();
    }

    /** Takes a copy of a message's unchecked frames. Returns false if there is no room here or in the journal. */
    public boolean add(long frames, long length, ReplicaAppender to) {
        if (isFull() || length > MESSAGE_MAX || !to.hasRoomFor(bytes + length, 0)) {
            return false;
        }
        all.get(count).take(frames, length);
        count++;
        bytes += length;
        return true;
    }

    /**
     * Applies all messages and appends them to the journal. The batch is empty afterwards, even after a failure.
     *
     * @param otherwise gets the messages if a frame is not in order, or if the journal has no room for the large ones.
     *     So only one place tells what is wrong, and waits for room
     */
    public void apply(ReplicaAppender to, long nowMs, OneByOne otherwise) throws IOException {
        List<Message> messages = all.subList(0, count);
        try {
            if (fit(messages, to)) {
                applyTogether(messages, to, nowMs);
            } else {
                for (Message message : messages) {
                    otherwise.apply(message.address, message.length);
                }
            }
        } finally {
            clear();
        }
    }

    private static boolean fit(List<Message> messages, ReplicaAppender to) {
        long position = to.end();
        long largeBytes = 0;
        for (Message message : messages) {
            if (!message.isValid.join() || message.position != position) {
                return false;
            }
            position = message.end;
            largeBytes += message.largeBytes;
        }
        return to.hasRoomFor(position - to.end(), largeBytes);
    }

    private void applyTogether(List<Message> messages, ReplicaAppender to, long nowMs) {
        List<EffectChunk> chunks =
                messages.stream().map(message -> message.chunk).toList();
        keyspace.lockAll();
        try {
            lanes.apply(chunks, nowMs).join();
            for (Message message : messages) {
                to.appendChecked(message.address, message.length);
            }
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        } finally {
            keyspace.unlockAll();
        }
        keyspace.moveSurplus();
    }

    private void clear() {
        for (Message message : all.subList(0, count)) {
            message.isValid.join();
            message.chunk.clear();
        }
        count = 0;
        bytes = 0;
    }

    /** Drops the messages, and frees all memory. */
    @Override
    public void close() {
        clear();
        all.forEach(message -> message.chunk.free());
    }

    private final class Message {
        final EffectChunk chunk = lanes.newChunk();
        final FrameCheck check = new FrameCheck(keyspace.databases());
        CompletableFuture<Boolean> isValid = CompletableFuture.completedFuture(false);
        long address;
        long length;

        // What the check has found.
        long position;
        long end;
        long largeBytes;

        void take(long frames, long size) {
            address = chunk.memory().room(size);
            length = size;
            Memory.copy(frames, address, size);
            isValid = isValid.thenApplyAsync(_ -> check(), executor).exceptionally(_ -> false);
        }

        private boolean check() {
            if (length < Frame.HEADER) {
                return false;
            }
            position = Frame.position(address);
            end = position;
            largeBytes = 0;
            try {
                for (long at = address; at < address + length; ) {
                    long size = check.frame(at, address + length - at, end);
                    long word = Memory.getLong(at);
                    chunk.add(at + Frame.HEADER, Frame.length(word) - Frame.HEADER - Frame.TRAILER);
                    end += Frame.span(word);
                    largeBytes += Frame.isLarge(word) ? size : 0;
                    at += size;
                }
                return true;
            } catch (BadFrameException e) {
                return false;
            }
        }
    }
}
