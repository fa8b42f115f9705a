package dev.torc.follow.postgres;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.torc.follow.apply.ChangeBatch;
import dev.torc.follow.apply.Changes;
import dev.torc.follow.rules.Row;
import dev.torc.follow.rules.Rule;
import dev.torc.text.Plural;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Turns the messages of pgoutput, in version 1 of its protocol, into invalidations. PostgreSQL sends a transaction only
 * after its commit. So a row can be invalidated before the rest has come.
 */
final class PgOutput {
    private static final int BEAT_BYTES_MAX = 100;

    /** Why a message has no text for a value. */
    private enum Lacking {
        /** A large value that an update has not changed. */
        UNCHANGED,
        UNREADABLE
    }

    /** Decodes text in the stream's encoding. */
    @FunctionalInterface
    interface Decoder {
        /** Returns null if Unicode lacks one of the characters. */
        @Nullable String text(byte[] bytes, int from, int length) throws SQLException;
    }

    /**
     * A relation's columns, as they were at a place in the log.
     *
     * @param slots for each column, where a row's array has its value; -1 if no rule needs it
     * @param names the slots of the needed columns
     * @param spellings by slot
     * @param withNew the rules whose columns all come with their new values
     * @param withOld those whose columns come with their old values too
     */
    private record Layout(
            int[] slots,
            Map<String, Integer> names,
            List<Spelling> spellings,
            List<Rule> withNew,
            List<Rule> withOld) {}

    private final Map<Integer, List<Rule>> rulesByRelation;
    private final ToLongFunction<String> timeOfMessage;
    private final Decoder decoder;
    private final Map<Integer, Layout> layouts = new HashMap<>();
    private final Map<String, Long> rowsByTable = new HashMap<>();
    private final Map<Integer, Spelling> domains = new HashMap<>();
    private final List<Integer> transactions = new ArrayList<>();
    private Changes changes = new Changes();
    private int transaction;
    private long position;
    private long timeMs;

    /** @param timeOfMessage returns the time in a heartbeat, or 0 */
    PgOutput(Map<Integer, List<Rule>> rulesByRelation, ToLongFunction<String> timeOfMessage, Decoder decoder) {
        this.rulesByRelation = rulesByRelation;
        this.timeOfMessage = timeOfMessage;
        this.decoder = decoder;
    }

    /** Returns the end of the last transaction that was read whole, or 0. */
    long position() {
        return position;
    }

    /** Returns the time of the latest heartbeat. */
    long timeMs() {
        return timeMs;
    }

    /** Returns the changes that were added to batches since {@link #forget}. */
    Changes changes() {
        return changes;
    }

    /** Returns the transactions of the {@link #changes}, in the order of their commits. */
    List<Integer> transactions() {
        return List.copyOf(transactions);
    }

    void forget() {
        changes = new Changes();
        transactions.clear();
    }

