package dev.torc.follow.mysql;

import com.github.shyiko.mysql.binlog.event.deserialization.AbstractRowsEventDataDeserializer;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A column as the log has it: how long its values are, and what their text is. The text is what a SELECT prints.
 *
 * @param type and {@code meta} have the numbers of the event that maps the table
 * @param labels the values of an ENUM or a SET
 */
record LoggedColumn(int type, int meta, List<byte[]> labels) {
    static final int JSON = 245;
    static final int ENUM = 247;
    static final int SET = 248;

    private static final int TINY = 1;
    private static final int SHORT = 2;
    private static final int LONG = 3;
    private static final int FLOAT = 4;
    private static final int DOUBLE = 5;
    private static final int LONGLONG = 8;
    private static final int INT24 = 9;
    private static final int DATE = 10;
    private static final int YEAR = 13;
    private static final int VARCHAR = 15;
    private static final int BIT = 16;
    private static final int TIMESTAMP = 17;
    private static final int DATETIME = 18;
    private static final int TIME = 19;
    private static final int COMPRESSED_BLOB = 140;
    private static final int COMPRESSED_VARCHAR = 141;
    private static final int VECTOR = 242;
    private static final int DECIMAL = 246;
    private static final int BLOB = 252;
    private static final int CHAR = 254;
    private static final int GEOMETRY = 255;

    /** The bytes that 0 to 8 decimal digits take. Nine take four. */
    private static final int[] DIGIT_BYTES = {0, 1, 1, 2, 2, 3, 3, 4, 4};

    /** The server prints a FLOAT with six digits. */
    private static final MathContext FLOAT_DIGITS = new MathContext(6);

    /** Reads a column's part of the metadata. Its list of labels is still empty. */
    static LoggedColumn read(int type, Bytes metadata) throws IOException {
        if (type == CHAR) { // the first byte has the real type, mixed with the length's high bits
            int first = metadata.octet();
            return new LoggedColumn(first | 0x30, ((first & 0x30) ^ 0x30) << 4 | metadata.octet(), new ArrayList<>());
        }
        int size = switch (type) {
            case TINY, SHORT, LONG, LONGLONG, INT24, DATE, YEAR -> 0;
            case FLOAT, DOUBLE, TIMESTAMP, DATETIME, TIME, BLOB, COMPRESSED_BLOB, VECTOR, JSON, GEOMETRY -> 1;
            case VARCHAR, COMPRESSED_VARCHAR, BIT, DECIMAL -> 2;
            default ->
                throw new IOException("it has a column of the old or unknown type " + type
                        + " (expected: a table rebuilt with ALTER TABLE … FORCE)");
        };
        return new LoggedColumn(type, (int) metadata.number(size), new ArrayList<>());
    }

    /** Returns how many bytes the next value has. It reads the length if one stands before the value. */
    long length(Bytes row) throws IOException {
        return switch (type) {
            case TINY, YEAR -> 1;
            case SHORT -> 2;
            case INT24, DATE -> 3;
            case LONG, FLOAT -> 4;
            case LONGLONG, DOUBLE -> 8;
            case TIME -> 3 + fractionBytes();
            case TIMESTAMP -> 4 + fractionBytes();
            case DATETIME -> 5 + fractionBytes();
            case BIT -> (meta >> 8) + ((meta & 0xFF) == 0 ? 0 : 1);
            case DECIMAL -> digitBytes((meta & 0xFF) - (meta >> 8)) + digitBytes(meta >> 8);
            case ENUM, SET -> meta;
            case CHAR, VARCHAR, COMPRESSED_VARCHAR -> row.number(meta > 0xFF ? 2 : 1);
            default -> row.number(meta);
        };
    }

    private int fractionBytes() {
        return (meta + 1) / 2;
    }

    private static int digitBytes(int digits) {
        return digits / 9 * 4 + DIGIT_BYTES[digits % 9];
    }

