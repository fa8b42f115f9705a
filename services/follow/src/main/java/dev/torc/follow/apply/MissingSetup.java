package dev.torc.follow.apply;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What a database lacks for following, and the SQL that fixes it. Only PostgreSQL needs steps and dangers. */
public final class MissingSetup {
    private static final int SHOWN_MAX = 50;

    /** The order of statements. In any other order, a table may refuse updates between two of them. */
    public enum Step {
        PREPARE,
        SET_IDENTITY,
        PUBLISH
    }

    /**
     * ALTER TABLE waits for each open transaction that has used the table, and all new queries wait behind it. If it
     * gives up, the table must not be published without its identity: hence the transaction.
     */
    private static final List<String> BEFORE_IDENTITIES =
            List.of("BEGIN;", "SET LOCAL lock_timeout = '1s'; -- if a table is busy, run it all again from BEGIN");

    private final Set<String> problems = new LinkedHashSet<>();
    private final Map<String, Step> statements = new LinkedHashMap<>();
    private final Set<String> dangers = new LinkedHashSet<>();
    private boolean losesChanges;

    public void add(String problem, String... sql) {
        add(problem, Step.PREPARE, sql);
    }

    public void add(String problem, Step step, String... sql) {
        losesChanges = true;
        advise(problem, step, sql);
    }

    /** Adds a problem that leaves no old value in the cache. */
    public void advise(String problem, Step step, String... sql) {
        problems.add(problem);
        for (String statement : sql) {
            statements.put(statement, step);
        }
    }

    /** Notes why the SQL would harm the database. Then none of it is printed. */
    public void addDanger(String danger) {
        dangers.add(danger);
    }

    public void addAll(MissingSetup others) {
        problems.addAll(others.problems);
        statements.putAll(others.statements);
        dangers.addAll(others.dangers);
        losesChanges |= others.losesChanges;
    }

    /** Whether an old value may stay in the cache, so that the watermark must stand still. */
    public boolean losesChanges() {
        return losesChanges;
    }

    public boolean isEmpty() {
        return problems.isEmpty() && dangers.isEmpty();
    }

    @Override
    public String toString() {
        List<String> lines = new ArrayList<>();
        list(problems, lines);
        if (!dangers.isEmpty()) {
            lines.add("\nThe usual SQL could make PostgreSQL refuse your updates. Fix this first, and start again:\n");
            list(dangers, lines);
        } else if (!statements.isEmpty()) {
            lines.add("\nRun this as an administrator, in this order:\n");
            sql().forEach(statement -> lines.add("  " + statement));
        }
        return String.join("\n", lines);
    }

    private List<String> sql() {
        boolean locksTables = statements.containsValue(Step.SET_IDENTITY);
        List<String> sql = new ArrayList<>();
        for (Step step : Step.values()) {
            if (step == Step.SET_IDENTITY && locksTables) {
                sql.addAll(BEFORE_IDENTITIES);
            }
            statements.keySet().stream()
                    .filter(each -> statements.get(each) == step)
                    .forEach(sql::add);
        }
        if (locksTables) {
            sql.add("COMMIT;");
        }
        return sql;
    }

    private static void list(Set<String> items, List<String> lines) {
        items.stream().limit(SHOWN_MAX).forEach(item -> lines.add("  - " + item));
        if (items.size() > SHOWN_MAX) {
            lines.add("  - " + (items.size() - SHOWN_MAX) + " more");
        }
    }
}
