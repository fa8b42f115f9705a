package dev.torc.script.formats;

import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import dev.torc.script.value.Values;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Reads JSON as Lua's values. Errors count characters from 1, and name tokens as Redis does. */
final class JsonReader {
    private enum Token {
        OBJ_BEGIN,
        OBJ_END,
        ARR_BEGIN,
        ARR_END,
        STRING,
        NUMBER,
        BOOLEAN,
        NULL,
        COLON,
        COMMA,
        END,
        /** Invalid input. {@link #problem} has the reason. */
        ERROR
    }

    private final LuaState lua;
    private final JsonSettings.View settings;
    private final LuaString json;
    private int next;
    private int depth;
    private Token token = Token.END;
    private int tokenStart;
    private @Nullable Object value;
    private String problem = "";

    JsonReader(LuaState lua, JsonSettings.View settings, LuaString json) {
        this.lua = lua;
        this.settings = settings;
        this.json = json;
    }

    @Nullable Object read() {
        if (json.length() >= 2 && (json.at(0) == 0 || json.at(1) == 0)) {
            throw new LuaError("JSON parser does not support UTF-16 or UTF-32");
        }
        advance();
        Object result = readValue();
        advance();
        expect(Token.END, "the end");
        return result;
    }

    /** Returns the value that begins with the current token. */
    private @Nullable Object readValue() {
        lua.step();
        return switch (token) {
            case STRING, NUMBER, BOOLEAN -> value;
            case NULL -> JsonLibrary.NULL;
            case OBJ_BEGIN -> readObject();
            case ARR_BEGIN -> readList();
            default -> throw unexpected("value");
        };
    }

    private LuaTable readObject() {
        LuaTable table = descend();
        advance();
        for (boolean more = token != Token.OBJ_END; more; more = hasMore(Token.OBJ_END, "comma or object end")) {
            expect(Token.STRING, "object key string");
            Object key = value;
            advance();
            expect(Token.COLON, "colon");
            advance();
            table.set(key, readValue());
        }
        depth--;
        return table;
    }

    private LuaTable readList() {
        LuaTable table = descend();
        if (settings.isOn(JsonSetting.MARKS_LISTS)) {
            JsonLibrary.markAsList(lua, table);
        }
        advance();
        int index = 1;
        for (boolean more = token != Token.ARR_END; more; more = hasMore(Token.ARR_END, "comma or array end")) {
            table.set(index++, readValue());
        }
        depth--;
        return table;
    }

    /** Goes on behind an element. Returns false at the end of its list or object, and true at the next element. */
    private boolean hasMore(Token end, String expected) {
        advance();
        if (token == end) {
            return false;
        }
        expect(Token.COMMA, expected);
        advance();
        return true;
    }

    private LuaTable descend() {
        if (++depth > settings.get(JsonSetting.DECODE_DEPTH_MAX)) {
            throw new LuaError("Found too many nested data structures (" + depth + ") at character " + next);
        }
        return new LuaTable(lua);
    }

    private void expect(Token expected, String name) {
        if (token != expected) {
            throw unexpected(name);
        }
    }

    private LuaError unexpected(String expected) {
        String found = token == Token.ERROR ? problem : "T_" + token;
        return new LuaError("Expected " + expected + " but found " + found + " at character " + (tokenStart + 1));
    }

    // ---- tokens

    private void advance() {
        while (next < json.length() && isSpace(json.at(next))) {
            next++;
        }
        tokenStart = next;
        if (next == json.length() || json.at(next) == 0) {
            token = Token.END;
            return;
        }
        switch (json.at(next)) {
            case '{' -> single(Token.OBJ_BEGIN);
            case '}' -> single(Token.OBJ_END);
            case '[' -> single(Token.ARR_BEGIN);
            case ']' -> single(Token.ARR_END);
            case ':' -> single(Token.COLON);
            case ',' -> single(Token.COMMA);
            case '"' -> string();
            case '-', '0', '1', '2', '3', '4', '5', '6', '7', '8', '9' -> number();
            default -> word();
        }
    }

    private static boolean isSpace(int octet) {
        return octet == ' ' || octet == '\t' || octet == '\n' || octet == '\r';
    }

    private void single(Token found) {
        token = found;
        next++;
    }

    private void failed(String reason) {
        token = Token.ERROR;
        problem = reason;
    }

