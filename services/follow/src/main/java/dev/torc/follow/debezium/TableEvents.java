package dev.torc.follow.debezium;

import dev.torc.follow.apply.ChangeBatch;
import dev.torc.follow.debezium.ChangeEvent.Kind;
import dev.torc.follow.rules.Row;
import dev.torc.follow.rules.Rule;
import dev.torc.terminal.VisibleText;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns the events of one rule's table into invalidations. An event that names no row invalidates the whole table. */
final class TableEvents {
    private static final Logger LOG = LoggerFactory.getLogger(TableEvents.class);

    private final Rule rule;
    private final List<String> columns;
    private final long startMs;
    private String transaction = "";
    private long rowsOfTransaction;
    private boolean isInSnapshot;

    /** The table or partition of the last update, if that had old values. */
    private @Nullable String withOldValues;

    private boolean hasToldOfPartitions;
    private @Nullable UnusableException unusable;
    private long unusableMs;

    /** @param startMs an unusable event from before this time is no problem: its cause may be gone */
    TableEvents(Rule rule, long startMs) {
        this.rule = rule;
        this.columns = List.copyOf(rule.columns());
        this.startMs = startMs;
    }

    Rule rule() {
        return rule;
    }

    /** Forgets that the table was invalidated for a transaction or a snapshot. The shards may have lost that. */
    void beginAgain() {
        rowsOfTransaction = 0;
        isInSnapshot = false;
    }

    /** Returns what to change, from an unusable event until a usable one. */
    @Nullable String problem() {
        return unusable == null ? null : "an event of " + rule.table() + " " + unusable.getMessage();
    }

    /** @param writtenMs the time stamp of the event's record */
    void add(ChangeEvent event, long writtenMs, ChangeBatch batch) {
        try {
            switch (event.kind()) {
                case INSERT, UPDATE, DELETE, SNAPSHOT -> {
                    addRow(event, batch);
                    noteUsable(event, writtenMs);
                }
                case TRUNCATE, SCHEMA_CHANGE -> batch.addTable(rule);
                case TOMBSTONE, MESSAGE, NOTICE -> {}
                case UNKNOWN ->
                    throw new UnusableException("lacks op or source (expected: Debezium's whole event, without"
                            + " a transformation such as ExtractNewRecordState)");
                case NOT_JSON ->
                    throw new UnusableException(
                            "is not a JSON object (expected: value.converter=org.apache.kafka.connect.json.JsonConverter)");
            }
        } catch (UnusableException e) {
            addUnusable(e, writtenMs, batch);
        }
    }

    /** Takes an event of a table that is named like a partition of the rule's, unless it cannot be one. */
    void addOfPartition(ChangeEvent event, long writtenMs, ChangeBatch batch) {
        if (event.vendor() != Vendor.POSTGRESQL || !(event.kind() == Kind.TRUNCATE || event.hasColumns(columns))) {
            return;
        }
        if (!hasToldOfPartitions) {
            hasToldOfPartitions = true;
            LOG.warn(
                    "{} is assumed to be a partition of {}, based on its name. Partitions with other names"
                            + " are missed, unless the publication has publish_via_partition_root",
                    VisibleText.ofLines(event.table()),
                    rule.table());
        }
        add(event, writtenMs, batch);
    }

    void addUnusable(UnusableException why, long writtenMs, ChangeBatch batch) {
        batch.addTable(rule);
        if (writtenMs >= startMs) {
            unusable = why;
            unusableMs = Math.min(writtenMs, System.currentTimeMillis());
        }
    }

    /** Partitions are not read in step, so an event that comes later may be older. */
    private void noteUsable(ChangeEvent event, long writtenMs) {
        if (unusable != null
                && writtenMs >= unusableMs
                && (event.kind() == Kind.UPDATE || !unusable.lacksOldValues())) {
            unusable = null;
        }
    }

    private void addRow(ChangeEvent event, ChangeBatch batch) throws UnusableException {
        Kind kind = event.kind();
        batch.countRow();
        followSnapshot(event, batch);
        followTransaction(kind == Kind.SNAPSHOT ? "" : event.transaction(), batch);
        if (kind == Kind.UPDATE) {
            withOldValues = event.hasBefore() ? event.table() : null;
        }
        if (kind != Kind.DELETE) {
            addNames(event.newRow(columns), event, batch);
        }
        if (kind == Kind.UPDATE || kind == Kind.DELETE) {
            addNames(event.oldRow(columns), event, batch);
        }
        // Made-up old values would name the wrong keys. An update with old values proves that the table has REPLICA
        // IDENTITY FULL, so the blank columns of a delete are believed from then on.
        if (kind == Kind.DELETE
                && event.mayHaveFillers(columns)
                && !event.table().equals(withOldValues)) {
            batch.addTable(rule);
        }
    }

    /**
     * A snapshot follows a time in which Debezium saw no changes, and it shows neither deleted rows nor old values. So
     * it invalidates the table once. An incremental snapshot runs beside the changes, and misses none.
     */
    private void followSnapshot(ChangeEvent event, ChangeBatch batch) {
        String place = event.snapshot();
        boolean isSnapshot = event.kind() == Kind.SNAPSHOT && !place.equals("incremental");
        if (isSnapshot && (!isInSnapshot || place.startsWith("first"))) {
            batch.addTable(rule);
        }
        isInSnapshot = isSnapshot && !place.startsWith("last");
    }

    /** Debezium sends a transaction after its commit, so one invalidation of the table covers the rows to come. */
    private void followTransaction(String id, ChangeBatch batch) {
        rowsOfTransaction = !id.isEmpty() && id.equals(transaction) ? rowsOfTransaction + 1 : 1;
        transaction = id;
        if (rowsOfTransaction == ChangeBatch.HUGE_ROWS) {
            batch.addTable(rule);
        }
    }

    private void addNames(Row row, ChangeEvent event, ChangeBatch batch) {
        if (rowsOfTransaction < ChangeBatch.HUGE_ROWS) {
            Vendor vendor = event.vendor();
            batch.addRow(rule, row.withSpellings((_, text) -> vendor.otherSpelling(text)));
        }
    }
}
