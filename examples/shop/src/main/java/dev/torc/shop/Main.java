package dev.torc.shop;

import dev.torc.shop.Customers.Experience;
import dev.torc.shop.Database.Load;
import dev.torc.testing.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;

/** {@code examples/shop/run [--seconds N] [--customers N]} */
final class Main {
    /** How long products are cached. It is short, so that hot products expire often during the demonstration. */
    private static final Duration EXPIRY = Duration.ofSeconds(4);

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
        printPrices(prices);
    }

    /** Plain cache-aside, the same behind the shield, and Torc's client. Each has a cluster of its own. */
    static List<Result> run(Duration time, int customers) throws Exception {
        System.err.println("Starting PostgreSQL");
        try (Database database = new Database()) {
            return List.of(
                    run("plain cache-aside", CacheAside::new, database, time, customers),
                    run("the same behind the shield", Main::shielded, database, time, customers),
                    run("Torc's client", WithTorc::new, database, time, customers));
        }
    }

    /** The shop's code stays as it is. Only the cache gets a rule. */
    private static Products shielded(Products database, Duration expireAfter, String... uris) {
        ShieldRules.add(uris[0], "product:*");
        return new CacheAside(database, expireAfter, uris);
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
        head("plain cache-aside", "with the shield", "Torc's client");
        row("page views", results, it -> it.customers().pages());
        row(
                "database queries per 1,000 page views",
                results,
                it -> 1000 * it.database().queries() / it.customers().pages());
        row("peak concurrent queries", results, it -> it.database().atOnce());
        row(
                "peak concurrent queries for one product",
                results,
                it -> it.database().sameAtOnce());
        row("p99 page latency, ms", results, it -> it.customers().p99());
        row("slowest page, ms", results, it -> it.customers().slowest());
        row("errors that customers saw", results, it -> it.customers().failures());
    }

    private static void printPrices(List<OldPrices.Result> results) {
        System.out.println();
        System.out.println("A job changed prices with plain SQL. A price is stale if the commit that replaced it had");
        System.out.println("returned before the page was asked for. Both shops use Torc's client with its near cache.");
        System.out.println();
        head("a TTL of " + EXPIRY.toSeconds() + " s alone", "with torc follow");
        row("prices changed", results, OldPrices.Result::changes);
        row("page views", results, OldPrices.Result::pages);
        row("pages with a stale price", results, OldPrices.Result::old);
        row("stale pages over " + OldPrices.LATE.toMillis() + " ms after the commit", results, OldPrices.Result::late);
        row("oldest price, ms after the commit", results, OldPrices.Result::oldestMs);
        row("stale prices left in the cache after the job", results, OldPrices.Result::left);
    }

    private static void head(String... columns) {
        line("", List.of(columns));
        System.out.println("|" + "-".repeat(54) + ("|" + "-".repeat(19) + ":").repeat(columns.length) + "|");
    }

    private static <T> void row(String what, List<T> results, ToLongFunction<T> figure) {
        line(
                what,
                results.stream()
                        .map(it -> String.format(Locale.ROOT, "%,d", figure.applyAsLong(it)))
                        .toList());
    }

    private static void line(String first, List<String> cells) {
        System.out.printf("| %-52s |", first);
        cells.forEach(cell -> System.out.printf(" %18s |", cell));
        System.out.println();
    }
}