    /** @param message lies in an array */
    void read(ByteBuffer message, ChangeBatch batch) throws IOException, SQLException {
        try {
            byte kind = message.get();
            switch (kind) {
                case 'B' -> begin(message);
                case 'C' -> position = skip(message, 1 + Long.BYTES).getLong();
                case 'R' -> relation(message);
                case 'I', 'U', 'D' -> change(kind == 'I', message, batch);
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
        transaction = skip(message, 2 * Long.BYTES).getInt();
        rowsByTable.clear();
    }

    /** A domain comes with the name of its base type. Built-in types have no schema. */
    private void type(ByteBuffer message) {
        int type = message.getInt();
        if (name(message).isEmpty()) {
            domains.put(type, Spelling.ofType(name(message)));
        }
    }

    private void relation(ByteBuffer message) throws SQLException {
        int relation = message.getInt();
        List<Rule> rules = rulesByRelation.get(relation);
        if (rules == null) {
            return;
        }
        name(message);
        name(message);
        Set<String> needed = new HashSet<>();
        rules.forEach(rule -> needed.addAll(rule.columns()));
        int[] slots = new int[Short.toUnsignedInt(skip(message, 1).getShort())];
        Arrays.fill(slots, -1);
        Map<String, Integer> names = new HashMap<>();
        List<Spelling> spellings = new ArrayList<>();
        Set<String> identity = new HashSet<>();
        for (int place = 0; place < slots.length; place++) {
            boolean isInIdentity = (message.get() & 1) != 0;
            String column = text(message, lengthOfName(message));
            int type = skip(message, 1).getInt();
            skip(message, Integer.BYTES);
            if (column != null && needed.contains(column)) {
                slots[place] = spellings.size();
                names.put(column, slots[place]);
                spellings.add(domains.getOrDefault(type, Spelling.ofType(type)));
                if (isInIdentity) {
                    identity.add(column);
                }
            }
        }
        layouts.put(
                relation, new Layout(slots, names, spellings, within(names.keySet(), rules), within(identity, rules)));
    }

    private static List<Rule> within(Set<String> columns, List<Rule> rules) {
        return rules.stream()
                .filter(rule -> columns.containsAll(rule.columns()))
                .toList();
    }

    /** An update without old values has changed no column of the identity, so its new values name all. */
    private void change(boolean isInsert, ByteBuffer message, ChangeBatch batch) throws IOException, SQLException {
        int relation = message.getInt();
        List<Rule> rules = rulesByRelation.get(relation);
        Layout layout = layouts.get(relation);
        if (rules == null) {
            return;
        } else if (layout == null) {
            throw new IOException("a row of relation " + relation + " came before its columns");
        }
        boolean hasOld = message.get() != 'N';
        @Nullable Object[] first = values(message, layout);
        Row before = row(layout, first, first);
        boolean hasBoth = hasOld && message.hasRemaining();
        Row after = hasBoth ? row(layout, values(skip(message, 1), layout), first) : before;
        Changes found = new Changes();
        batch.countRow();
        for (Rule rule : rules) {
            long rowsSoFar = rowsByTable.merge(rule.table(), 1L, Long::sum);
            boolean isNamed = (isInsert ? layout.withNew : layout.withOld).contains(rule);
            if (before != null && after != null && isNamed && rowsSoFar < ChangeBatch.HUGE_ROWS) {
                found.addRow(rule, before);
                if (hasBoth) {
                    found.addRow(rule, after);
                }
            } else if (rowsSoFar <= ChangeBatch.HUGE_ROWS) {
                found.addTables(List.of(rule));
            }
        }
        add(found, batch);
    }

    private @Nullable Object[] values(ByteBuffer message, Layout layout) throws IOException, SQLException {
        int columns = Short.toUnsignedInt(message.getShort());
        if (columns != layout.slots.length) {
            throw new IOException(
                    "a row has " + Plural.of(columns, "column") + " (expected: " + layout.slots.length + ")");
        }
        @Nullable Object[] values = new Object[layout.spellings.size()];
        for (int slot : layout.slots) {
            byte kind = message.get();
            if (slot < 0) {
                skip(message, kind == 'u' || kind == 'n' ? 0 : message.getInt());
            } else if (kind == 'u') {
                values[slot] = Lacking.UNCHANGED;
            } else if (kind != 'n') {
                String text = text(message, message.getInt());
                values[slot] = text == null
                        ? Lacking.UNREADABLE
                        : layout.spellings.get(slot).usual(text);
            }
        }
        return values;
    }

    /** Returns a row, or null if one of its values is in neither array. */
    private static @Nullable Row row(Layout layout, @Nullable Object[] values, @Nullable Object[] old) {
        for (int slot = 0; slot < values.length; slot++) {
            values[slot] = Lacking.UNCHANGED.equals(values[slot]) ? old[slot] : values[slot];
            if (values[slot] instanceof Lacking) {
                return null;
            }
        }
        Row row = column -> (String) values[layout.names.getOrDefault(column, -1)];
        return row.withSpellings((column, text) ->
                layout.spellings.get(layout.names.getOrDefault(column, -1)).shortest(text));
    }

    private void truncate(ByteBuffer message, ChangeBatch batch) {
        int count = message.getInt();
        skip(message, 1);
        for (int i = 0; i < count; i++) {
            for (Rule rule : rulesByRelation.getOrDefault(message.getInt(), List.of())) {
                add(Changes.ofTables(List.of(rule)), batch);
            }
        }
    }

    private void add(Changes found, ChangeBatch batch) {
        if (found.isEmpty()) {
            return;
        }
        found.addTo(batch);
        changes.addAll(found);
        if (transactions.isEmpty() || transactions.getLast() != transaction) {
            transactions.add(transaction);
        }
    }

    private void message(ByteBuffer message) {
        String prefix = name(skip(message, 1 + Long.BYTES));
        int length = message.getInt();
        if (prefix.equals(Heartbeat.PREFIX) && length <= BEAT_BYTES_MAX) {
            timeMs = Math.max(timeMs, timeOfMessage.applyAsLong(ascii(message, length)));
        }
    }

    /** Reads a name that ends with a zero byte. Only ASCII is decoded. */
    private static String name(ByteBuffer message) {
        String name = ascii(message, lengthOfName(message));
        skip(message, 1);
        return name;
    }

    private static int lengthOfName(ByteBuffer message) {
        ByteBuffer ahead = message.slice();
        int length = 0;
        while (ahead.get() != 0) {
            length++;
        }
        return length;
    }

    private static String ascii(ByteBuffer message, int length) {
        int from = message.arrayOffset() + message.position();
        return new String(skip(message, length).array(), from, length, US_ASCII);
    }

    private @Nullable String text(ByteBuffer message, int length) throws SQLException {
        int from = message.arrayOffset() + message.position();
        return decoder.text(skip(message, length).array(), from, length);
    }

    private static ByteBuffer skip(ByteBuffer message, int bytes) {
        if (bytes < 0 || bytes > message.remaining()) {
            throw new BufferUnderflowException();
        }
        return message.position(message.position() + bytes);
    }
}
