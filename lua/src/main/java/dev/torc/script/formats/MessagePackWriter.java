package dev.torc.script.formats;

import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import org.jspecify.annotations.Nullable;

/**
 * Writes values in the MessagePack format, each in its shortest form. Values that the format does not have become nil.
 */
final class MessagePackWriter {
    /** Tables below this depth become nil. */
    private static final int DEPTH_MAX = 16;

    private static final int NIL = 0xc0;

    private final LuaState lua;
    private final ByteOutput out;

    MessagePackWriter(LuaState lua) {
        this.lua = lua;
        this.out = new ByteOutput(lua);
    }

    LuaString result() {
        return out.toLuaString();
    }

    void write(@Nullable Object value, int depth) {
        lua.step();
        switch (value) {
            case LuaString text -> write(text);
            case Boolean truth -> out.write(truth ? 0xc3 : 0xc2);
            case Double number -> write(number);
            case LuaTable table when depth < DEPTH_MAX -> write(table, depth);
            case null, default -> out.write(NIL);
        }
    }

    private void write(LuaString text) {
        int length = text.length();
        if (length < 32) {
            out.write(0xa0 | length);
        } else {
            sized(length, 0xd9, 0xda, 0xdb);
        }
        out.write(text);
    }

    private void write(double number) {
        long whole = (long) number;
        if (whole == number && whole != Long.MAX_VALUE) {
            write(whole);
        } else if ((float) number == number) {
            out.write(0xca);
            out.write(Float.floatToRawIntBits((float) number), 4, true);
        } else {
            out.write(0xcb);
            // The NaN of a processor's computation has its sign bit set.
            out.write(Double.isNaN(number) ? 0xfff8L << 48 : Double.doubleToRawLongBits(number), 8, true);
        }
    }

    private void write(long number) {
        if (number >= 0) {
            if (number < 128) {
                out.write((int) number);
            } else if (number <= 0xffffffffL) {
                sized(number, 0xcc, 0xcd, 0xce);
            } else {
                out.write(0xcf);
                out.write(number, 8, true);
            }
        } else if (number >= -32) {
            out.write((int) number);
        } else {
            int bytes =
                    number >= Byte.MIN_VALUE ? 0 : number >= Short.MIN_VALUE ? 1 : number >= Integer.MIN_VALUE ? 2 : 3;
            out.write(0xd0 + bytes);
            out.write(number, 1 << bytes, true);
        }
    }

    /** Writes an unsigned number in one, two or four bytes after the mark for that width. */
    private void sized(long number, int one, int two, int four) {
        int bytes = number <= 0xff ? 1 : number <= 0xffff ? 2 : 4;
        out.write(bytes == 1 ? one : bytes == 2 ? two : four);
        out.write(number, bytes, true);
    }

    private void write(LuaTable table, int depth) {
        int entries = 0;
        double largest = 0;
        boolean list = true;
        for (int i = table.first(); i >= 0; i = table.after(i)) {
            entries++;
            if (table.keyAt(i) instanceof Double key && key > 0 && key == (int) (double) key) {
                largest = Math.max(largest, key);
            } else {
                list = false;
            }
        }
        list &= largest == entries;
        if (entries < 16) {
            out.write((list ? 0x90 : 0x80) | entries);
        } else {
            boolean small = entries <= 0xffff;
            out.write((list ? 0xdc : 0xde) + (small ? 0 : 1));
            out.write(entries, small ? 2 : 4, true);
        }
        if (list) {
            for (int i = 1; i <= entries; i++) {
                write(table.get(i), depth + 1);
            }
            return;
        }
        for (int i = table.first(); i >= 0; i = table.after(i)) {
            write(table.keyAt(i), depth + 1);
            write(table.valueAt(i), depth + 1);
        }
    }
}
