package dev.torc.feed;

import dev.torc.journal.Effects;
import dev.torc.journal.EpochTable;
import dev.torc.journal.FrameHandler;
import dev.torc.journal.Journal;
import dev.torc.journal.JournalReader;
import dev.torc.journal.PositionGoneException;
import dev.torc.links.Buffer;
import dev.torc.store.Change;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.KeySelection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The replication stream: a server's changes from a position, preceded by a full sync if needed. Replicas, slot
 * migrations, tools, relays and CLIENT MISSED all read it, and differ only in how they encode it.
 *
 * <p><b>Why the sync is consistent.</b> It scans the keys in hash order, or another {@link CopyOrder}.
 * {@link RangeSource} reads a slice and the journal's end under the same lock, so the slice reflects exactly the
 * changes before that position. The feed emits the frames up to the position, then the slice. The target applies only
 * changes to keys that it has already received, so after the last slice it has everything as of the last position.
 * {@link StripedSource} preserves this order across threads.
 *
 * <p>A feed never delays a write. If it falls out of the backlog, it throws {@link PositionGoneException}, and its
 * reader needs a new full sync.
 *
 * <p>Not thread-safe.
 */
public final class Feed implements AutoCloseable {
    /** Result of {@link #readAtHand}: the next frame needs {@link #read}. */
    public static final int NOT_AT_HAND = JournalReader.NOT_AT_HAND;

    /** How long to wait for an appender that has claimed a frame but not written it. */
    public static final long COMMIT_WAIT_NS = 20_000;

    /** Number of bytes of changes after which a reader sends a message. */
    public static final long MESSAGE = 256 << 10;

    /** Receives the journal's frames in order, like a {@link FrameHandler}. */
    @FunctionalInterface
    public interface Frames {
        void frame(long frame, long length, long position, long nextPosition) throws IOException;
    }

    /** Receives the slices of a copy. */
    @FunctionalInterface
    public interface Slices {
        /**
         * @param slice has the layout that {@link RangeSource} shows; the receiver may change it
         * @param keys how many keys the copy has reached
         */
        void slice(Buffer slice, long keys) throws IOException;
    }

    /** Receives the slices of a copy like {@link Slices}. Their memory is valid during the call. */
    @FunctionalInterface
    public interface SliceBytes {
        void slice(long address, long length, long keys) throws IOException;
    }

    private final Journal journal;
    private final JournalReader reader;
    private final Effects effects = new Effects();
    private final FrameHandler handler = this::handOut;
    private final Thread thread = Thread.currentThread();
    private final Runnable unpark = () -> LockSupport.unpark(thread);
    private Frames receiver = (frame, length, position, next) -> {};

    /** Orders the keys while a copy runs; otherwise null. */
    private @Nullable Hasher copyOrder;

    /** The lowest hash that the running copy has not handed out, unsigned. */
    private long uncopied;

    /** Opens a feed for the calling thread. */
    public Feed(Journal journal, long position) throws PositionGoneException {
        this.journal = journal;
        this.reader = journal.reader(position);
    }

    /** Returns whether a feed can begin at a position, which may come from another machine. */
    public static boolean canBeginAt(Journal journal, long position) throws IOException {
        return canBeginAt(journal, position, position, _ -> true);
    }

    /** Returns whether a feed can begin at a position, and all frames from there to {@code end} pass a test. */
    public static boolean canBeginAt(Journal journal, long position, long end, LongPredicate fits) throws IOException {
        if (position < 0) {
            return false;
        }
        boolean[] allFit = {true};
        try (Feed feed = new Feed(journal, position)) {
            // Only a read tells whether a frame begins at the position.
            long upTo = Math.min(journal.endPosition(), Math.max(end, position + 1));
            feed.readUpTo(upTo, (frame, _, at, _) -> allFit[0] &= at >= end || fits.test(frame), () -> allFit[0]);
            return allFit[0];
        } catch (PositionGoneException e) {
            return false;
        }
    }

    // ---- where it is

    /** Returns the position of the next frame. */
    public long position() {
        return reader.position();
    }

    /** Returns how many bytes of the journal are still to be read. */
    public long bytesBehind() {
        return journal.bytesAt(journal.endPosition()) - journal.bytesAt(position());
    }

    /**
     * Must be called between reading and sending. A target must not take frames of a new epoch for those of the old
     * one.
     *
     * @param epochs the journal's epochs when the reader chose its first position
     * @throws IOException if another epoch has begun
     */
    public static void requireEpoch(Journal journal, EpochTable epochs) throws IOException {
        if (!journal.epochs().newest().equals(epochs.newest())) {
            throw new IOException("another epoch has begun");
        }
    }

