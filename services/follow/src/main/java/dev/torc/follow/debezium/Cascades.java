package dev.torc.follow.debezium;

import dev.torc.follow.apply.ChangeBatch;
import dev.torc.follow.apply.Changes;
import dev.torc.follow.rules.Row;
import dev.torc.follow.rules.Rule;
import dev.torc.follow.schema.ForeignKey;
import dev.torc.follow.schema.RowEffects;
import dev.torc.follow.schema.RowImage;
import dev.torc.follow.schema.Tables;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Invalidates what foreign keys may have changed after an event of their parent. Valid until the schema changes. */
final class Cascades implements Tables {
    private static final Pattern INTEGER = Pattern.compile("-?\\d+");

    private final Schema schema;
    private final List<Rule> rules;
    private final Map<String, List<Rule>> rulesByTable = new HashMap<>();
    private final Map<String, List<ForeignKey>> keysByParent = new HashMap<>();

    Cascades(Schema schema, List<Rule> rules) {
        this.schema = schema;
        this.rules = rules;
    }

    /** @param changesKey whether a delete is the first half of an update of the primary key */
    void add(ForeignKey key, ChangeEvent event, boolean changesKey, ChangeBatch batch) {
        Changes changes = new Changes();
        RowEffects effects = new RowEffects(this, changes);
        RowImage unknown = new RowImage();
        switch (event.kind()) {
            case DELETE, UPDATE -> {
                if (event.kind() == ChangeEvent.Kind.DELETE && !changesKey) {
                    effects.parentDeleted(key, oldImage(event, key.parentColumns()));
                } else if (changesKey || event.mayChange(key.parentColumns())) {
                    effects.parentUpdated(key, unknown, unknown);
                }
            }
            case UNKNOWN, NOT_JSON -> changes.addTables(reachedRules(key.child()));
            case INSERT, TRUNCATE, SNAPSHOT, MESSAGE, TOMBSTONE, NOTICE, SCHEMA_CHANGE -> {}
        }
        changes.addTo(batch);
    }

    private static RowImage oldImage(ChangeEvent event, List<String> columns) {
        RowImage image = new RowImage();
        try {
            Row row = event.oldRow(columns);
            // A minimal row image has null for the columns that it lacks.
            columns.forEach(column ->
                    image.put(column, row.text(column) instanceof String text ? new RowImage.Value(text) : null));
            return image;
        } catch (UnusableException _) {
            return image;
        }
    }

    @Override
    public List<Rule> rulesOf(String table) {
        return rulesByTable.computeIfAbsent(
                table,
                _ -> rules.stream()
                        .filter(rule -> TopicLayout.endsWith(table, rule.table()))
                        .toList());
    }

    @Override
    public List<ForeignKey> keysTo(String parent) {
        return keysByParent.computeIfAbsent(parent, schema::keysTo);
    }

    @Override
    public String otherSpelling(String table, String column, String text) {
        return Vendor.MYSQL.otherSpelling(text);
    }

    @Override
    public boolean isMatchedExactly(String table, String column, String text) {
        return INTEGER.matcher(text).matches();
    }
}
