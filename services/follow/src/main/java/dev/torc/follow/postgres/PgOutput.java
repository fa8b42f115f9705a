package dev.torc.follow.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.follow.apply.ChangeBatch;
import dev.torc.follow.rules.Row;
import dev.torc.follow.rules.Rule;
import dev.torc.text.Plural;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Turns the messages of pgoutput, in version 1 of its protocol, into invalidations. PostgreSQL sends a transaction only
 * after its commit. So a row can be invalidated before the rest has come, and nothing is kept of earlier rows.
 */
final class PgOutput {
    private static final int BOOLEAN = 16;
    private static final int BEAT_BYTES_MAX = 100;

    /** Stands for a large value that an update has not changed, and the message therefore lacks. */
    private static final Object UNCHANGED = new Object();

    /**
     * A relation's columns, as they were at a place in the log.
     *
     * @param places of the columns that the rules need
     * @param types of the needed columns; 0 for the others
     * @param served the rules whose columns all come with their old values
     * @param lacking the other rules of this relation
     */
    private record Layout(Map<String, Integer> places, int[] types, List<Rule> served, List<Rule> lacking) {}

    private final Map<Integer, List<Rule>> rulesByRelation;
    private final ToLongFunction<String> timeOfMessage;
    private final Map<Integer, Layout> layouts = new HashMap<>();
    private final Map<String, Long> rowsByTable = new HashMap<>();
    private final Set<Integer> transactions = new HashSet<>();
    private final Set<Integer> booleans = new HashSet<>(Set.of(BOOLEAN));
    private int transaction;
    private long commit;
    private long lastNeededCommit;
    private long position;
    private long timeMs;

    /** @param timeOfMessage returns the time in a heartbeat, or 0 */
    PgOutput(Map<Integer, List<Rule>> rulesByRelation, ToLongFunction<String> timeOfMessage) {
        this.rulesByRelation = rulesByRelation;
        this.timeOfMessage = timeOfMessage;
    }

    /** Returns the end of the last transaction that was read whole, or 0. */
    long position() {
        return position;
    }

    /** Returns the time of the latest heartbeat. */
    long timeMs() {
        return timeMs;
    }

    /** Returns the transactions whose changes were added to a batch. The caller empties the set. */
    Set<Integer> transactions() {
        return transactions;
    }

    /** Returns where the commit of the last of these transactions begins. */
    long lastNeededCommit() {
        return lastNeededCommit;
    }

    /** @param message lies in an array */
    void read(ByteBuffer message, ChangeBatch batch) throws IOException {
        try {
            byte kind = message.get();
            switch (kind) {
                case 'B' -> begin(message);
                case 'C' -> position = skip(message, 1 + Long.BYTES).getLong();
                case 'R' -> relation(message);
                case 'I', 'U', 'D' -> change(message, batch);
                case 'T' -> truncate(message, batch);
                case 'M' -> message(message);
                case 'Y' -> type(message);
                case 'O' -> {} // a transaction's origin does not matter
                default -> throw new IOException("a message of the kind " + kind + " (expected: one of pgoutput)");
            }
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw new IOException("a message of pgoutput is cut off", e);
        }
    }

    private void begin(ByteBuffer message) {
        commit = message.getLong();
        transaction = skip(message, Long.BYTES).getInt();
        rowsByTable.clear();
    }

    /** A domain comes with the name of its base type. Built-in types have no schema. */
    private void type(ByteBuffer message) {
        int type = message.getInt();
        if (name(message).isEmpty() && name(message).equals("bool")) {
            booleans.add(type);
        }
    }

    private void relation(ByteBuffer message) {
        int relation = message.getInt();
        List<Rule> rules = rulesByRelation.get(relation);
        if (rules == null) {
            return;
        }
        name(message);
        name(message);
        Set<String> needed = new HashSet<>();
        rules.forEach(rule -> needed.addAll(rule.columns()));
        int[] types = new int[Short.toUnsignedInt(skip(message, 1).getShort())];
        Map<String, Integer> places = new HashMap<>();
        for (int place = 0; place < types.length; place++) {
            boolean isInIdentity = (message.get() & 1) != 0;
            String column = name(message);
            int type = message.getInt();
            skip(message, Integer.BYTES);
            if (isInIdentity && needed.contains(column)) {
                places.put(column, place);
                types[place] = type;
            }
        }
        Layout layout = new Layout(places, types, new ArrayList<>(), new ArrayList<>());
        rules.forEach(rule -> (places.keySet().containsAll(rule.columns()) ? layout.served : layout.lacking).add(rule));
        layouts.put(relation, layout);
    }