    /** Returns a value's text, or null if it is not known. */
    @Nullable String text(byte[] value, Column column) throws IOException {
        Bytes bytes = new Bytes(value);
        return switch (type) {
            case TINY, SHORT, INT24, LONG, LONGLONG -> integer(bytes.number(value.length), value.length, column);
            case BIT -> Long.toUnsignedString(bytes.bigEndian(value.length));
            case DECIMAL ->
                AbstractRowsEventDataDeserializer.asBigDecimal(meta & 0xFF, meta >> 8, value.clone())
                        .setScale(meta >> 8)
                        .toPlainString();
            case FLOAT -> real(Float.intBitsToFloat((int) bytes.number(4)), column);
            case DOUBLE -> real(Double.longBitsToDouble(bytes.number(8)), column);
            case YEAR -> value[0] == 0 ? "0000" : String.valueOf(1900 + bytes.octet());
            case DATE -> TimeText.date(bytes);
            case TIME -> TimeText.time(bytes, meta);
            case DATETIME -> TimeText.dateTime(bytes, meta);
            case TIMESTAMP -> TimeText.timestamp(bytes, meta);
            case ENUM -> label(bytes.number(value.length), column);
            case SET -> members(BitSet.valueOf(value), column);
            case CHAR ->
                column.charset().isEmpty() ? binary(Arrays.copyOf(value, meta), column) : column.decoded(value);
            case VARCHAR, BLOB -> column.decoded(value);
            default -> null;
        };
    }

    private static String integer(long bits, int size, Column column) {
        int unused = Long.SIZE - size * Byte.SIZE;
        return column.isUnsigned() ? Long.toUnsignedString(bits) : String.valueOf(bits << unused >> unused);
    }

    /** The servers differ in when and how they print an exponent. So very large and very small values are not known. */
    private @Nullable String real(double value, Column column) {
        if (value != 0 && !(Math.abs(value) >= 1e-4 && Math.abs(value) < 1e14)) {
            return null;
        }
        Matcher scale = Pattern.compile(",(\\d+)\\)").matcher(column.fullType());
        if (scale.find()) {
            return String.format(Locale.ROOT, "%." + scale.group(1) + "f", new BigDecimal(value));
        }
        BigDecimal digits = BigDecimal.valueOf(value);
        return (type == FLOAT ? digits.round(FLOAT_DIGITS) : digits)
                .stripTrailingZeros()
                .toPlainString();
    }

    private @Nullable String label(long number, Column column) {
        if (number == 0) {
            return "";
        }
        return number > labels.size() ? null : column.decoded(labels.get((int) number - 1));
    }

    private @Nullable String members(BitSet bits, Column column) {
        List<@Nullable String> members = new ArrayList<>();
        bits.stream().forEach(bit -> members.add(label(bit + 1L, column)));
        return members.contains(null) ? null : String.join(",", members);
    }

    /** MariaDB logs its UUIDs and network addresses as BINARY. */
    private static @Nullable String binary(byte[] value, Column column) throws IOException {
        Bytes bytes = new Bytes(value);
        return switch (column.type()) {
            case "uuid" -> new UUID(bytes.bigEndian(8), bytes.bigEndian(8)).toString();
            case "inet4" -> bytes.octet() + "." + bytes.octet() + "." + bytes.octet() + "." + bytes.octet();
            case "inet6" -> inet6(bytes);
            default -> column.decoded(value);
        };
    }

    /** MariaDB shortens the first of the longest runs of zeros. An IPv4 address within has another form. */
    private static @Nullable String inet6(Bytes bytes) throws IOException {
        StringBuilder groups = new StringBuilder(":");
        while (bytes.hasMore()) {
            groups.append(Long.toHexString(bytes.bigEndian(2))).append(':');
        }
        if (groups.indexOf(":0:0:0:0:0:") == 0) {
            return null;
        }
        for (int zeros = 7; zeros > 0; zeros--) {
            int at = groups.indexOf(":" + "0:".repeat(zeros));
            if (at >= 0) {
                groups.replace(at, at + 2 * zeros + 1, "::");
                break;
            }
        }
        return groups.toString().replaceAll("^:(?!:)|(?<!:):$", "");
    }
}
