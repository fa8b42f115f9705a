package dev.torc.commands.feature.scripting;

import dev.torc.memory.Memory;
import dev.torc.protocol.reply.Output;
import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaNumber;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Converts a command's reply to a Lua value. A type that Lua does not have becomes a table with one field: {@code ok},
 * {@code err}, {@code map}, {@code set}, {@code double}, {@code big_number} or {@code verbatim_string}.
 */
final class ReplyReader {
    static final LuaString ERROR = LuaString.of("err");
    /** Marks the error of a command, which the statistics have counted already. */
    static final LuaString COUNTED = LuaString.of("ignore_error_stats_update");

    static final LuaString OK = LuaString.of("ok");

    private final LuaState lua;
    private final Output output;
    private long at;
    private long end;

    /** Start of the output's current piece. The output does not know yet how much of it was read. */
    private long pieceStart;

    ReplyReader(LuaState lua, Output output) {
        this.lua = lua;
        this.output = output;
    }

    /** Reads the complete reply in the output. The output is empty afterwards, even if the script's memory ran out. */
    @Nullable Object read() {
        at = 0;
        end = 0;
        pieceStart = 0;
        try {
            return value();
        } finally {
            for (int left = output.pieceLength(); left > 0; left = output.pieceLength()) {
                output.sent(left);
            }
        }
    }

    private @Nullable Object value() {
        int type = octet();
        return switch (type) {
            case '+' -> field(OK, LuaString.wrap(line()));
            case '-' -> {
                LuaTable error = field(ERROR, LuaString.wrap(line()));
                error.set(COUNTED, true);
                yield error;
            }
            case ':' -> LuaNumber.of((double) number());
            case '$' -> {
                int length = (int) number();
                yield length < 0 ? false : text(length);
            }
            case '*', '>' -> {
                long count = number();
                yield count < 0 ? false : list(count);
            }
            case '_' -> {
                line();
                yield null;
            }
            case '#' -> line()[0] == 't';
            case ',' -> field(LuaString.of("double"), number(LuaString.wrap(line())));
            case '(' -> field(LuaString.of("big_number"), LuaString.wrap(line()));
            case '=' -> verbatim(text((int) number()));
            case '%' -> field(LuaString.of("map"), map(number()));
            case '~' -> field(LuaString.of("set"), set(number()));
            case '|' -> {
                map(number()); // scripts do not see attributes
                yield value();
            }
            default -> throw new IllegalStateException("a reply that begins with " + type);
        };
    }

    private LuaTable field(LuaString name, @Nullable Object value) {
        LuaTable table = new LuaTable(lua, 0, 1);
        table.set(name, value);
        return table;
    }

    private static Double number(LuaString text) {
        return switch (text.toString()) {
            case "inf" -> Double.POSITIVE_INFINITY;
            case "-inf" -> Double.NEGATIVE_INFINITY;
            case "nan" -> Double.NaN;
            default -> Double.valueOf(text.toString());
        };
    }

    private LuaTable verbatim(LuaString text) {
        LuaTable parts = new LuaTable(lua, 0, 2);
        parts.set("format", text.slice(0, 3));
        parts.set("string", text.slice(4, text.length()));
        return field(LuaString.of("verbatim_string"), parts);
    }

    private LuaTable list(long count) {
        LuaTable list = new LuaTable(lua, (int) Math.min(count, 1 << 20), 0);
        for (int i = 1; i <= count; i++) {
            list.set(i, value());
        }
        return list;
    }

    private LuaTable map(long count) {
        LuaTable map = new LuaTable(lua);
        for (long i = 0; i < count; i++) {
            Object key = value();
            map.set(key, value());
        }
        return map;
    }

    private LuaTable set(long count) {
        LuaTable set = new LuaTable(lua);
        for (long i = 0; i < count; i++) {
            set.set(value(), true);
        }
        return set;
    }

    // ---- bytes

    private int octet() {
        if (at == end) {
            nextPiece();
        }
        return Memory.getByte(at++) & 0xff;
    }

    private void nextPiece() {
        output.sent((int) (at - pieceStart));
        int length = output.pieceLength();
        if (length == 0) {
            throw new LuaError("ERR the reply to a command is too large for a script (see: maxmemory-clients)");
        }
        at = output.pieceAddress();
        pieceStart = at;
        end = at + length;
    }

    private long number() {
        int octet = octet();
        boolean negative = octet == '-';
        long value = negative ? 0 : octet - '0';
        for (octet = octet(); octet != '\r'; octet = octet()) {
            value = 10 * value + octet - '0';
        }
        octet();
        return negative ? -value : value;
    }

    private byte[] line() {
        byte[] line = new byte[32];
        int length = 0;
        for (int octet = octet(); octet != '\r'; octet = octet()) {
            if (length == line.length) {
                line = Arrays.copyOf(line, 2 * length);
            }
            line[length++] = (byte) octet;
        }
        octet();
        return Arrays.copyOf(line, length);
    }

    private LuaString text(int length) {
        lua.allocate(length);
        byte[] bytes = new byte[length];
        int read = 0;
        while (read < length) {
            if (at == end) {
                nextPiece();
            }
            int part = (int) Math.min(length - read, end - at);
            Memory.copy(at, bytes, read, part);
            at += part;
            read += part;
        }
        octet();
        octet();
        return LuaString.wrap(bytes);
    }
}
