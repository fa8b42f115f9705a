package dev.torc.store;

import dev.torc.store.tags.OldestLease;
import dev.torc.store.tags.RecentTags;
import dev.torc.store.tags.TagReach;
import dev.torc.store.tags.UsedTags;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/**
 * Lets many threads invalidate tags concurrently. Each has its own {@link Invalidator}. A tag without entries locks no
 * partition, and any other locks only the {@linkplain TagReach areas} that have it. Thread-safe.
 *
 * <p><b>Why other partitions need no lock.</b> A partition reports a tag to the {@link UsedTags} before an entry gets
 * it. A batch takes a number, looks its tags up, locks the areas that it finds, and repeats until it finds no further
 * area. Then every entry with one of the tags is in a locked partition, and has a lower number. An entry that gets such
 * a tag elsewhere does so after the last lookup, and counts as written after the invalidation. That holds inside a
 * transaction or a script too: once it has given an entry the tag, the batch waits for its locks. The journal's effect
 * names the areas, so a replica invalidates the same entries, in whichever order the journal has the two.
 *
 * <p><b>Why invalidations need no order among themselves.</b> All that one leaves behind is a maximum of numbers, here
 * and in each reader of the journal, so the journal may have a lower number after a higher one. An entry or a lease may
 * get a number while an invalidation with a lower one is in progress. It has then begun after that invalidation was
 * sent, so its value is not stale. The number is the only word that all invalidations write.
 *
 * <p><b>Why loads need no lock.</b> A lease is announced to the {@link OldestLease} before its client hears of it. An
 * invalidation that misses the announcement was sent before the load began. Any other goes into the {@link RecentTags}
 * before it looks its tags up, and the loaded value reports its tags before it asks there. Either the value is refused,
 * or the invalidation finds its area.
 *
 * <p><b>Why all partitions still stop everything.</b> A snapshot's cut, a new epoch and a change of the sink need a
 * moment at which no invalidation is half done, so {@link Keyspace#lockAll} also {@linkplain #close closes} this object
 * and waits for each invalidator's lock. A batch that holds no partition reads the flag under that lock. It is waited
 * for, or it sees the flag and queues for a partition. Pauses and hand-overs wait for each event loop's turn to end,
 * and rely on no lock.
 *
 * <p><b>Order of locks:</b> partitions first, then one invalidator.
 */
final class Invalidators {
    private final Keyspace keyspace;
    private final Invalidator.Shared shared;

    /** Each thread's index in {@link #all}. A thread that kept the object itself would keep the keyspace alive. */
    private final ThreadLocal<Integer> places = ThreadLocal.withInitial(this::nextPlace);

    /** At most one for each partition. Further threads share them. */
    private volatile Invalidator[] all = {};

    /** How many calls of {@link #close} are in force. Written only with all partitions locked. */
    private volatile int closings;

    private int nextPlace;

    Invalidators(Keyspace keyspace, Invalidator.Shared shared) {
        this.keyspace = keyspace;
        this.shared = shared;
    }

    private synchronized int nextPlace() {
        int place = nextPlace;
        nextPlace = (place + 1) % keyspace.partitions();
        if (place == all.length) {
            Invalidator[] more = Arrays.copyOf(all, place + 1);
            more[place] = new Invalidator(keyspace, shared);
            all = more;
        }
        return place;
    }

    private Invalidator lockOwn() {
        int place = places.get();
        Invalidator own = all[place];
        own.lock();
        return own;
    }

    /**
     * Invalidates tags.
     *
     * @param isLocked whether the caller holds the areas of the request, and at least one partition. Otherwise it holds
     *     none, or {@linkplain Partition#keep keeps} all
     * @return the number of the last batch
     */
    long run(InvalidationRequest request, boolean isLocked) {
        return run(request, isLocked, true);
    }

    /** Does all that {@link #run} does, except in the partitions: the caller has ended the entries there. */
    void report(InvalidationRequest request, boolean isLocked) {
        run(request, isLocked, false);
    }

    private long run(InvalidationRequest request, boolean isLocked, boolean endsEntries) {
        long number = 0;
        for (int first = 0; first < request.count(); first += Invalidator.BATCH) {
            number = runBatch(request, first, isLocked, endsEntries);
        }
        return number;
    }

    private long runBatch(InvalidationRequest request, int first, boolean isLocked, boolean endsEntries) {
        int areas = 0;
        while (true) {
            int taken = areas;
            forEachIn(taken, Partition::lock);
            Invalidator own = lockOwn();
            try {
                if (!isLocked && taken == 0 && closings != 0) {
                    areas = 1; // any area waits until the keyspace is open again
                    continue;
                }
                int reach = own.lookUp(request, first);
                areas |= isLocked ? 0 : endsEntries ? TagReach.areas(reach) : Integer.lowestOneBit(reach);
                if (areas == taken) {
                    if (reach != 0 && endsEntries) {
                        own.end();
                    }
                    return own.report(reach, request.cause(), request.nowMs());
                }
            } finally {
                own.unlock();
                forEachIn(taken, Partition::unlock);
            }
        }
    }

    private void forEachIn(int areas, Consumer<Partition> action) {
        int inArea = keyspace.partitions() / TagReach.AREAS;
        for (int left = areas; left != 0; left &= left - 1) {
            int first = Integer.numberOfTrailingZeros(left) * inArea;
            for (int p = first; p < first + inArea; p++) {
                action.accept(keyspace.partition(p));
            }
        }
    }

    /** Repeats an earlier version's effect that ends all tagged entries. All partitions are locked. */
    void endAll(Change effect, long number) {
        shared.counter().raise(number);
        Invalidator own = lockOwn();
        own.countEndOfAll();
        own.unlock();
        shared.sweeps().hit();
        for (int p = 0; p < keyspace.partitions(); p++) {
            keyspace.partition(p).tags().dead().addAll(number);
        }
        keyspace.partition(0).tags().invalidatedWithin(TagReach.ALL);
        ChangeSink sink = keyspace.sink();
        if (sink != null) {
            sink.changed(effect);
        }
    }

    /** Remembers a hash for as long as that of a tag which had entries. */
    void remember(long hash, long number, long nowMs) {
        Invalidator own = lockOwn();
        try {
            own.remember(hash, number, true, nowMs);
        } finally {
            own.unlock();
        }
    }

    /**
     * Waits for the batches that are under way, and keeps others out until {@link #open}. All partitions are locked.
     */
    @SuppressWarnings("NonAtomicVolatileUpdate") // nobody else has all locks
    void close() {
        closings++;
        for (Invalidator each : all) {
            each.lock();
            each.unlock();
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // nobody else has all locks
    void open() {
        closings--;
    }

    /** Gives the hit curve the tags of the invalidators that are not at work. */
    void tellCurve() {
        for (Invalidator each : all) {
            if (each.tryLock()) {
                try {
                    each.tellCurve();
                } finally {
                    each.unlock();
                }
            }
        }
    }

    long sum(ToLongFunction<Invalidator> figure) {
        return Arrays.stream(all).mapToLong(figure).sum();
    }

    long highest(ToLongFunction<Invalidator> figure) {
        return Arrays.stream(all).mapToLong(figure).max().orElse(0);
    }
}
