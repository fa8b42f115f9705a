package dev.torc.store.ssd;

import dev.torc.memory.Memory;
import dev.torc.tier.ReadBuffer;
import dev.torc.tier.ReadQueue;
import dev.torc.tier.ValueLog;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Reads values from the SSD, with pooled buffers. Its subclass stores them under their keys. Thread-safe. */
public abstract class SsdReader {
    private final ValueLog log;
    private final Executor readers;
    private final ThreadFetcher threads;
    private final ConcurrentLinkedQueue<ReadBuffer> buffers = new ConcurrentLinkedQueue<>();
    private final ConcurrentLinkedQueue<LoopFetcher> loops = new ConcurrentLinkedQueue<>();

    protected SsdReader(ValueLog log, Executor readers) {
        this.log = log;
        this.readers = readers;
        this.threads = new ThreadFetcher(this, readers);
    }

    /** Returns whether a key still has its value in this place only. */
    protected abstract boolean isOffloaded(Place from);

    /**
     * Makes room for a value that was read, and stores it if its key still needs it. No lock may be held.
     *
     * @param value its address, or 0 if it is lost
     * @param waiters how many commands wait for it
     */
    protected abstract void arrived(Place from, long value, boolean mayOffloadSoon, int waiters);

    /** Deletes a key whose value a snapshot could not read. Returns whether the snapshot may leave the key out. */
    public abstract boolean drop(Place lost);

    public ValueLog log() {
        return log;
    }

    /** Returns the number of values that other threads than the event loops have read for clients. */
    public long threadReads() {
        return threads.reads();
    }

    /**
     * Returns a fetcher that needs no other thread than an event loop's, or null if the drive does not allow that.
     *
     * @param signal event descriptor whose signal makes the loop call {@link LoopFetcher#collect}
     * @param later runs a task on the loop, after the turns of its connections and with no lock held
     */
    public @Nullable LoopFetcher onLoop(int signal, Executor later) {
        ReadQueue queue = log.openQueue(signal);
        if (queue == null) {
            return null;
        }
        LoopFetcher fetcher = new LoopFetcher(this, queue, later);
        loops.add(fetcher);
        return fetcher;
    }

    /** Lets the threads that read close the fetchers of {@link #onLoop}, which waits for the drive. No loop runs. */
    public void endLoops() {
        for (LoopFetcher each = loops.poll(); each != null; each = loops.poll()) {
            readers.execute(each::close);
        }
    }

    /** Returns the fetcher that lets other threads wait for the drive. */
    public Fetcher threads() {
        return threads;
    }

    /**
     * Reads a value without bringing it back, and waits for the SSD.
     *
     * @return its address in the buffer, or 0 if it is lost
     */
    public long read(Place from, ReadBuffer buffer) {
        return log.read(from.position(), from.hash(), from.length(), buffer);
    }

    /** Reads a value into a pooled buffer, and passes its address to a function; 0 if the value is lost. */
    public <T extends @Nullable Object> T read(Place from, LongFunction<T> user) {
        ReadBuffer buffer = take();
        try {
            return user.apply(read(from, buffer));
        } finally {
            give(buffer);
        }
    }

    /**
     * Reads values for a copy of the data, several at a time, and waits for them.
     *
     * @return the values by their positions; lost ones are missing
     */
    public Map<Long, byte[]> readAll(List<Place> places) {
        Map<Long, byte[]> found = new ConcurrentHashMap<>();
        CountDownLatch left = new CountDownLatch(places.size());
        for (Place place : places) {
            readers.execute(() -> {
                try {
                    read(
                            place,
                            value -> value == 0
                                    ? null
                                    : found.put(place.position(), Memory.toArray(value, place.length())));
                } finally {
                    left.countDown();
                }
            });
        }
        try {
            left.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the caller reads the others itself
        }
        return found;
    }

    /** Returns a buffer for {@link #read}. */
    public ReadBuffer take() {
        ReadBuffer free = buffers.poll();
        return free == null ? new ReadBuffer(log.valueMax()) : free;
    }

    /** Takes back a buffer of {@link #take}. */
    public void give(ReadBuffer buffer) {
        buffers.add(buffer);
    }

    /** Frees all memory. The caller has ended all threads that use the tier. */
    public void close() {
        for (ReadBuffer each = buffers.poll(); each != null; each = buffers.poll()) {
            each.close();
        }
        log.close();
    }
}
