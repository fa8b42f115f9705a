package dev.torc.script.formats;

import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaNumber;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import org.jspecify.annotations.Nullable;

/** Reads values in the MessagePack format. */
final class MessagePackReader {
    /** Maximum depth of nested values. Deeper ones would need more stack than a script has. */
    private static final int DEPTH_MAX = 1_000;

    private final LuaState lua;
    private final LuaString data;
    private int next;

    MessagePackReader(LuaState lua, LuaString data, int start) {
        this.lua = lua;
        this.data = data;
        this.next = start;
    }

    boolean hasMore() {
        return next < data.length();
    }

    int position() {
        return next;
    }

    @Nullable Object read(int depth) {
        lua.step();
        int mark = (int) number(1);
        if (mark < 0x80) {
            return LuaNumber.of(mark);
        }
        if (mark >= 0xe0) {
            return LuaNumber.of((byte) mark);
        }
        if (mark < 0xc0) {
            return mark < 0x90 ? map(mark & 15, depth) : mark < 0xa0 ? list(mark & 15, depth) : text(mark & 31);
        }
        return switch (mark) {
            case 0xc0 -> null;
            case 0xc2 -> false;
            case 0xc3 -> true;
            case 0xca -> LuaNumber.of(Float.intBitsToFloat((int) number(4)));
            case 0xcb -> LuaNumber.of(Double.longBitsToDouble(number(8)));
            case 0xcc -> LuaNumber.of((double) number(1));
            case 0xcd -> LuaNumber.of((double) number(2));
            case 0xce -> LuaNumber.of((double) number(4));
            // Redis reads the eight bytes as a signed number for both types.
            case 0xcf, 0xd3 -> LuaNumber.of((double) number(8));
            case 0xd0 -> LuaNumber.of((byte) number(1));
            case 0xd1 -> LuaNumber.of((short) number(2));
            case 0xd2 -> LuaNumber.of((int) number(4));
            case 0xd9 -> text(number(1));
            case 0xda -> text(number(2));
            case 0xdb -> text(number(4));
            case 0xdc -> list(number(2), depth);
            case 0xdd -> list(number(4), depth);
            case 0xde -> map(number(2), depth);
            case 0xdf -> map(number(4), depth);
            default -> throw new LuaError("Bad data format in input.");
        };
    }

    private long number(int bytes) {
        require(bytes);
        long value = 0;
        for (int i = 0; i < bytes; i++) {
            value = value << 8 | data.at(next++);
        }
        return value;
    }

    private LuaString text(long length) {
        require(length);
        lua.allocate(length);
        LuaString text = data.slice(next, next + (int) length);
        next += (int) length;
        return text;
    }

    private void require(long bytes) {
        if (bytes > data.length() - next) {
            throw new LuaError("Missing bytes in input.");
        }
    }

    /** Creates the table without room for {@code entries}, because that number may be wrong. */
    private LuaTable list(long entries, int depth) {
        LuaTable table = newTable(depth, "mp_decode_to_lua_array");
        for (int i = 1; i <= entries; i++) {
            table.set(i, read(depth + 1));
        }
        return table;
    }

    private LuaTable map(long entries, int depth) {
        LuaTable table = newTable(depth, "mp_decode_to_lua_hash");
        for (long i = 0; i < entries; i++) {
            Object key = read(depth + 1);
            table.set(key, read(depth + 1));
        }
        return table;
    }

    private LuaTable newTable(int depth, String where) {
        if (depth >= DEPTH_MAX) {
            throw new LuaError("stack overflow (in function " + where + ")");
        }
        return new LuaTable(lua);
    }
}
