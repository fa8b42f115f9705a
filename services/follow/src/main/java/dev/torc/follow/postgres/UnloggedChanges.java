package dev.torc.follow.postgres;

import dev.torc.follow.rules.Rule;
import dev.torc.store.marks.Marks;
import java.io.InterruptedIOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The changes that a new reading's stream will lack. The follower invalidates their tables before it reads. That is too
 * early for a standby that lags, or a writer that has not committed. So {@link Visibility} is told of these tables.
 */
final class UnloggedChanges {
    private final List<Rule> rules;

    /** How the publication had each relation when its earlier writers were last known to have ended. */
    private Map<Long, String> knownEntries = Map.of();

    UnloggedChanges(List<Rule> rules) {
        this.rules = rules;
    }

    /** @param hasDebt whether an earlier reading has left unseen changes that the slot has no more */
    void expect(PostgresReading reading, Catalog catalog, Marks heard, boolean hasDebt)
            throws SQLException, InterruptedIOException {
        boolean hadWriters = heard.of(PostgresReading.SETTLED).offset() == Visibility.BEFORE_WRITERS.offset();
        Map<Long, String> entries = new HashMap<>();
        List<Long> joined = new ArrayList<>();
        Set<Rule> withJoined = new LinkedHashSet<>();
        for (Rule rule : rules) {
            boolean mayBeNew = hadWriters || !reading.log().agreesOn(rule, heard.log());
            for (Catalog.Relation relation : catalog.of(rule)) {
                String entry = catalog.publication() + "/" + relation.entry();
                entries.put(relation.oid(), entry);
                if (mayBeNew && relation.isPublished() && !entry.equals(knownEntries.get(relation.oid()))) {
                    joined.add(relation.oid());
                    withJoined.add(rule);
                }
            }
        }
        Visibility visibility = reading.visibility();
        if (joined.isEmpty() || visibility.expectWriters(joined, List.copyOf(withJoined))) {
            knownEntries = entries;
        }
        if (hasDebt && !reading.hasGap()) {
            visibility.owe(rules);
        } else {
            visibility.expectTables(rules.stream()
                    .filter(rule -> reading.hasGap() || !reading.log().agreesOn(rule, heard.log()))
                    .toList());
        }
    }
}
