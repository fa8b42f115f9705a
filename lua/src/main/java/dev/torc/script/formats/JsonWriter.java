package dev.torc.script.formats;

import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import dev.torc.script.value.NumberText;
import dev.torc.script.value.Values;
import org.jspecify.annotations.Nullable;

/**
 * Writes a value as JSON. A table whose keys are whole numbers from 1 on becomes a list, with null in its holes. Any
 * other table becomes an object, and so does an empty one.
 */
final class JsonWriter {
    private static final int OBJECT = -1;

    private final LuaState lua;
    private final JsonSettings.View settings;
    private final ByteOutput out;

    JsonWriter(LuaState lua, JsonSettings.View settings) {
        this.lua = lua;
        this.settings = settings;
        this.out = new ByteOutput(lua);
    }

    LuaString write(@Nullable Object value) {
        write(value, 0);
        return out.toLuaString();
    }

    @SuppressWarnings("ReferenceEquality") // There is one null.
    private void write(@Nullable Object value, int depth) {
        lua.step();
        switch (value) {
            case null -> out.writeAscii("null");
            case LuaString text -> writeText(text);
            case Double number -> writeNumber(number);
            case Boolean truth -> out.writeAscii(truth ? "true" : "false");
            case LuaTable table -> write(table, depth + 1);
            default -> {
                if (value != JsonLibrary.NULL) {
                    throw refused(value, "type not supported");
                }
                out.writeAscii("null");
            }
        }
    }

    private void write(LuaTable table, int depth) {
        if (depth > settings.get(JsonSetting.ENCODE_DEPTH_MAX)) {
            throw new LuaError("Cannot serialise, excessive nesting (" + depth + ")");
        }
        boolean marked = JsonLibrary.isMarkedAsList(table);
        int length = marked ? table.length() : lengthOf(table);
        if (marked || length > 0) {
            out.write('[');
            for (int i = 1; i <= length; i++) {
                if (i > 1) {
                    out.write(',');
                }
                write(table.get(i), depth);
            }
            out.write(']');
            return;
        }
        out.write('{');
        boolean first = true;
        for (int i = table.first(); i >= 0; i = table.after(i)) {
            if (!first) {
                out.write(',');
            }
            first = false;
            writeKey(table.keyAt(i));
            out.write(':');
            write(table.valueAt(i), depth);
        }
        out.write('}');
    }

    /** Returns the largest index of a list, or {@link #OBJECT} if the table is not a list. */
    private int lengthOf(LuaTable table) {
        int largest = 0;
        int entries = 0;
        for (int i = table.first(); i >= 0; i = table.after(i)) {
            if (!(table.keyAt(i) instanceof Double key) || key < 1 || key != Math.rint(key)) {
                return OBJECT;
            }
            if (key > largest) {
                // Redis keeps the index in 32 bits. A larger one makes the table an object.
                largest = key <= Integer.MAX_VALUE ? (int) (double) key : OBJECT;
            }
            entries++;
        }
        int ratio = settings.get(JsonSetting.SPARSE_RATIO);
        boolean sparse =
                ratio > 0 && largest > (long) entries * ratio && largest > settings.get(JsonSetting.SPARSE_SAFE);
        if (sparse && !settings.isOn(JsonSetting.SPARSE_AS_OBJECT)) {
            throw refused(table, "excessively sparse array");
        }
        return sparse ? OBJECT : largest;
    }

    private void writeKey(Object key) {
        switch (key) {
            case LuaString text -> writeText(text);
            case Double number -> {
                out.write('"');
                writeNumber(number);
                out.write('"');
            }
            default -> throw refused(key, "table key must be a number or string");
        }
    }

    private void writeNumber(double number) {
        if (Double.isNaN(number) || Double.isInfinite(number)) {
            switch (settings.get(JsonSetting.WRITES_INVALID)) {
                case 0 -> throw refused(number, "must not be NaN or Inf");
                case JsonSetting.AS_NULL -> out.writeAscii("null");
                default -> out.writeAscii(Double.isNaN(number) ? "nan" : number > 0 ? "inf" : "-inf");
            }
            return;
        }
        out.writeAscii(NumberText.general(number, settings.get(JsonSetting.DIGITS)));
    }

    private void writeText(LuaString text) {
        out.write('"');
        byte[] bytes = text.bytes();
        int written = 0;
        for (int i = 0; i < bytes.length; i++) {
            String escape = escape(bytes[i]);
            if (escape != null) {
                out.write(bytes, written, i - written);
                out.writeAscii(escape);
                written = i + 1;
            }
        }
        out.write(bytes, written, bytes.length - written);
        out.write('"');
    }

    private static @Nullable String escape(byte octet) {
        return switch (octet) {
            case '"' -> "\\\"";
            case '\\' -> "\\\\";
            case '/' -> "\\/";
            case '\b' -> "\\b";
            case '\t' -> "\\t";
            case '\n' -> "\\n";
            case '\f' -> "\\f";
            case '\r' -> "\\r";
            case 127 -> "\\u007f";
            default -> octet >= 0 && octet < 32 ? String.format("\\u%04x", octet) : null;
        };
    }

    private static LuaError refused(Object value, String reason) {
        return new LuaError("Cannot serialise " + Values.typeName(value) + ": " + reason);
    }
}
