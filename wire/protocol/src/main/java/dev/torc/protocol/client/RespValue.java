package dev.torc.protocol.client;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One value of RESP. A method throws {@link MalformedReplyException} if the value has another type than it expects,
 * since a server can send anything.
 */
public final class RespValue {
    private static final byte[] NO_BYTES = {};

    /** Length of the format that begins a verbatim string, such as {@code txt:}. */
    private static final int FORMAT_LENGTH = 4;

    static final RespValue NULL = new RespValue(RespType.NULL, NO_BYTES, List.of());

    private final RespType type;
    private final byte[] bytes;
    private final List<RespValue> items;

    private RespValue(RespType type, byte[] bytes, List<RespValue> items) {
        this.type = type;
        this.bytes = bytes;
        this.items = items;
    }

    static RespValue of(RespType type, byte[] bytes) {
        return new RespValue(type, bytes, List.of());
    }

    public static RespValue of(RespType type, List<RespValue> items) {
        return new RespValue(type, NO_BYTES, items);
    }

    public static RespValue of(RespType type, String text) {
        return of(type, text.getBytes(StandardCharsets.UTF_8));
    }

    public static RespValue of(long number) {
        return of(RespType.INTEGER, Long.toString(number));
    }

    /** Reads the value with which a complete reply begins. */
    public static RespValue parse(byte[] reply) throws IOException {
        InputStream in = new ByteArrayInputStream(reply);
        return new ReplyReader(in, Long.MAX_VALUE).read(in.read());
    }

    /** Returns the value as it is sent. A null is written as in RESP3. */
    public byte[] encoded() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        encode(out);
        return out.toByteArray();
    }

    private void encode(ByteArrayOutputStream out) {
        out.write(type.first());
        if (type.hasItems() || type.hasBody()) {
            int length = type.hasBody() ? bytes.length : items.size() / type.itemsPerCount();
            out.writeBytes((length + "\r\n").getBytes(StandardCharsets.US_ASCII));
        }
        items.forEach(item -> item.encode(out));
        if (!type.hasItems()) {
            out.writeBytes(bytes);
            out.write('\r');
            out.write('\n');
        }
    }

    public RespType type() {
        return type;
    }

    public boolean isNull() {
        return type == RespType.NULL;
    }

    public boolean isError() {
        return type.isError();
    }

    /**
     * Returns the bytes of a string, or the text of a status, an error or a number. Callers must not change them. Null
     * for RESP's null.
     */
    public byte @Nullable [] bytes() throws MalformedReplyException {
        if (type.hasItems()) {
            throw expected("a string");
        }
        return isNull() ? null : bytes;
    }

    /** Returns a string, a status, an error or a number as text in UTF-8. A verbatim string's format is left out. */
    public String text() throws MalformedReplyException {
        if (isNull() || type.hasItems()) {
            throw expected("a string");
        }
        int skipped = type == RespType.VERBATIM ? Math.min(FORMAT_LENGTH, bytes.length) : 0;
        return new String(bytes, skipped, bytes.length - skipped, StandardCharsets.UTF_8);
    }

    /** Returns an integer. Strings that hold one are accepted, since many commands answer so. */
    public long integer() throws MalformedReplyException {
        try {
            return Long.parseLong(text());
        } catch (NumberFormatException e) {
            throw expected("an integer");
        }
    }

    /** Returns the elements of an array, a set or a push, or a map's keys and values in turn. */
    public List<RespValue> items() throws MalformedReplyException {
        if (!type.hasItems()) {
            throw expected("an array");
        }
        return items;
    }

    /** Converts a value, and throws if its type is unexpected. */
    @FunctionalInterface
    public interface Decoder<T extends @Nullable Object> {
        T decode(RespValue value) throws IOException;
    }

    /** Returns the decoded {@link #items()} in a new, modifiable list. */
    public <T extends @Nullable Object> List<T> items(Decoder<T> decoder) throws IOException {
        List<T> decoded = new ArrayList<>(items.size());
        for (RespValue item : items()) {
            decoded.add(decoder.decode(item));
        }
        return decoded;
    }

    public RespValue item(int index) throws MalformedReplyException {
        if (index >= items().size()) {
            throw expected("an array of more than " + index + " elements");
        }
        return items.get(index);
    }

    /**
     * Returns the value of {@code key} in a map, or in the array that stands for a map in RESP2. Null if the key is
     * missing.
     */
    public @Nullable RespValue get(String key) throws MalformedReplyException {
        List<RespValue> pairs = items();
        for (int i = 0; i + 1 < pairs.size(); i += 2) {
            RespValue name = pairs.get(i);
            if (!name.isNull() && !name.type.hasItems() && name.text().equals(key)) {
                return pairs.get(i + 1);
            }
        }
        return null;
    }

    /** Returns this value, or throws it as an {@link ErrorReplyException} if it is an error. */
    public RespValue orThrow() throws IOException {
        if (isError()) {
            throw new ErrorReplyException(text());
        }
        return this;
    }

    private MalformedReplyException expected(String what) {
        return new MalformedReplyException("the reply " + this + " (expected: " + what + ")");
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RespValue value
                && type == value.type
                && Arrays.equals(bytes, value.bytes)
                && items.equals(value.items);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes) + items.hashCode();
    }

    /** Returns the value for log lines and error texts: long text is cut, arrays are written as {@code [a, b]}. */
    @Override
    public String toString() {
        if (isNull()) {
            return "null";
        }
        String text = type.hasItems()
                ? items.size() > 10 ? items.subList(0, 10) + "..." : items.toString()
                : new String(bytes, 0, Math.min(bytes.length, 200), StandardCharsets.UTF_8);
        return isError() ? "-" + text : text;
    }
}
