package dev.torc.shop;

import dev.torc.shop.Customers.Experience;
import dev.torc.shop.Database.Load;
import dev.torc.testing.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** {@code examples/shop/run [--seconds N] [--customers N]} */
final class Main {
    /** How long products are cached. It is short, so that hot products expire often during the demonstration. */
    private static final Duration EXPIRY = Duration.ofSeconds(4);

    private static final String ROW = "| %-52s | %18s | %18s |%n";
    private static final String RULE = "|" + "-".repeat(54) + ("|" + "-".repeat(19) + ":").repeat(2) + "|";

    /** What database and customers noticed of one way to cache. */
    record Result(Load database, Experience customers) {}

    private interface Cached {
        Products open(Products database, Duration expireAfter, String... uris);
    }

    private Main() {}

    public static void main(String[] args) throws Exception {
        int seconds = 20;
        int customers = 300;
        for (int i = 0; i < args.length; i += 2) {
            int value = i + 1 < args.length && args[i + 1].matches("[1-9]\\d{0,4}") ? Integer.parseInt(args[i + 1]) : 0;
            switch (value == 0 ? "" : args[i]) {
                case "--seconds" -> seconds = value;
                case "--customers" -> customers = value;
                default -> {
                    System.err.println("usage: examples/shop/run [--seconds N] [--customers N]");
                    System.exit(2);
                }
            }
        }
        List<Result> loads = run(Duration.ofSeconds(seconds), customers);
        List<OldPrices.Result> prices = changePrices(EXPIRY, Duration.ofSeconds(seconds), customers);
        print(loads);
        print(prices.get(0), prices.get(1));
    }

    /** Plain cache-aside first, then Torc's client, each with a cluster of its own. */
    static List<Result> run(Duration time, int customers) throws Exception {
        System.err.println("Starting PostgreSQL");
        try (Database database = new Database()) {
            return List.of(
                    run("plain cache-aside", CacheAside::new, database, time, customers),
                    run("Torc's client", WithTorc::new, database, time, customers));
        }
    }

    private static Result run(String name, Cached cached, Database database, Duration time, int customers)
            throws Exception {
        System.err.println("Starting a cluster: a primary, a replica and three managers");
        try (TestCluster cluster = TestCluster.start(1, 1);
                Products shop = cached.open(database, EXPIRY, cluster.uris())) {
            System.err.printf("%d customers for %d s, with %s%n", customers, time.toSeconds(), name);
            database.load();
            Experience experience = new Customers()
                    .visit(
                            shop,
                            customers,
                            time,
                            () -> System.err.println("Killing the primary, port " + cluster.killPrimary()));
            return new Result(database.load(), experience);
        }
    }

    /** Torc's client while a job changes prices: with a TTL alone first, then with {@code torc follow} too. */
    static List<OldPrices.Result> changePrices(Duration expiry, Duration time, int customers) throws Exception {
        System.err.println("Starting PostgreSQL for the price job");
        try (Database database = new Database()) {
            return List.of(
                    OldPrices.count(database, false, expiry, time, customers),
                    OldPrices.count(database, true, expiry, time, customers));
        }
    }

    private static void print(List<Result> results) {
        System.out.println();
        System.out.printf(ROW, "", "plain cache-aside", "Torc's client");
        System.out.println(RULE);
        Load[] loads = results.stream().map(Result::database).toArray(Load[]::new);
        Experience[] seen = results.stream().map(Result::customers).toArray(Experience[]::new);
        row("pages seen", seen[0].pages(), seen[1].pages());
        row(
                "queries that the database got for 1,000 pages",
                1000 * loads[0].queries() / seen[0].pages(),
                1000 * loads[1].queries() / seen[1].pages());
        row("most of them at the same time", loads[0].atOnce(), loads[1].atOnce());
        row("most for the same product at the same time", loads[0].sameAtOnce(), loads[1].sameAtOnce());
        row("99 % of pages within, ms", seen[0].p99(), seen[1].p99());
        row("slowest page, ms", seen[0].slowest(), seen[1].slowest());
        row("errors that customers saw", seen[0].failures(), seen[1].failures());
    }

    private static void print(OldPrices.Result ttl, OldPrices.Result follow) {
        System.out.println();
        System.out.println("A job changed prices with plain SQL. A price is old if the commit that replaced it had");
        System.out.println("returned before the page was asked for. Both shops use Torc's client with its near cache.");
        System.out.println();
        System.out.printf(ROW, "", "a TTL of " + EXPIRY.toSeconds() + " s alone", "with torc follow");
        System.out.println(RULE);
        row("prices changed", ttl.changes(), follow.changes());
        row("pages seen", ttl.pages(), follow.pages());
        row("pages with an old price", ttl.old(), follow.old());
        row("of them more than " + OldPrices.LATE.toMillis() + " ms after the commit", ttl.late(), follow.late());
        row("oldest price, ms after the commit", ttl.oldestMs(), follow.oldestMs());
        row("old prices left in the cache after the job", ttl.left(), follow.left());
    }

    private static void row(String what, long left, long right) {
        System.out.printf(ROW, what, String.format(Locale.ROOT, "%,d", left), String.format(Locale.ROOT, "%,d", right));
    }
}
