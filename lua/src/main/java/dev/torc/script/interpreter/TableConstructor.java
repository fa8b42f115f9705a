package dev.torc.script.interpreter;

import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaTable;
import org.jspecify.annotations.Nullable;

/**
 * {@code {item, [key] = value}}. As in Lua, list items are stored in batches of fifty, after the keys between them. The
 * order matters because it decides where colliding keys go.
 */
final class TableConstructor extends Node {
    private static final int BATCH = 50;

    /** The key of each field, or null for a list item. */
    private final @Nullable Node[] keys;

    private final Node[] values;
    private final boolean lastIsMultiple;
    private final int items;
    private final int arraySize;
    private final int hashSize;
    private final Site site;

    TableConstructor(@Nullable Node[] keys, Node[] values, boolean lastIsMultiple, Site site) {
        this.keys = keys;
        this.values = values;
        this.lastIsMultiple = lastIsMultiple;
        this.site = site;
        int list = 0;
        for (Node key : keys) {
            list += key == null ? 1 : 0;
        }
        items = lastIsMultiple ? list - 1 : list;
        arraySize = roundUp(items);
        hashSize = roundUp(keys.length - list);
    }

    /** Rounds a size up to one that Lua can store in a byte: three significant bits and an exponent. */
    static int roundUp(int size) {
        int exponent = 0;
        int rounded = size;
        while (rounded >= 16) {
            rounded = (rounded + 1) >> 1;
            exponent++;
        }
        return rounded << exponent;
    }

    @Override
    @Nullable Object compute(Frame frame) {
        LuaTable table = new LuaTable(frame.lua, arraySize, hashSize);
        @Nullable Object[] batch = new Object[Math.min(BATCH, items)];
        int stored = 0;
        int waiting = 0;
        for (int i = 0; i < values.length; i++) {
            Node key = keys[i];
            if (key != null) {
                Object name = key.eval(frame);
                Metamethods.setRaw(table, name, values[i].eval(frame), site);
            } else if (lastIsMultiple && i == values.length - 1) {
                Object rest = values[i].evalAll(frame);
                @Nullable Object[] several = LuaFunction.all(rest);
                table.growArray(stored + waiting + several.length);
                store(table, stored, batch, waiting);
                store(table, stored + waiting, several, several.length);
                return table;
            } else {
                // A full batch must be stored before the next field is evaluated.
                batch[waiting++] = values[i].eval(frame);
                if (waiting == BATCH) {
                    table.growArray(stored + waiting);
                    store(table, stored, batch, waiting);
                    stored += waiting;
                    waiting = 0;
                }
            }
        }
        if (waiting > 0) {
            table.growArray(stored + waiting);
            store(table, stored, batch, waiting);
        }
        return table;
    }

    private static void store(LuaTable table, int before, @Nullable Object[] values, int count) {
        for (int i = 0; i < count; i++) {
            table.set(before + i + 1, values[i]);
        }
    }
}
