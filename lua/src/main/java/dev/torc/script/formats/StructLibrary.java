package dev.torc.script.formats;

import dev.torc.script.value.Arguments;
import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaNumber;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import dev.torc.script.value.Values;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The library {@code struct}, which converts values to the bytes of a C struct and back. {@link StructFormat} lists the
 * formats.
 */
public final class StructLibrary {
    /** Maximum number of results. More would not fit into Lua's stack. */
    private static final int RESULTS_MAX = 7_990;

    private StructLibrary() {}

    public static LuaTable create() {
        LuaTable struct = new LuaTable();
        struct.define("pack", StructLibrary::pack);
        struct.define("unpack", StructLibrary::unpack);
        struct.define("size", StructLibrary::size);
        return struct;
    }

    private static LuaString pack(Arguments args) {
        StructFormat format = new StructFormat(args);
        ByteOutput out = new ByteOutput(args.lua());
        int next = 2;
        while (format.next()) {
            out.writeZeros(format.padding(out.length()));
            int size = format.size();
            switch (format.option()) {
                case 'x' -> out.write(0);
                case 'f' -> out.write(Float.floatToRawIntBits((float) number(args, next++)), size, format.bigEndian());
                case 'd' -> out.write(Double.doubleToRawLongBits(number(args, next++)), size, format.bigEndian());
                case 's', 'c' -> {
                    LuaString text = string(args, next++);
                    int length = size == 0 ? text.length() : size;
                    if (text.length() < length) {
                        throw args.wrong(next, "string too short");
                    }
                    out.write(text.bytes(), 0, length);
                    if (format.option() == 's') {
                        out.write(0);
                    }
                }
                default -> out.write(integer(number(args, next++)), size, format.bigEndian());
            }
        }
        return out.toLuaString();
    }

    /** Converts a number to an integer of 64 bits as C does: signed if it is negative, otherwise unsigned. */
    private static long integer(double number) {
        if (number < 0x1p63) {
            return Values.toLong(number);
        }
        return number < 0x1p64 ? (long) (number - 0x1p63) ^ Long.MIN_VALUE : 0;
    }

    private static double number(Arguments args, int index) {
        requireValue(args, index, "number");
        return args.number(index);
    }

    private static LuaString string(Arguments args, int index) {
        requireValue(args, index, "string");
        return args.string(index);
    }

    /** Requires an argument. Errors call a missing one nil, as Redis's library does. */
    private static void requireValue(Arguments args, int index, String type) {
        if (!args.has(index)) {
            throw args.wrong(index, type + " expected, got nil");
        }
    }

    private static @Nullable Object[] unpack(Arguments args) {
        StructFormat format = new StructFormat(args);
        LuaString data = args.string(2);
        long start = args.integer(3, 1);
        if (start == 0) {
            throw args.wrong(3, "offset must be 1 or greater");
        }
        // Redis's library reads a negative offset as a very large one.
        long position = start > 0 ? start - 1 : Long.MAX_VALUE / 2;
        List<@Nullable Object> results = new ArrayList<>();
        while (format.next()) {
            position += format.padding(position);
            int size = format.size();
            require(args, data, position, size);
            if (results.size() >= RESULTS_MAX) {
                throw new LuaError("stack overflow (too many results)");
            }
            int at = (int) position;
            switch (format.option()) {
                case 'x' -> {}
                case 'f' -> results.add(LuaNumber.of(Float.intBitsToFloat((int) read(data, at, format))));
                case 'd' -> results.add(LuaNumber.of(Double.longBitsToDouble(read(data, at, format))));
                case 'c' -> {
                    if (size == 0) {
                        size = previousSize(results);
                        require(args, data, position, size);
                    }
                    args.lua().allocate(size);
                    results.add(data.slice(at, at + size));
                }
                case 's' -> {
                    int end = at;
                    while (end < data.length() && data.at(end) != 0) {
                        end++;
                    }
                    if (end == data.length()) {
                        throw new LuaError("unfinished string in data");
                    }
                    args.lua().allocate(end - at);
                    results.add(data.slice(at, end));
                    size = end - at + 1;
                }
                default -> results.add(LuaNumber.of(integer(read(data, at, format), format)));
            }
            position += size;
        }
        results.add(LuaNumber.of(start > 0 ? (double) (position + 1) : (double) start));
        return results.toArray();
    }

    private static void require(Arguments args, LuaString data, long position, int size) {
        if (size > data.length() || position > data.length() - size) {
            throw args.wrong(2, "data string too short");
        }
    }

    /** Removes the last result and returns it as a number. It is the length of a string with the format {@code c0}. */
    private static int previousSize(List<@Nullable Object> results) {
        Double size = results.isEmpty() ? null : Values.toNumber(results.removeLast());
        if (size == null) {
            throw new LuaError("format 'c0' needs a previous size");
        }
        return size >= 0 && size <= Integer.MAX_VALUE ? (int) (double) size : Integer.MAX_VALUE;
    }

    /** Returns bytes as a long. If there are more than eight, only the lowest eight count. */
    private static long read(LuaString data, int at, StructFormat format) {
        long value = 0;
        for (int i = 0; i < format.size(); i++) {
            int next = format.bigEndian() ? at + i : at + format.size() - 1 - i;
            value = value << 8 | data.at(next);
        }
        return value;
    }

    private static double integer(long value, StructFormat format) {
        if (format.isSigned()) {
            long upper = -1L << (8 * format.size() - 1);
            return (value & upper) != 0 ? value | upper : value;
        }
        return value >= 0 ? value : (value >>> 1 | value & 1) * 2.0;
    }

    private static Double size(Arguments args) {
        StructFormat format = new StructFormat(args);
        long size = 0;
        while (format.next()) {
            size += format.padding(size);
            if (format.option() == 's') {
                throw args.wrong(1, "option 's' has no fixed size");
            }
            if (format.option() == 'c' && format.size() == 0) {
                throw args.wrong(1, "option 'c0' has no fixed size");
            }
            size += format.size();
        }
        return LuaNumber.of((double) size);
    }
}
