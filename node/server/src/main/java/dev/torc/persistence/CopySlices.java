package dev.torc.persistence;

import dev.torc.snapshot.Snapshot;
import dev.torc.transport.thread.SliceSize;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Copies the records of a snapshot in small slices. The event loops do it between their connections' turns. The thread
 * that saves has a low priority: if the system took its core away while it had a partition locked, the loops would wait
 * for it.
 *
 * <p>That thread copies records itself only if no loop comes, because all run long commands or have ended, or if it is
 * an event loop itself.
 */
final class CopySlices {
    /** Least bytes of records in a slice. */
    private static final long BYTES_MIN = 512;

    private static final long BYTES_MAX = 64 << 10;
    private static final long SLICE_NS = 100_000;

    /** How long the saving thread waits for a loop. An idle loop comes at once. */
    static final long PATIENCE_NS = 20_000_000;

    /** How many slices the saving thread copies when no loop has come, before it looks for one again. */
    private static final int SLICES_ALONE = 8;

    /** How long the saving thread waits if only others have records left to copy. */
    private static final long OTHERS_NS = 1_000_000;

    private final Snapshot snapshot;
    private final @Nullable Runnable callLoop;
    private final Runnable onRoom;
    private final long patienceNs;
    private final SliceSize size = new SliceSize(BYTES_MIN, BYTES_MAX, SLICE_NS);

    /** Whether a loop was called. It copies until there is no room or nothing left. */
    private volatile boolean called;

    private volatile @Nullable Thread waiting;

    /**
     * @param callLoop has a loop call {@link #copyOne} until there is nothing to do; null if loops take no part
     * @param onRoom called when commands that write need not wait
     */
    CopySlices(Snapshot snapshot, @Nullable Runnable callLoop, Runnable onRoom) {
        this(snapshot, callLoop, onRoom, PATIENCE_NS);
    }

    CopySlices(Snapshot snapshot, @Nullable Runnable callLoop, Runnable onRoom, long patienceNs) {
        this.snapshot = snapshot;
        this.callLoop = callLoop;
        this.onRoom = onRoom;
        this.patienceNs = patienceNs;
    }

    /** Copies a slice, on a loop between its turns. Returns whether there may be more to copy at once. */
    boolean copyOne() {
        if (callLoop == null) {
            return false;
        }
        long startNs = System.nanoTime();
        boolean copied = took(snapshot.copyIfFree(size.units()), startNs);
        if (!copied) {
            called = false;
        }
        wakeSaver();
        return copied;
    }

    /** Ends {@link #await}, because there may be something to serialise or to write. */
    void wakeSaver() {
        LockSupport.unpark(waiting);
    }

    /** Gets more copies for {@link EncoderThreads}, from a loop or on the calling thread. Returns whether it copied. */
    boolean fetch() {
        if (callLoop != null) {
            wish();
            return false;
        }
        long startNs = System.nanoTime();
        return !snapshot.hasCopies() && took(snapshot.copy(size.units()), startNs);
    }

    private boolean took(long bytes, long startNs) {
        if (bytes > 0) {
            size.took(System.nanoTime() - startNs);
        }
        letWrite();
        return bytes >= 0;
    }

    /** Calls a loop if there is much room to copy into. Called by threads that serialise. */
    void wish() {
        Runnable call = callLoop;
        if (call != null && !called && snapshot.wantsCopies()) {
            called = true;
            call.run();
        }
    }

    /** Waits until there is something to serialise or to write, or for a moment. Called by the thread that saves. */
    void await() {
        waiting = Thread.currentThread();
        if (callLoop != null) {
            awaitLoop();
        }
        if (!hasWork()) {
            copyHere();
        }
        waiting = null;
    }

    private void awaitLoop() {
        long endNs = System.nanoTime() + patienceNs;
        long leftNs = patienceNs;
        while (leftNs > 0 && !hasWork() && !Thread.currentThread().isInterrupted()) {
            wish();
            LockSupport.parkNanos(this, leftNs);
            leftNs = endNs - System.nanoTime();
        }
    }

    private void copyHere() {
        boolean more = true;
        for (int i = 0; more && i < SLICES_ALONE; i++) {
            long startNs = System.nanoTime();
            more = took(snapshot.copy(size.units()), startNs);
        }
        if (!hasWork()) {
            LockSupport.parkNanos(this, OTHERS_NS);
        }
    }

    private boolean hasWork() {
        return snapshot.hasCopies() || snapshot.isWritable();
    }

    /** Lets the commands go on that wait for room in the snapshot's buffer, if there is some. */
    void letWrite() {
        if (snapshot.hasRoom()) {
            onRoom.run();
        }
    }
}
