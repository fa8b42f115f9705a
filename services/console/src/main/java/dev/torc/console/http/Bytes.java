package dev.torc.console.http;

import dev.torc.protocol.client.RespValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Byte strings in JSON. Those in valid UTF-8 are JSON strings. All others are an object, <code>{"base64": "..."}</code>
 * , so that no byte is lost.
 */
public final class Bytes {
    private static final String BASE64 = "base64";

    /** Characters that are checked at a time. */
    private static final int PIECE = 4_096;

    private Bytes() {}

    /** Returns the value for JSON: a string or a map. */
    public static Object toJson(byte[] bytes) {
        String text = text(bytes);
        return text != null ? text : Map.of(BASE64, Base64.getEncoder().encodeToString(bytes));
    }

    /** Returns a string of a server's reply for JSON. Null counts as the empty string. */
    public static Object toJson(RespValue string) throws IOException {
        return string.bytes() instanceof byte[] bytes ? toJson(bytes) : "";
    }

    public static List<Object> toJson(List<RespValue> strings) throws IOException {
        List<Object> items = new ArrayList<>();
        for (RespValue string : strings) {
            items.add(toJson(string));
        }
        return items;
    }

    /** Decodes UTF-8, or returns null if the bytes are something else. */
    public static @Nullable String text(byte[] bytes) {
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer rest = ByteBuffer.wrap(bytes);
        CharBuffer piece = CharBuffer.allocate(Math.clamp(bytes.length, 2, PIECE));
        CoderResult result;
        do {
            result = decoder.decode(rest, piece.clear(), true);
        } while (result.isOverflow());
        return result.isError() ? null : new String(bytes, StandardCharsets.UTF_8);
    }

    /**
     * Returns the bytes of a value in JSON. Numbers and booleans count as their text.
     *
     * @param what names the value in the error
     */
    public static byte[] fromJson(@Nullable Object value, String what) throws Problem {
        if (value instanceof String || value instanceof Number || value instanceof Boolean) {
            if (value.toString().codePoints().anyMatch(c -> Character.getType(c) == Character.SURROGATE)) {
                throw Problem.badRequest(what + " has half of a surrogate pair (expected: Unicode, or base64)");
            }
            return value.toString().getBytes(StandardCharsets.UTF_8);
        }
        if (value instanceof Map<?, ?> map && map.size() == 1 && map.get(BASE64) instanceof String encoded) {
            try {
                return Base64.getDecoder().decode(encoded);
            } catch (IllegalArgumentException e) {
                throw Problem.badRequest(what + " is not base64: " + e.getMessage());
            }
        }
        throw Problem.badRequest(what + " (expected: a string, a number, or {\"base64\": \"...\"})");
    }

    /** Converts each element as {@link #fromJson} does. */
    public static List<byte[]> allFromJson(List<?> values, String what) throws Problem {
        List<byte[]> all = new ArrayList<>();
        for (Object value : values) {
            all.add(fromJson(value, what));
        }
        return all;
    }
}
