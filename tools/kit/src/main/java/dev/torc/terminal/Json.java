package dev.torc.terminal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A JSON object. {@link #toString} writes it on one line, {@link #indented} for people. Values are strings, numbers,
 * booleans, lists, maps and other objects. Numbers that JSON cannot represent become null.
 */
public final class Json {
    private static final int ONE_LINE = -1;

    private static final Pattern ESCAPED = Pattern.compile("[\"\\\\" + VisibleText.STEERING + "]");

    private final Map<String, Object> members = new LinkedHashMap<>();

    public Json put(String name, Object value) {
        members.put(name, value);
        return this;
    }

    /** Returns the object on one line. */
    @Override
    public String toString() {
        return line(members);
    }

    /** Formats any value on one line. */
    public static String line(Object value) {
        return text(value, ONE_LINE);
    }

    /** Formats any value, with a line for each member and each element. */
    public static String indented(Object value) {
        return text(value, 0);
    }

    /** Writes any value piece by piece, as {@link #indented} or {@link #line} returns it. */
    public static void write(Object value, boolean isIndented, Appendable to) throws IOException {
        write(value, isIndented ? 0 : ONE_LINE, to);
    }

    private static String text(Object value, int depth) {
        StringBuilder to = new StringBuilder();
        try {
            write(value, depth, to);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return to.toString();
    }

    private static void write(@Nullable Object value, int depth, Appendable to) throws IOException {
        switch (value) {
            case null -> to.append("null");
            case Json json -> write(json.members, depth, to);
            case Map<?, ?> map -> {
                String before = "{";
                for (Map.Entry<?, ?> entry : map.entrySet()) {
                    begin(before, depth, to);
                    quote(entry.getKey().toString(), to);
                    to.append(depth == ONE_LINE ? ":" : ": ");
                    write(entry.getValue(), below(depth), to);
                    before = ",";
                }
                end(map.isEmpty() ? "{}" : "}", map.isEmpty(), depth, to);
            }
            case List<?> list
            when depth != ONE_LINE && list.stream().allMatch(Number.class::isInstance) ->
                to.append(list.stream().map(Json::line).toList().toString());
            case List<?> list -> {
                String before = "[";
                for (Object item : list) {
                    begin(before, depth, to);
                    write(item, below(depth), to);
                    before = ",";
                }
                end(list.isEmpty() ? "[]" : "]", list.isEmpty(), depth, to);
            }
            case Double number when !Double.isFinite(number) -> to.append("null");
            case Float number when !Float.isFinite(number) -> to.append("null");
            case Number number -> to.append(number.toString());
            case Boolean truth -> to.append(truth.toString());
            default -> quote(value.toString(), to);
        }
    }

    private static int below(int depth) {
        return depth == ONE_LINE ? ONE_LINE : depth + 1;
    }

    private static void begin(String before, int depth, Appendable to) throws IOException {
        to.append(before);
        if (depth != ONE_LINE) {
            to.append('\n').append("  ".repeat(depth + 1));
        }
    }

    private static void end(String bracket, boolean isEmpty, int depth, Appendable to) throws IOException {
        if (!isEmpty && depth != ONE_LINE) {
            to.append('\n').append("  ".repeat(depth));
        }
        to.append(bracket);
    }

    private static void quote(String text, Appendable to) throws IOException {
        Matcher found = ESCAPED.matcher(text);
        int done = 0;
        for (to.append('"'); found.find(); done = found.end()) {
            char c = text.charAt(found.start());
            to.append(text, done, found.start())
                    .append(
                            c == '"' || c == '\\'
                                    ? "\\" + c
                                    : "\\u" + HexFormat.of().toHexDigits(c));
        }
        to.append(text, done, text.length()).append('"');
    }
}
