package dev.torc.follow.mysql;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** What a database lacks for following, and the SQL that mends it. */
final class MissingSetup {
    private static final int SHOWN_MAX = 50;

    private final Set<String> problems = new LinkedHashSet<>();
    private final Set<String> statements = new LinkedHashSet<>();

    void add(String problem, String... sql) {
        problems.add(problem);
        statements.addAll(List.of(sql));
    }

    void addAll(MissingSetup others) {
        problems.addAll(others.problems);
        statements.addAll(others.statements);
    }

    boolean isEmpty() {
        return problems.isEmpty();
    }

    @Override
    public String toString() {
        List<String> lines = new ArrayList<>();
        problems.stream().limit(SHOWN_MAX).forEach(problem -> lines.add("  - " + problem));
        if (problems.size() > SHOWN_MAX) {
            lines.add("  - " + (problems.size() - SHOWN_MAX) + " more");
        }
        if (!statements.isEmpty()) {
            lines.add("\nAn administrator runs this, in this order:\n");
            statements.forEach(statement -> lines.add("  " + statement));
        }
        return String.join("\n", lines);
    }
}