    /** An update without old values has changed no column of the identity, so its new values name all. */
    private void change(ByteBuffer message, ChangeBatch batch) throws IOException {
        int relation = message.getInt();
        Layout layout = layouts.get(relation);
        if (layout == null) {
            if (rulesByRelation.containsKey(relation)) {
                throw new IOException("a row of relation " + relation + " came before its columns");
            }
            return;
        }
        boolean hasOld = message.get() != 'N';
        @Nullable Object[] first = values(message, layout);
        @Nullable Object[] second = hasOld && message.hasRemaining() ? values(skip(message, 1), layout) : null;
        Row row = row(layout, first, first);
        Row newRow = second == null ? null : row(layout, second, first);
        needed();
        batch.countRow();
        (row == null ? layout.served : List.<Rule>of()).forEach(batch::addTable);
        layout.lacking.forEach(batch::addTable);
        if (row != null) {
            for (Rule rule : layout.served) {
                long rows = rowsByTable.merge(rule.table(), 1L, Long::sum);
                add(rule, row, rows, batch);
                if (newRow != null) {
                    add(rule, newRow, rows, batch);
                }
            }
        }
    }

    private static void add(Rule rule, Row row, long rowsSoFar, ChangeBatch batch) {
        if (rowsSoFar < ChangeBatch.HUGE_ROWS) {
            batch.addRow(rule, row);
        } else if (rowsSoFar == ChangeBatch.HUGE_ROWS) {
            batch.addTable(rule);
        }
    }

    private @Nullable Object[] values(ByteBuffer message, Layout layout) throws IOException {
        @Nullable Object[] values = new Object[Short.toUnsignedInt(message.getShort())];
        if (values.length != layout.types.length) {
            throw new IOException(
                    "a row has " + Plural.of(values.length, "column") + " (expected: " + layout.types.length + ")");
        }
        for (int place = 0; place < values.length; place++) {
            byte kind = message.get();
            if (kind == 'u') {
                values[place] = UNCHANGED;
            } else if (kind != 'n' && layout.types[place] == 0) {
                skip(message, message.getInt());
            } else if (kind != 'n') {
                String text = text(message, message.getInt());
                values[place] = booleans.contains(layout.types[place]) ? String.valueOf(text.equals("t")) : text;
            }
        }
        return values;
    }

    /** Returns null if a needed value is in neither array. */
    private static @Nullable Row row(Layout layout, @Nullable Object[] values, @Nullable Object[] old) {
        for (int place : layout.places.values()) {
            if (UNCHANGED.equals(values[place])) {
                values[place] = old[place];
            }
            if (UNCHANGED.equals(values[place])) {
                return null;
            }
        }
        return column -> (String) values[layout.places.getOrDefault(column, -1)];
    }

    private void truncate(ByteBuffer message, ChangeBatch batch) {
        int count = message.getInt();
        skip(message, 1);
        for (int i = 0; i < count; i++) {
            for (Rule rule : rulesByRelation.getOrDefault(message.getInt(), List.of())) {
                needed();
                batch.addTable(rule);
            }
        }
    }

    private void needed() {
        transactions.add(transaction);
        lastNeededCommit = commit;
    }

    private void message(ByteBuffer message) {
        String prefix = name(skip(message, 1 + Long.BYTES));
        int length = message.getInt();
        if (prefix.equals(Heartbeat.PREFIX) && length <= BEAT_BYTES_MAX) {
            timeMs = Math.max(timeMs, timeOfMessage.applyAsLong(text(message, length)));
        }
    }

    /** Reads text that ends with a zero byte. */
    private static String name(ByteBuffer message) {
        int from = message.position();
        int length = 0;
        while (message.get() != 0) {
            length++;
        }
        return new String(message.array(), message.arrayOffset() + from, length, UTF_8);
    }

    private static String text(ByteBuffer message, int length) {
        int from = message.position();
        skip(message, length);
        return new String(message.array(), message.arrayOffset() + from, length, UTF_8);
    }

    private static ByteBuffer skip(ByteBuffer message, int bytes) {
        if (bytes < 0 || bytes > message.remaining()) {
            throw new BufferUnderflowException();
        }
        return message.position(message.position() + bytes);
    }
}
