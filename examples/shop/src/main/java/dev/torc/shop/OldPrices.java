package dev.torc.shop;

import dev.torc.testing.TestServer;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the old prices that a shop shows while a {@link PriceJob} runs. A price is old if the commit that replaced it
 * had returned before the page was asked for.
 */
final class OldPrices implements Products {
    static final Duration LATE = Duration.ofMillis(100);

    /** The client's default for how long a near cache may lag behind its server. */
    private static final Duration NEAR_STALENESS = Duration.ofSeconds(3);

    private final Products shop;
    private final PriceJob job;
    private final LongAdder old = new LongAdder();
    private final LongAdder late = new LongAdder();
    private final LongAccumulator oldestNs = new LongAccumulator(Math::max, 0);

    /**
     * @param old pages with an old price
     * @param late those whose price had been replaced for longer than {@link #LATE}
     * @param left products whose price is still old after the job. With a follower, its watermark has passed the job
     */
    record Result(int changes, long pages, long old, long late, long oldestMs, int left) {}

    private OldPrices(Products shop, PriceJob job) {
        this.shop = shop;
        this.job = job;
    }

    /** Runs the job and the customers beside each other, with a new server. */
    static Result count(Database database, boolean follows, Duration expiry, Duration time, int customers)
            throws Exception {
        try (TestServer server = TestServer.start();
                FollowProcess follower = follows ? FollowProcess.start(database.url(), server.uri()) : null;
                Connection connection = database.connect();
                OldPrices seen = new OldPrices(new WithTorc(database, expiry, server.uri()), new PriceJob(connection));
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            System.err.printf(
                    "%d customers and the price job for %d s, with %s%n",
                    customers, time.toSeconds(), follows ? "torc follow" : "a TTL alone");
            seen.shop.get(Customers.PRODUCT_OF_THE_DAY); // so that even the job's first change meets a cached price
            seen.job.raise(Customers.PRODUCT_OF_THE_DAY);
            Future<Customers.Experience> visit =
                    threads.submit(() -> new Customers().visit(seen, customers, time, () -> {}));
            seen.job.run(time);
            Customers.Experience experience = visit.get();
            if (experience.failures() > 0) {
                throw new IllegalStateException(experience.failures() + " pages have failed");
            }
            int left = follower == null ? seen.left(threads) : seen.leftBehind(follower, threads);
            return new Result(
                    seen.job.changes(),
                    experience.pages(),
                    seen.old.sum(),
                    seen.late.sum(),
                    Math.ceilDiv(seen.oldestNs.get(), 1_000_000),
                    left);
        }
    }

    @Override
    public Product get(int id) throws Exception {
        long askedNs = System.nanoTime();
        Product product = shop.get(id);
        long lateNs = job.lateNs(product, askedNs);
        old.add(lateNs > 0 ? 1 : 0);
        late.add(lateNs > LATE.toNanos() ? 1 : 0);
        oldestNs.accumulate(lateNs);
        return product;
    }

    /**
     * Counts the old prices that are left when the watermark has passed the job, and the near cache has had its time.
     */
    private int leftBehind(FollowProcess follower, ExecutorService threads) throws Exception {
        follower.awaitWatermark();
        long dueNs = System.nanoTime() + NEAR_STALENESS.toNanos();
        while (System.nanoTime() < dueNs) {
            if (left(threads) == 0) {
                return 0;
            }
        }
        return left(threads);
    }

    private int left(ExecutorService threads) throws Exception {
        List<Callable<Product>> looks = job.changedProducts().stream()
                .<Callable<Product>>map(id -> () -> shop.get(id))
                .toList();
        int left = 0;
        for (Future<Product> look : threads.invokeAll(looks)) {
            left += job.lateNs(look.get(), System.nanoTime()) > 0 ? 1 : 0;
        }
        return left;
    }

    @Override
    public void close() {
        shop.close();
    }
}
