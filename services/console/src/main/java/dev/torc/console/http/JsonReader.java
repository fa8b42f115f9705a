package dev.torc.console.http;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses JSON (RFC 8259) into maps, lists, strings, numbers, booleans and null. A number's {@code toString} is the text
 * that was read, since it may be stored as a value. It is a {@link Long} or a {@link Double} where these do that.
 */
public final class JsonReader {
    private static final int DEPTH_MAX = 64;
    private static final int NUMBER_LENGTH_MAX = 1_000;

    /** Heap that a value takes beside its characters: here, and as a word of a command. */
    private static final int VALUE_BYTES = 160;

    private static final Pattern WHOLE = Pattern.compile("0|-?[1-9][0-9]{0,17}");

    /** A number that neither {@link Long} nor {@link Double} writes as it was read. */
    private static final class Written extends BigDecimal {
        private final String text;

        Written(String text) {
            super(text);
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    private final String text;
    private final Allowance allowance;
    private int at;

    private JsonReader(String text, Allowance allowance) {
        this.text = text;
        this.allowance = allowance;
    }

    /** @throws Problem if the text is not one JSON value; the message says where */
    public static @Nullable Object read(String text) throws Problem {
        return read(text, new Allowance(new AtomicLong()));
    }

    /** @throws Problem also if the values need more than the allowance gives */
    static @Nullable Object read(String text, Allowance allowance) throws Problem {
        JsonReader reader = new JsonReader(text, allowance);
        Object value = reader.value(0);
        reader.skipBlanks();
        if (reader.at < text.length()) {
            throw reader.wrong("the end");
        }
        return value;
    }

    private Problem wrong(String expected) {
        return Problem.badRequest("the JSON is wrong at character " + (at + 1) + " (expected: " + expected + ")");
    }

    private void skipBlanks() {
        while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
    }

    private char peek() {
        return at < text.length() ? text.charAt(at) : '\0';
    }

    private boolean take(char c) {
        skipBlanks();
        if (peek() == c) {
            at++;
            return true;
        }
        return false;
    }

    private void require(char c) throws Problem {
        if (!take(c)) {
            throw wrong("'" + c + "'");
        }
    }

    private @Nullable Object value(int depth) throws Problem {
        if (depth > DEPTH_MAX) {
            throw wrong("at most " + DEPTH_MAX + " levels");
        }
        allowance.take(VALUE_BYTES);
        skipBlanks();
        char first = peek();
        return switch (first) {
            case '{' -> object(depth);
            case '[' -> array(depth);
            case '"' -> string();
            case 't' -> word("true", true);
            case 'f' -> word("false", false);
            case 'n' -> word("null", null);
            default -> number();
        };
    }

    private @Nullable Object word(String word, @Nullable Object value) throws Problem {
        if (!text.startsWith(word, at)) {
            throw wrong(word);
        }
        at += word.length();
        return value;
    }

    private Map<String, @Nullable Object> object(int depth) throws Problem {
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        require('{');
        if (take('}')) {
            return members;
        }
        do {
            skipBlanks();
            String name = string();
            if (members.containsKey(name)) {
                throw wrong("each name once in an object");
            }
            allowance.take(VALUE_BYTES);
            require(':');
            members.put(name, value(depth + 1));
        } while (take(','));
        require('}');
        return members;
    }

    private List<@Nullable Object> array(int depth) throws Problem {
        List<@Nullable Object> items = new ArrayList<>();
        require('[');
        if (take(']')) {
            return items;
        }
        do {
            items.add(value(depth + 1));
        } while (take(','));
        require(']');
        return items;
    }

    private String string() throws Problem {
        if (peek() != '"') {
            throw wrong("a string");
        }
        at++;
        int end = at;
        while (end < text.length() && text.charAt(end) != '"') {
            end += text.charAt(end) == '\\' ? 2 : 1;
        }
        StringBuilder out = new StringBuilder(end - at); // one that grows would need twice the memory
        while (true) {
            char c = peek();
            if (at >= text.length() || c < ' ') {
                throw wrong("the end of a string");
            }
            at++;
            if (c == '"') {
                return out.toString();
            }
            out.append(c == '\\' ? escaped() : c);
        }
    }

    private char escaped() throws Problem {
        char c = peek();
        at++;
        return switch (c) {
            case '"', '\\', '/' -> c;
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'u' -> unicode();
            default -> throw wrong("an escape sequence");
        };
    }

    private char unicode() throws Problem {
        int code = 0;
        for (int i = 0; i < 4; i++) {
            int digit = Character.digit(peek(), 16);
            if (digit < 0) {
                throw wrong("four hexadecimal digits");
            }
            code = code * 16 + digit;
            at++;
        }
        return (char) code;
    }

    private Number number() throws Problem {
        int start = at;
        while (at < text.length() && "+-0123456789.eE".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
        if (at - start > NUMBER_LENGTH_MAX) {
            throw wrong("a number of at most " + NUMBER_LENGTH_MAX + " characters");
        }
        String digits = text.substring(start, at);
        try {
            if (WHOLE.matcher(digits).matches()) {
                return Long.parseLong(digits);
            }
            double number = Double.parseDouble(digits);
            return Double.toString(number).equals(digits) ? (Number) number : new Written(digits);
        } catch (NumberFormatException e) {
            at = start;
            throw wrong("a value");
        }
    }
}
