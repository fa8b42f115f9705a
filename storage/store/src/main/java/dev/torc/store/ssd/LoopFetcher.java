package dev.torc.store.ssd;

import dev.torc.tier.ReadBuffer;
import dev.torc.tier.ReadQueue;
import dev.torc.tier.ValueLog;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Fetches values for the clients of one event loop, on that loop. It submits the reads of a turn together, and the loop
 * calls {@link #collect} when some complete, so no other thread has to wake up.
 *
 * <p>The tier's threads take over large values, whose checksum and copy would stall the loop, and reads that failed.
 * Only they decide that the drive has an error.
 *
 * <p>Loops share no reads, so a loop blocked by a script delays no other. Confined to the loop's thread.
 */
public final class LoopFetcher implements Fetcher {
    /** Length of the longest value that the loop reads itself. */
    static final int LENGTH_MAX = 64 << 10;

    private record Fetch(Place place, boolean mayOffloadSoon, List<Runnable> whenDone) {}

    private final SsdReader tier;
    private final ValueLog log;
    private final ReadQueue queue;
    private final Executor later;
    private final Runnable submit = this::submit;
    private final ReadQueue.Listener ended = this::ended;

    /** All fetches that wait or are under way. Clients that need the same value share one. */
    private final Map<Place, Fetch> pending = new HashMap<>();

    private final Queue<Fetch> waiting = new ArrayDeque<>();

    // Both are indexed by the number of a read.
    private final @Nullable Fetch[] underWay = new Fetch[ReadQueue.DEPTH];
    private final ReadBuffer[] buffers = new ReadBuffer[ReadQueue.DEPTH];

    private int underWayCount;
    private boolean willSubmit;

    /** @param later runs a task on the loop, after the turns of its connections and with no lock held */
    LoopFetcher(SsdReader tier, ReadQueue queue, Executor later) {
        this.tier = tier;
        this.log = tier.log();
        this.queue = queue;
        this.later = later;
        Arrays.setAll(buffers, _ -> new ReadBuffer(LENGTH_MAX));
    }

    @Override
    public void fetch(Place from, boolean mayOffloadSoon, Runnable whenDone) {
        if (from.length() > LENGTH_MAX) {
            tier.threads().fetch(from, mayOffloadSoon, whenDone);
        } else {
            begin(from, mayOffloadSoon).whenDone.add(whenDone);
        }
    }

    @Override
    public void prefetch(Place from, boolean mayOffloadSoon) {
        if (from.length() > LENGTH_MAX) {
            tier.threads().prefetch(from, mayOffloadSoon);
        } else if (pending.size() < PREFETCHES_MAX) {
            begin(from, mayOffloadSoon);
        }
    }

    private Fetch begin(Place from, boolean mayOffloadSoon) {
        Fetch fetch = pending.get(from);
        if (fetch == null) {
            fetch = new Fetch(from, mayOffloadSoon, new ArrayList<>(1));
            pending.put(from, fetch);
            waiting.add(fetch);
            submitLater();
        }
        return fetch;
    }

    private void submitLater() {
        if (!willSubmit && !waiting.isEmpty() && underWayCount < ReadQueue.DEPTH) {
            willSubmit = true;
            later.execute(submit);
        }
    }

    /** Gives each free number to one waiting fetch. That bounds the work of a turn, even if none needs the drive. */
    private void submit() {
        willSubmit = false;
        for (int number = 0; number < ReadQueue.DEPTH && !waiting.isEmpty(); number++) {
            if (underWay[number] == null) {
                start(number, waiting.remove());
            }
        }
        queue.submit(ended);
        submitLater();
    }

    private void start(int number, Fetch fetch) {
        Place from = fetch.place;
        try {
            if (tier.isOffloaded(from)) {
                ReadBuffer buffer = buffers[number];
                long value = log.readRecent(from.position(), from.hash(), from.length(), buffer);
                if (value == ValueLog.ON_DRIVE) {
                    log.beginRead(from.position(), from.length(), buffer, queue, number);
                    underWay[number] = fetch;
                    underWayCount++;
                    return;
                }
                tier.arrived(from, value, fetch.mayOffloadSoon, fetch.whenDone.size());
            }
            end(fetch);
        } catch (RuntimeException e) {
            leaveToThreads(fetch);
        }
    }

    /** Brings back the values whose reads have ended. No lock may be held. */
    public void collect() {
        if (underWayCount > 0) {
            queue.collect(ended);
            submitLater();
        }
    }

    private void ended(int number, boolean succeeded) {
        Fetch fetch = Objects.requireNonNull(underWay[number]);
        underWay[number] = null;
        underWayCount--;
        if (!succeeded) {
            leaveToThreads(fetch);
            return;
        }
        Place from = fetch.place;
        try {
            long value = log.endRead(from.position(), from.hash(), from.length(), buffers[number]);
            tier.arrived(from, value, fetch.mayOffloadSoon, fetch.whenDone.size());
            end(fetch);
        } catch (RuntimeException e) {
            leaveToThreads(fetch);
        }
    }

    private void end(Fetch fetch) {
        pending.remove(fetch.place);
        fetch.whenDone.forEach(Runnable::run);
    }

    /** Lets a thread try again. If an exception comes there too, it ends no other client's read. */
    private void leaveToThreads(Fetch fetch) {
        pending.remove(fetch.place);
        tier.threads().fetch(fetch.place, fetch.mayOffloadSoon, () -> fetch.whenDone.forEach(Runnable::run));
    }

    /** Waits for the reads under way, and frees the memory. The loop has ended. */
    void close() {
        queue.close();
        for (ReadBuffer buffer : buffers) {
            buffer.close();
        }
    }
}
