package dev.torc.store.ssd;

import dev.torc.tier.ReadBuffer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;

/** Fetches values on threads that wait for the drive. That works on every system. Any thread may call this. */
final class ThreadFetcher implements Fetcher {
    private final SsdReader tier;
    private final Executor readers;
    private final LongAdder reads = new LongAdder();

    /** All clients that need a value wait for the same read. */
    private final Map<Place, CompletableFuture<Place>> pending = new ConcurrentHashMap<>();

    ThreadFetcher(SsdReader tier, Executor readers) {
        this.tier = tier;
        this.readers = readers;
    }

    long reads() {
        return reads.sum();
    }

    @Override
    public void fetch(Place from, boolean mayOffloadSoon, Runnable whenDone) {
        CompletableFuture<Place> own = new CompletableFuture<>();
        CompletableFuture<Place> earlier = pending.putIfAbsent(from, own);
        var _ = (earlier == null ? own : earlier).thenRun(whenDone);
        if (earlier == null) {
            readers.execute(() -> {
                try {
                    read(from, mayOffloadSoon);
                } finally {
                    pending.remove(from);
                    own.complete(from);
                }
            });
        }
    }

    @Override
    public void prefetch(Place from, boolean mayOffloadSoon) {
        if (pending.size() < PREFETCHES_MAX && !pending.containsKey(from)) {
            fetch(from, mayOffloadSoon, () -> {});
        }
    }

    private void read(Place from, boolean mayOffloadSoon) {
        if (!tier.isOffloaded(from)) {
            return; // another client has asked for it, too
        }
        reads.increment();
        ReadBuffer buffer = tier.take();
        try {
            tier.arrived(from, tier.read(from, buffer), mayOffloadSoon);
        } finally {
            tier.give(buffer);
        }
    }
}