    private void word() {
        if (takes("true")) {
            token = Token.BOOLEAN;
            value = true;
        } else if (takes("false")) {
            token = Token.BOOLEAN;
            value = false;
        } else if (takes("null")) {
            token = Token.NULL;
        } else if (settings.isOn(JsonSetting.READS_INVALID) && isInvalidNumber()) {
            number();
        } else {
            failed("invalid token");
        }
    }

    private boolean takes(String word) {
        if (!matches(word, next)) {
            return false;
        }
        next += word.length();
        return true;
    }

    private boolean matches(String word, int at) {
        if (json.length() - at < word.length()) {
            return false;
        }
        for (int i = 0; i < word.length(); i++) {
            if (json.at(at + i) != word.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    // ---- numbers

    /**
     * Returns whether a number begins here that C understands but JSON forbids: a plus sign, a leading zero,
     * hexadecimal digits, inf or nan.
     */
    private boolean isInvalidNumber() {
        if (json.at(next) == '+') {
            return true;
        }
        int at = json.at(next) == '-' ? next + 1 : next;
        if (at < json.length() && json.at(at) == '0') {
            int second = at + 1 < json.length() ? json.at(at + 1) : 0;
            return (second | 0x20) == 'x' || NumberScan.isDigit(second);
        }
        return NumberScan.startsWith(json, at, "inf") || NumberScan.startsWith(json, at, "nan");
    }

    private void number() {
        if (!settings.isOn(JsonSetting.READS_INVALID) && isInvalidNumber()) {
            failed("invalid number");
            return;
        }
        int end = NumberScan.end(json, next);
        Double number = end == next ? null : Values.parse(json.slice(next, end));
        if (number == null) {
            failed("invalid number");
            return;
        }
        token = Token.NUMBER;
        value = number;
        next = end;
    }

    // ---- strings

    private void string() {
        int start = next + 1;
        int end = start;
        while (end < json.length() && json.at(end) != '"' && json.at(end) != '\\') {
            end++;
        }
        if (end < json.length() && json.at(end) == '"') {
            lua.allocate(end - start);
            value = json.slice(start, end);
            token = Token.STRING;
            next = end + 1;
        } else {
            stringWithEscapes(start, end);
        }
    }

    private void stringWithEscapes(int start, int firstEscape) {
        ByteOutput out = new ByteOutput(lua);
        out.write(json.bytes(), start, firstEscape - start);
        next = firstEscape;
        while (next < json.length() && json.at(next) != '"') {
            int octet = json.at(next);
            if (octet != '\\') {
                out.write(octet);
                next++;
            } else if (!escape(out)) {
                tokenStart = next;
                return;
            }
        }
        if (next == json.length()) {
            tokenStart = next;
            failed("unexpected end of string");
            return;
        }
        next++;
        value = out.toLuaString();
        token = Token.STRING;
    }

    /** Writes the characters of the escape sequence at {@link #next}. */
    private boolean escape(ByteOutput out) {
        int letter = next + 1 < json.length() ? json.at(next + 1) : 0;
        int octet = switch (letter) {
            case '"', '\\', '/' -> letter;
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            default -> -1;
        };
        if (octet >= 0) {
            out.write(octet);
            next += 2;
            return true;
        }
        if (letter != 'u') {
            failed("invalid escape code");
            return false;
        }
        int character = hexAt(next + 2);
        int length = 6;
        if (character >= Character.MIN_SURROGATE && character <= Character.MAX_SURROGATE) {
            int low = matches("\\u", next + 6) ? hexAt(next + 8) : -1;
            boolean pair =
                    Character.isHighSurrogate((char) character) && low >= 0 && Character.isLowSurrogate((char) low);
            character = pair ? Character.toCodePoint((char) character, (char) low) : -1;
            length = 12;
        }
        if (character < 0) {
            failed("invalid unicode escape code");
            return false;
        }
        byte[] bytes = Character.toString(character).getBytes(StandardCharsets.UTF_8);
        out.write(bytes, 0, bytes.length);
        next += length;
        return true;
    }

    /** Returns the value of four hexadecimal digits, or -1 if there are none. */
    private int hexAt(int at) {
        int number = 0;
        for (int i = at; i < at + 4; i++) {
            int digit = i < json.length() ? Character.digit(json.at(i), 16) : -1;
            if (digit < 0) {
                return -1;
            }
            number = number << 4 | digit;
        }
        return number;
    }
}
