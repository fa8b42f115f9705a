package dev.torc.follow.debezium;

import dev.torc.follow.schema.Ddl;
import dev.torc.follow.schema.ForeignKey;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The tables of a MySQL server, and the foreign keys that change rows, as its DDL has shown them. Names are in lower
 * case, and tables are {@code DATABASE.TABLE}.
 *
 * <p>A foreign key too many costs only misses, and one too few leaves old values. So in doubt a key stays. Debezium may
 * also send statements twice, which is why a RENAME copies the keys and does not move them.
 */
final class Schema {
    private final Predicate<String> hasRule;
    private final Set<String> tables = new HashSet<>();
    private final Set<ForeignKey> keys = new LinkedHashSet<>();

    Schema(Predicate<String> hasRule) {
        this.hasRule = hasRule;
    }

    /** Returns the tables whose CREATE TABLE was seen, so that all their foreign keys are known. */
    Set<String> tables() {
        return Collections.unmodifiableSet(tables);
    }

    void apply(Ddl.Step step) {
        switch (step) {
            case Ddl.Altered _, Ddl.DatabaseDropped _ -> {}
            case Ddl.Created(String table, boolean isNew) -> {
                tables.add(table);
                keys.removeIf(key -> isNew && key.child().equals(table));
            }
            case Ddl.Dropped(String table) -> {
                keys.removeIf(key -> key.child().equals(table));
                if (!hasRule.test(table) && keysTo(table).isEmpty()) {
                    tables.remove(table);
                }
            }
            case Ddl.Renamed(String from, String to) -> {
                keys.addAll(changed(key -> key.withTableRenamed(from, to)));
                if (tables.contains(from)) {
                    tables.add(to);
                } else {
                    tables.remove(to);
                }
            }
            case Ddl.ColumnRenamed(String table, String from, String to) -> {
                List<ForeignKey> renamed = changed(key -> key.withColumnRenamed(table, from, to));
                keys.clear();
                keys.addAll(renamed);
            }
            case Ddl.KeyAdded added -> {
                if (added.key().changesRows()) {
                    keys.add(added.key());
                }
            }
            case Ddl.KeyDropped(String table, String name) ->
                keys.removeIf(key -> key.child().equals(table) && key.name().equals(name));
        }
    }

    private List<ForeignKey> changed(UnaryOperator<ForeignKey> change) {
        return keys.stream().map(change).toList();
    }

    List<ForeignKey> keysTo(String parent) {
        return keys.stream().filter(key -> key.parent().equals(parent)).toList();
    }

    /** Returns the tables whose changes may reach a rule's table through foreign keys. */
    Set<String> ancestors() {
        Set<String> found = new HashSet<>();
        for (int before = -1; before < found.size(); ) {
            before = found.size();
            for (ForeignKey key : keys) {
                if (found.contains(key.child()) || hasRule.test(key.child())) {
                    found.add(key.parent());
                }
            }
        }
        return found;
    }
}
