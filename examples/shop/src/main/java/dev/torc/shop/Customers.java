package dev.torc.shop;

import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/** Many customers who look at one product after the other. A third of them want the product of the day. */
final class Customers {
    static final int PRODUCT_OF_THE_DAY = 0;

    private static final int PAUSE_MS = 40;
    private static final int LONGEST_MS = 60_000;

    private final Histogram millis = new ConcurrentHistogram(LONGEST_MS, 3);
    private final LongAdder failures = new LongAdder();

    /** @param slowest in milliseconds, as p99 is */
    record Experience(long pages, long p99, long slowest, long failures) {}

    /** Visits the shop for this time, while {@code meanwhile} happens at half of it. */
    Experience visit(Products shop, int customers, Duration time, Runnable meanwhile) throws InterruptedException {
        long end = System.nanoTime() + time.toNanos();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < customers; i++) {
                SplittableRandom random = new SplittableRandom(i);
                threads.execute(() -> look(shop, random, end));
            }
            Thread.sleep(time.dividedBy(2));
            meanwhile.run();
        }
        return new Experience(
                millis.getTotalCount(), millis.getValueAtPercentile(99), millis.getMaxValue(), failures.sum());
    }

    private void look(Products shop, SplittableRandom random, long end) {
        do {
            int product = random.nextInt(3) == 0 ? PRODUCT_OF_THE_DAY : random.nextInt(Database.PRODUCTS);
            long start = System.nanoTime();
            try {
                if (shop.get(product).id() != product) {
                    throw new IllegalStateException("another product than " + product);
                }
            } catch (Exception e) {
                failures.increment();
            }
            millis.recordValue(Math.min(LONGEST_MS, (System.nanoTime() - start) / 1_000_000));
            try {
                Thread.sleep(random.nextInt(2 * PAUSE_MS));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        } while (System.nanoTime() < end);
    }
}
