package dev.torc.shop;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Raises prices with plain SQL, and tells no cache. No product gets the same price twice. */
final class PriceJob {
    static final int CHANGES_A_SECOND = 20;

    private record Price(int product, int cents) {}

    private final Connection connection;
    private final SplittableRandom random = new SplittableRandom(-1);

    /** When the commit that replaced each price had returned. */
    private final Map<Price, Long> replacedNs = new ConcurrentHashMap<>();

    PriceJob(Connection connection) {
        this.connection = connection;
    }

    /** Changes random products for some time, and the product of the day once a second. */
    void run(Duration time) throws SQLException, InterruptedException {
        long endNs = System.nanoTime() + time.toNanos();
        for (int change = 1; System.nanoTime() < endNs; change++) {
            raise(change % CHANGES_A_SECOND == 0 ? Customers.PRODUCT_OF_THE_DAY : random.nextInt(Database.PRODUCTS));
            Thread.sleep(Duration.ofSeconds(1).dividedBy(CHANGES_A_SECOND));
        }
    }

    void raise(int product) throws SQLException {
        try (PreparedStatement update =
                connection.prepareStatement("UPDATE product SET cents = cents + 1 WHERE id = ? RETURNING cents - 1")) {
            update.setInt(1, product);
            try (ResultSet row = update.executeQuery()) {
                long committedNs = System.nanoTime();
                row.next();
                replacedNs.put(new Price(product, row.getInt(1)), committedNs);
            }
        }
    }

    /** Returns for how many nanoseconds a product's price had been replaced at some moment, or 0 if it had not. */
    long lateNs(Product product, long momentNs) {
        return Math.max(0, momentNs - replacedNs.getOrDefault(new Price(product.id(), product.cents()), momentNs));
    }

    int changes() {
        return replacedNs.size();
    }

    Set<Integer> changedProducts() {
        return replacedNs.keySet().stream().map(Price::product).collect(Collectors.toSet());
    }
}
