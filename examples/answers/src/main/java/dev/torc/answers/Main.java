package dev.torc.answers;

import dev.torc.answers.SemanticCache.Reply;
import java.io.PrintStream;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;

/** {@code examples/answers/run [QUESTION]...} */
final class Main {
    private static final List<String> BEFORE = List.of(
            "How much does the kettle cost?",
            "What is the price of the kettle?",
            "How much does the toaster cost?",
            "What does a toaster cost?");

    private static final String UPDATE = "UPDATE product SET price = 25 WHERE name = 'kettle'";

    private static final List<String> AFTER =
            List.of("What is the price of the kettle?", "How much is the kettle?", "What is the price of the toaster?");

    private Main() {}

    public static void main(String[] args) throws Exception {
        System.err.println("Starting PostgreSQL, a server and torc follow. The model that answers is a stand-in.\n");
        try (Shop shop = new Shop()) {
            SemanticCache cache = new SemanticCache(shop.torc, new Embedder(), new StandInModel(shop.database));
            show(shop, cache, System.out);
            ask(cache, List.of(args), System.out);
        }
    }

    static void show(Shop shop, SemanticCache cache, PrintStream out) throws SQLException {
        ask(cache, BEFORE, out);
        out.println("sql> " + UPDATE);
        shop.change(UPDATE);
        ask(cache, AFTER, out);
    }

    private static void ask(SemanticCache cache, List<String> questions, PrintStream out) throws SQLException {
        for (String question : questions) {
            Reply reply = cache.ask(question);
            Double distance = reply.distance();
            String origin = distance == null ? "model" : String.format(Locale.ROOT, "cache, distance %.2f", distance);
            out.printf("%-35s %-23s %s%n", question, reply.text(), origin);
        }
    }
}
