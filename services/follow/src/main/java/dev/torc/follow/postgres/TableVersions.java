package dev.torc.follow.postgres;

import dev.torc.follow.apply.LogName;
import dev.torc.follow.rules.Rule;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Names the log by what the catalog says of each table. The name's text changes with every migration. A follower that
 * has seen a table before and after can tell more: if its {@linkplain Shapes shape} has only grown, the table keeps its
 * version, and its values stay in the cache.
 */
final class TableVersions {
    private record Known(String storage, Set<Long> shape, String version) {}

    private final Map<String, Known> known = new HashMap<>();

    /** @param origin as for {@link LogName#of} */
    LogName name(String origin, List<Rule> rules, Catalog catalog) {
        Map<String, String> facts = new HashMap<>();
        Map<String, String> versions = new HashMap<>();
        for (Rule rule : rules) {
            String storage = catalog.of(rule).stream()
                    .map(Catalog.Relation::storage)
                    .toList()
                    .toString();
            Set<Long> shape = catalog.shapeOf(rule);
            Known before = known.get(rule.table());
            String version = before != null && before.storage.equals(storage) && shape.containsAll(before.shape)
                    ? before.version
                    : UUID.randomUUID().toString(); // a table may come back to an earlier shape
            known.put(rule.table(), new Known(storage, shape, version));
            facts.put(rule.table(), storage + shape);
            versions.put(rule.table(), version);
        }
        return new LogName(
                LogName.of(origin, rules, rule -> facts.getOrDefault(rule.table(), ""))
                        .text(),
                LogName.of(origin, rules, rule -> versions.getOrDefault(rule.table(), ""))
                        .byTable());
    }
}
