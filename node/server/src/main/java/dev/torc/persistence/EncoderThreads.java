package dev.torc.persistence;

import dev.torc.snapshot.Snapshot;
import dev.torc.transport.thread.Joining;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Threads that encode, compress and sum a snapshot, so that the thread that saves has only to write. They inherit its
 * priority. If event loops take no part, they also copy the records.
 */
final class EncoderThreads implements AutoCloseable {
    /** More threads would only wait for the file. */
    private static final int THREADS_MAX = 8;

    /** A snapshot in the background has one of these threads for so many event loops. */
    private static final int LOOPS_PER_THREAD = 4;

    /** Less data is saved before further threads pay. */
    private static final long BYTES_MIN = 32 << 20;

    /** How long a thread sleeps if nobody wakes it. */
    private static final long NAP_MS = 10;

    private final List<Thread> threads = new ArrayList<>();
    private final Semaphore work = new Semaphore(0);
    private final int count;
    private volatile boolean closed;
    private volatile @Nullable Throwable failure;

    /** @param count 0 leaves all work to the thread that saves */
    EncoderThreads(int count) {
        this.count = count;
    }

    /** Returns how many threads a snapshot gets. One in the background leaves most cores to the clients. */
    static int countFor(int eventLoops, boolean inBackground, long dataBytes) {
        int wanted = inBackground ? eventLoops / LOOPS_PER_THREAD : eventLoops - 1;
        return dataBytes < BYTES_MIN ? 0 : Math.min(wanted, THREADS_MAX);
    }

    void start(Snapshot snapshot, CopySlices slices) {
        for (int i = 1; i <= count; i++) {
            threads.add(Thread.ofPlatform().name("torc-save-" + i).daemon().start(() -> run(snapshot, slices)));
        }
    }

    private void run(Snapshot snapshot, CopySlices slices) {
        try {
            while (!closed) {
                boolean serialised = snapshot.serialise();
                if (serialised) {
                    slices.wakeSaver();
                }
                if (!slices.fetch() && !serialised) {
                    var _ = work.tryAcquire(NAP_MS, TimeUnit.MILLISECONDS);
                }
            }
        } catch (InterruptedException | RuntimeException | Error e) {
            failure = e;
        }
    }

    /** Wakes a thread, because there are new copies or a free block. Any thread may call this. */
    void wake() {
        if (work.availablePermits() < count) {
            work.release();
        }
    }

    /** @throws IllegalStateException if a thread has failed, which may have lost records */
    void requireIntact() {
        Throwable failed = failure;
        if (failed != null) {
            throw new IllegalStateException("serialising failed: " + failed, failed);
        }
    }

    /** Returns when no thread uses the snapshot any more. */
    @Override
    public void close() {
        closed = true;
        work.release(count);
        threads.forEach(Joining::await);
    }
}
