package dev.torc.store.ssd;

import dev.torc.tier.ReadBuffer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/** Fetches values on threads that wait for the drive. That works on every system. Any thread may call this. */
final class ThreadFetcher implements Fetcher {
    private record Fetch(CompletableFuture<Place> done, AtomicInteger waiters) {}

    private final SsdReader tier;
    private final Executor readers;
    private final LongAdder reads = new LongAdder();

    /** All clients that need a value wait for the same read. */
    private final Map<Place, Fetch> pending = new ConcurrentHashMap<>();

    ThreadFetcher(SsdReader tier, Executor readers) {
        this.tier = tier;
        this.readers = readers;
    }

    long reads() {
        return reads.sum();
    }

    @Override
    public void fetch(Place from, boolean mayOffloadSoon, Runnable whenDone) {
        fetch(from, mayOffloadSoon, 1, whenDone);
    }

    private void fetch(Place from, boolean mayOffloadSoon, int waiters, Runnable whenDone) {
        Fetch own = new Fetch(new CompletableFuture<>(), new AtomicInteger());
        Fetch earlier = pending.putIfAbsent(from, own);
        Fetch shared = earlier == null ? own : earlier;
        shared.waiters.addAndGet(waiters);
        var _ = shared.done.thenRun(whenDone);
        if (earlier == null) {
            readers.execute(() -> {
                try {
                    read(from, mayOffloadSoon, own.waiters);
                } finally {
                    pending.remove(from);
                    own.done.complete(from);
                }
            });
        }
    }

    @Override
    public void prefetch(Place from, boolean mayOffloadSoon) {
        if (pending.size() < PREFETCHES_MAX && !pending.containsKey(from)) {
            fetch(from, mayOffloadSoon, 0, () -> {});
        }
    }

    private void read(Place from, boolean mayOffloadSoon, AtomicInteger waiters) {
        if (!tier.isOffloaded(from)) {
            return; // another client has asked for it, too
        }
        reads.increment();
        ReadBuffer buffer = tier.take();
        try {
            tier.arrived(from, tier.read(from, buffer), mayOffloadSoon, waiters.get());
        } finally {
            tier.give(buffer);
        }
    }
}
