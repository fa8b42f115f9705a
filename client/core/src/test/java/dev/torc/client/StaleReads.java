package dev.torc.client;

import dev.torc.client.error.TorcException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Writes growing numbers to some keys through one cache, reads them through another one, and notes each read that is
 * older than a bound. Whoever uses it breaks things meanwhile.
 */
public final class StaleReads {
    private static final int KEYS = 50;

    /** For how long a write without a reply may still be done, over a later one. */
    private static final int UNKNOWN_MS = 5_000;

    /** A confirmed write. */
    private record Write(long number, long confirmedNanos) {}

    private final Cache<String, String> writer;
    private final Cache<String, String> reader;
    private final long boundNanos;
    private final AtomicReferenceArray<Write> confirmed = new AtomicReferenceArray<>(KEYS);
    private final Queue<String> stale = new ConcurrentLinkedQueue<>();
    private final AtomicInteger writes = new AtomicInteger();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean done;

    /** Begins to write and to read. */
    public StaleReads(Cache<String, String> writer, Cache<String, String> reader, Duration bound, long seed) {
        this.writer = writer;
        this.reader = reader;
        this.boundNanos = bound.toNanos();
        threads.add(new Thread(() -> write(new Random(seed + 1))));
        threads.add(new Thread(() -> read(new Random(seed + 2))));
        threads.add(new Thread(() -> read(new Random(seed + 3))));
        threads.forEach(Thread::start);
    }

    /** Stops writing and reading, and returns a line for each stale read. */
    public List<String> finish() throws InterruptedException {
        done = true;
        for (Thread thread : threads) {
            thread.join();
        }
        return List.copyOf(stale);
    }

    /** Confirmed writes so far. */
    public int writes() {
        return writes.get();
    }

    private void write(Random random) {
        long[] waitUntil = new long[KEYS];
        for (long number = 1; !done; number++) {
            int key = random.nextInt(KEYS);
            if (waitUntil[key] > System.currentTimeMillis()) {
                continue;
            }
            try {
                writer.put(Integer.toString(key), Long.toString(number));
                confirmed.set(key, new Write(number, System.nanoTime()));
                writes.incrementAndGet();
                Thread.sleep(random.nextInt(5));
            } catch (TorcException | InterruptedException e) {
                confirmed.set(key, null);
                waitUntil[key] = System.currentTimeMillis() + UNKNOWN_MS;
            }
        }
    }

    private void read(Random random) {
        while (!done) {
            int key = random.nextInt(KEYS);
            Write newest = confirmed.get(key);
            long before = System.nanoTime();
            String name = Integer.toString(key);
            String value = random.nextInt(4) == 0
                    ? reader.getAllPresent(List.of(name, Integer.toString(random.nextInt(KEYS))))
                            .get(name)
                    : reader.getIfPresent(name);
            if (value != null
                    && newest != null
                    && Long.parseLong(value) < newest.number
                    && before - newest.confirmedNanos > boundNanos) {
                stale.add("key " + key + ": " + value + " instead of " + newest.number + ", which was confirmed "
                        + (before - newest.confirmedNanos) / 1_000_000 + " ms before");
            }
        }
    }
}
