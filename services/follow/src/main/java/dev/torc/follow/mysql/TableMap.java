package dev.torc.follow.mysql;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.follow.schema.RowImage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The event that describes a table ahead of its rows. It reads the rows of a watched table. */
final class TableMap {
    private static final int NAMES = 4;
    private static final int SET_LABELS = 5;
    private static final int ENUM_LABELS = 6;

    private final WatchedTable table;
    private final Set<String> needed;
    private final List<LoggedColumn> columns = new ArrayList<>();
    private final List<String> names = new ArrayList<>();

    /** @param event stands behind the table's name */
    TableMap(WatchedTable table, Bytes event) throws IOException {
        this.table = table;
        this.needed = table.neededColumns();
        byte[] types = event.counted();
        Bytes metadata = new Bytes(event.counted());
        for (byte type : types) {
            columns.add(LoggedColumn.read(type & 0xFF, metadata));
        }
        event.skip(Math.ceilDiv(types.length, Byte.SIZE)); // which columns may be NULL
        while (event.hasMore()) {
            int field = event.octet();
            Bytes content = new Bytes(event.counted());
            if (field == SET_LABELS || field == ENUM_LABELS) {
                readLabels(field == SET_LABELS ? LoggedColumn.SET : LoggedColumn.ENUM, content);
            }
            while (field == NAMES && content.hasMore()) {
                names.add(WatchedTable.folded(new String(content.counted(), UTF_8)));
            }
        }
        if (names.size() != columns.size()) {
            throw new IOException("the log lacks its columns' names (expected: binlog_row_metadata = FULL)");
        }
    }

    private void readLabels(int type, Bytes content) throws IOException {
        for (LoggedColumn column : columns) {
            for (long left = column.type() == type ? content.packed() : 0; left > 0; left--) {
                column.labels().add(content.counted());
            }
        }
    }

    /** Skips what stands before the new values in MySQL's partial updates of JSON. */
    void skipJsonOptions(Bytes rows) throws IOException {
        if ((rows.packed() & 1) != 0) {
            long count = columns.stream()
                    .filter(column -> column.type() == LoggedColumn.JSON)
                    .count();
            rows.skip(Math.ceilDiv(count, Byte.SIZE));
        }
    }

    /** Reads the next row's values into an image. Columns that are not {@code present} stay as they are. */
    RowImage read(Bytes rows, BitSet present, RowImage image) throws IOException {
        BitSet nulls = rows.bits(present.cardinality());
        int place = 0;
        for (int i = present.nextSetBit(0); i >= 0; i = present.nextSetBit(i + 1)) {
            String name = names.get(i);
            LoggedColumn logged = columns.get(i);
            Column column = needed.contains(name) ? table.columns.get(name) : null;
            if (nulls.get(place++)) {
                if (column != null) {
                    image.put(name, new RowImage.Value(null));
                }
            } else if (column == null) {
                rows.skip(logged.length(rows));
            } else {
                String text = logged.text(rows.take(logged.length(rows)), column);
                image.put(name, text == null ? null : new RowImage.Value(text));
            }
        }
        return image;
    }

    /** Returns the needed columns that an update may have changed. */
    Set<String> changed(BitSet written, RowImage before, RowImage after) {
        Set<String> changed = new HashSet<>();
        written.stream().mapToObj(names::get).filter(needed::contains).forEach(name -> {
            RowImage.Value old = before.get(name);
            if (old == null || !old.equals(after.get(name))) {
                changed.add(name);
            }
        });
        return changed;
    }
}
