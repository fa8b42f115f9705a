package dev.torc.topology;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** Reads the fields of one line, separated by single spaces, and checks each. An absent value is a dash. */
final class Fields {
    private static final String NONE = "-";
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]{0,63}");
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9:][A-Za-z0-9_.:%-]{0,254}");
    private static final Pattern PRINTABLE = Pattern.compile("[!-~]+");
    private static final int LIST_MAX = 64;

    private final String what;
    private final String line;
    private int at;
    private int version;

    Fields(String what, String line) {
        this.what = what;
        this.line = line;
    }

    /**
     * Opens a value of one line that begins with its kind and a format version.
     *
     * @param newest newest readable version; the oldest is 1
     */
    static Fields ofValue(byte[] value, String kind, int newest) {
        if (value.length > 16_384) {
            throw new MalformedException(kind + ": " + value.length + " bytes (expected: up to 16384)");
        }
        Fields fields = new Fields(kind, new String(value, StandardCharsets.US_ASCII));
        fields.literal(kind);
        fields.version = (int) fields.number("format version", 1, newest);
        return fields;
    }

    int version() {
        return version;
    }

    /** Returns a name if it can be written in a field, and throws otherwise. */
    static String checkedName(String what, String name) {
        return checked(what, name, NAME);
    }

    static String checkedHost(String what, String host) {
        return checked(what, host, HOST);
    }

    private static String checked(String what, String text, Pattern pattern) {
        if (!pattern.matcher(text).matches()) {
            throw new MalformedException(what + " '" + text + "' (expected: " + pattern + ")");
        }
        return text;
    }

    boolean hasMore() {
        return at <= line.length();
    }

    String text(String name) {
        if (!hasMore()) {
            throw new MalformedException(what + ": no " + name);
        }
        int end = line.indexOf(' ', at);
        String field = line.substring(at, end < 0 ? line.length() : end);
        at = end < 0 ? line.length() + 1 : end + 1;
        return field;
    }

    void literal(String expected) {
        String found = text(expected);
        if (!found.equals(expected)) {
            throw new MalformedException(what + ": '" + found + "' (expected: " + expected + ")");
        }
    }

    String name(String name) {
        return checked(what + ": " + name, text(name), NAME);
    }

    String printable(String name) {
        return checked(what + ": " + name, text(name), PRINTABLE);
    }

    String host() {
        return checked(what + ": host", text("host"), HOST);
    }

    String optionalHost(String name) {
        String found = text(name);
        return found.equals(NONE) ? "" : checked(what + ": " + name, found, HOST);
    }

    String optionalName(String name) {
        String found = text(name);
        return found.equals(NONE) ? "" : checked(what + ": " + name, found, NAME);
    }

    long number(String name, long min, long max) {
        String found = text(name);
        try {
            long number = Long.parseLong(found);
            if (number >= min && number <= max && isShortest(found)) {
                return number;
            }
        } catch (NumberFormatException e) {
            // the message below says what is expected
        }
        throw new MalformedException(what + ": " + name + " '" + found + "' (expected: " + min + " to " + max + ")");
    }

    /** Returns whether a number has neither a plus sign nor leading zeros, so that each number has only one form. */
    private static boolean isShortest(String number) {
        int first = number.charAt(0) == '-' ? 1 : 0;
        char digit = number.charAt(first);
        return digit != '+' && (digit != '0' || number.length() == 1);
    }

    <E extends Enum<E>> E constant(String name, Class<E> type) {
        String found = text(name);
        for (E constant : type.getEnumConstants()) {
            if (written(constant).equals(found)) {
                return constant;
            }
        }
        throw new MalformedException(what + ": unknown " + name + " '" + found + "'");
    }

    List<String> names(String name) {
        String found = text(name);
        if (found.equals(NONE)) {
            return List.of();
        }
        String[] names = found.split(",", LIST_MAX + 1);
        if (names.length > LIST_MAX) {
            throw new MalformedException(what + ": " + name + " (expected: up to " + LIST_MAX + ")");
        }
        for (String each : names) {
            checked(what + ": " + name, each, NAME);
        }
        return List.of(names);
    }

    void end() {
        if (hasMore()) {
            throw new MalformedException(what + ": more than expected, '" + text("end") + "'");
        }
    }

    /** Returns what was made of the fields, if none is left. */
    <T> T end(T read) {
        end();
        return read;
    }

    /** Joins fields to a line. */
    static String line(Object... fields) {
        StringJoiner line = new StringJoiner(" ");
        for (Object field : fields) {
            line.add(field.toString());
        }
        return line.toString();
    }

    /** Returns a value of one line, as {@link #ofValue} opens it. */
    static byte[] value(Object... fields) {
        return line(fields).getBytes(StandardCharsets.US_ASCII);
    }

    static String written(Enum<?> constant) {
        return constant.name().toLowerCase(java.util.Locale.ROOT).replace('_', '-');
    }

    static String written(String optional) {
        return optional.isEmpty() ? NONE : optional;
    }

    static String written(List<String> names) {
        return names.isEmpty() ? NONE : String.join(",", names);
    }
}