    // ---- the copy

    /**
     * Hands out the keys of some ranges in slices, and the journal's frames between them.
     *
     * @param keys the keys that are wanted
     * @param ranges in the order of the copy, which must ascend for {@link #select}; the target has the keys before the
     *     first one already, or does not want them
     */
    public void copy(Keyspace keyspace, KeySelection keys, List<HashRange> ranges, Frames frames, Slices slices)
            throws IOException, PositionGoneException {
        if (ranges.isEmpty()) {
            return;
        }
        copyOrder = keyspace.hasher();
        uncopied = ranges.getFirst().first();
        try (RangeSource source = new RangeSource(keyspace, keys, ranges);
                Buffer slice = new Buffer(keyspace.pages())) {
            while (!source.isComplete()) {
                slice.clear();
                readUpTo(source.next(slice, journal::endPosition), frames);
                uncopied = source.done() + 1;
                copyOrder = source.isWalked() ? null : copyOrder;
                slices.slice(slice, source.keys());
            }
        }
    }

    /**
     * Hands out the keys of all slots like {@link #copy}, but workers read the order's stripes side by side. The target
     * has to pick the changes itself: {@link #select} does not know how far this copy is.
     */
    public void copyInStripes(
            Keyspace keyspace,
            CopyOrder order,
            List<HashRange> ranges,
            Executor workers,
            Frames frames,
            SliceBytes slices)
            throws IOException, PositionGoneException {
        StripedSource.Receiver receiver = (position, address, length, keys) -> {
            readUpTo(position, frames);
            slices.slice(address, length, keys);
        };
        try (StripedSource source = new StripedSource(keyspace, journal::endPosition, workers, receiver)) {
            source.copy(order, ranges);
        }
    }

    /**
     * Appends the effects of a frame that concern selected keys, without those on keys that the copy has yet to bring.
     *
     * @param keyless says which effects without a key are wanted
     */
    public void select(long frame, KeySelection keys, Predicate<Change> keyless, Buffer to) {
        for (effects.of(frame); effects.hasNext(); ) {
            long from = effects.address();
            boolean wanted;
            if (effects.concernsAllKeys()) {
                wanted = keyless.test(effects.next());
            } else if (keys.mayHave(effects.db(), effects.slot())) {
                Change change = effects.next();
                wanted = keys.has(change.db(), change.slot(), change.key(), change.keyLength()) && isCopied(change);
            } else {
                wanted = false;
                effects.skip();
            }
            if (wanted) {
                to.append(from, effects.address() - from);
            }
        }
    }

    private boolean isCopied(Change change) {
        return copyOrder == null
                || Long.compareUnsigned(copyOrder.hash(change.key(), change.keyLength()), uncopied) < 0;
    }

    // ---- changes

    /** Hands out the next frames, about {@link #MESSAGE} bytes at most. Returns their number, which may be 0. */
    public int read(Frames to) throws IOException, PositionGoneException {
        return poll(to, Long.MAX_VALUE, true);
    }

    /**
     * Like {@link #read}, for an event loop: returns {@link #NOT_AT_HAND} rather than wait for a disk or a long copy.
     */
    public int readAtHand(Frames to) throws IOException, PositionGoneException {
        return poll(to, Long.MAX_VALUE, false);
    }

    /** Hands out all frames before a position that the journal has reached, and none behind it. */
    public void readUpTo(long end, Frames to) throws IOException, PositionGoneException {
        readUpTo(end, to, () -> true);
    }

    /** Like the other method of this name, but stops early if {@code goesOn} says so. */
    public void readUpTo(long end, Frames to, BooleanSupplier goesOn) throws IOException, PositionGoneException {
        while (position() < end && goesOn.getAsBoolean()) {
            if (poll(to, end, true) == 0) {
                LockSupport.parkNanos(this, COMMIT_WAIT_NS);
            }
        }
    }

    private int poll(Frames to, long end, boolean mayWait) throws IOException, PositionGoneException {
        receiver = to;
        try {
            return mayWait ? reader.poll(handler, end) : reader.pollAtHand(handler);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private void handOut(long frame, long length, long position, long nextPosition) {
        try {
            receiver.frame(frame, length, position, nextPosition);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until there may be more frames, the time is over, or somebody unparks the feed's thread. */
    public void await(long mostNs) {
        LockSupport.parkNanos(this, wakeWhenMore(unpark) ? mostNs : COMMIT_WAIT_NS);
    }

    /** Runs a very short task after the next append: {@link JournalReader#wakeWhenMore}. */
    public boolean wakeWhenMore(Runnable task) {
        return reader.wakeWhenMore(task);
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
