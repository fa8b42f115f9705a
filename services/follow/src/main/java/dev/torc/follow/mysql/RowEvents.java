package dev.torc.follow.mysql;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.follow.apply.ChangeBatch;
import dev.torc.follow.apply.Changes;
import dev.torc.follow.schema.RowEffects;
import dev.torc.follow.schema.RowImage;
import dev.torc.terminal.VisibleText;
import java.io.IOException;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns the events that have rows into changes. What it cannot read invalidates the table, and stops nothing. */
final class RowEvents {
    private static final Logger LOG = LoggerFactory.getLogger(RowEvents.class);

    private static final int PARTIAL_UPDATE = 39;
    private static final int ID_BYTES = 6;
    private static final int LAST_OF_STATEMENT = 1;

    /** Each of these begins three types in a row: for inserts, updates and deletes. */
    private static final int V1 = 23;

    private static final int V2 = 30;
    private static final int COMPRESSED_V1 = 166;
    private static final int COMPRESSED_V2 = 169;

    private enum Kind {
        INSERT,
        UPDATE,
        DELETE
    }

    /** @param map null if the table's rows cannot be read */
    private record Mapped(WatchedTable table, @Nullable TableMap map) {}

    private final Map<Long, Mapped> byId = new HashMap<>();
    private final Map<WatchedTable, Long> rowsOfTransaction = new HashMap<>();
    private final Set<WatchedTable.Name> complainedOf = new HashSet<>();

    static boolean hasRows(int type) {
        return firstOfFamily(type) != 0 || type == PARTIAL_UPDATE;
    }

    private static int firstOfFamily(int type) {
        for (int first : new int[] {V1, V2, COMPRESSED_V1, COMPRESSED_V2}) {
            if (type >= first && type < first + Kind.values().length) {
                return first;
            }
        }
        return 0;
    }

    void beginTransaction() {
        byId.clear();
        rowsOfTransaction.clear();
    }

    void map(Bytes event, Catalog catalog) throws IOException {
        long id = event.number(ID_BYTES);
        event.skip(2);
        WatchedTable table = catalog.table(name(event), name(event));
        byId.remove(id);
        if (table != null) {
            try {
                byId.put(id, new Mapped(table, new TableMap(table, event)));
            } catch (IOException e) {
                complain(table, e);
                byId.put(id, new Mapped(table, null));
            }
        }
    }

    private static String name(Bytes event) throws IOException {
        String name = new String(event.take(event.octet()), UTF_8);
        event.skip(1);
        return name;
    }

    /** Returns how many rows of watched tables it has read. */
    int read(Events.Event event, Catalog catalog, Changes changes) throws IOException {
        Mapped mapped = byId.get(event.body().number(ID_BYTES));
        if ((event.body().number(2) & LAST_OF_STATEMENT) != 0) {
            byId.clear();
        }
        if (mapped == null) {
            return 0;
        }
        try {
            if (mapped.map != null) {
                return read(event, mapped.table, mapped.map, catalog, changes);
            }
        } catch (IOException | RuntimeException e) {
            complain(mapped.table, e);
        }
        changes.addTables(catalog.reachedRules(mapped.table.name.toString()));
        return 0;
    }

    private int read(Events.Event event, WatchedTable table, TableMap map, Catalog catalog, Changes changes)
            throws IOException {
        boolean isPartial = event.type() == PARTIAL_UPDATE;
        int family = isPartial ? V2 : firstOfFamily(event.type());
        Kind kind = isPartial ? Kind.UPDATE : Kind.values()[event.type() - family];
        Bytes body = event.body();
        if (family == V2 || family == COMPRESSED_V2) {
            body.skip(body.number(2) - 2);
        }
        long columns = body.packed();
        BitSet present = body.bits(columns);
        BitSet written = kind == Kind.UPDATE ? body.bits(columns) : present;
        byte[] content = !event.isWhole() ? null : family >= COMPRESSED_V1 ? Events.inflated(body) : body.rest();
        if (content == null || (present.isEmpty() && written.isEmpty())) {
            throw new IOException("a row is larger than 16 MB, or the log has none of its columns");
        }
        String name = table.name.toString();
        int count = 0;
        for (Bytes rows = new Bytes(content); rows.hasMore(); count++) {
            RowImage image = map.read(rows, present, new RowImage());
            if (isPartial) {
                map.skipJsonOptions(rows);
            }
            RowImage after = kind == Kind.UPDATE ? map.read(rows, written, image.copy()) : image;
            if (rowsOfTransaction.merge(table, 1L, Long::sum) >= ChangeBatch.HUGE_ROWS) {
                continue;
            }
            RowEffects effects = new RowEffects(catalog, changes);
            switch (kind) {
                case INSERT -> effects.inserted(name, image);
                case UPDATE ->
                    effects.updated(
                            name,
                            image,
                            after,
                            some -> !Collections.disjoint(some, map.changed(written, image, after)));
                case DELETE -> effects.deleted(name, image);
            }
        }
        if (rowsOfTransaction.getOrDefault(table, 0L) >= ChangeBatch.HUGE_ROWS) {
            changes.addTables(kind == Kind.INSERT ? table.rules : catalog.reachedRules(name));
        }
        return count;
    }

    private void complain(WatchedTable table, Exception why) {
        if (complainedOf.add(table.name)) {
            LOG.warn(
                    "A change of {} invalidates the whole table: {}",
                    VisibleText.of(table.name.toString()),
                    why.getMessage());
        }
    }
}
