package dev.torc.commands.feature.region.state;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A {@link KeyState} as the bytes of an event. Numbers are big-endian; a text is its length (4 bytes) and its bytes.
 *
 * <pre>
 * 0  1  3
 * 1  1  type of the value, 0 for a deleted key; bit 7: the value follows; bit 6: there are more elements
 * 2  8  base
 * 10 8  stamp of the expiry time
 * 18 8  expiry time, Unix milliseconds; -1 never
 * 26    text: extension of the entry
 *       text: the value, if there is one
 *       1     number of parts of a counter; for each: region (1), stamp (8), sum (8)
 *       4     number of elements; for each: stamp (8), 1 if it is there, score (8), text: name, text: value
 * </pre>
 */
public final class StateFormat {
    /** First byte of such an event. */
    public static final int KIND = 3;

    private static final int HAS_VALUE = 0x80;
    private static final int IS_PART = 0x40;

    /** Bytes that an element takes at least. */
    private static final int ELEMENT_BYTES = 8 + 1 + 8 + 4 + 4;

    private StateFormat() {}

    public static byte[] write(KeyState state) {
        return write(state, false);
    }

    /** @param isPart whether the key has more elements than the state */
    public static byte[] write(KeyState state, boolean isPart) {
        Output out = new Output();
        String value = state.value();
        out.write(KIND);
        out.write(state.type() | (value == null ? 0 : HAS_VALUE) | (isPart ? IS_PART : 0));
        out.number(state.base());
        out.number(state.expiry().stamp());
        out.number(state.expiry().atMs());
        out.text(state.extension());
        if (value != null) {
            out.text(value);
        }
        out.write(state.parts().size());
        state.parts().forEach((region, part) -> {
            out.write(region);
            out.number(part.stamp());
            out.number(part.sum());
        });
        out.length(state.elements().size());
        state.elements().forEach((name, element) -> {
            out.number(element.stamp());
            out.write(element.isThere() ? 1 : 0);
            out.number(Double.doubleToLongBits(element.score()));
            out.text(name);
            out.text(element.value());
        });
        return out.toByteArray();
    }

    private static final class Output extends ByteArrayOutputStream {
        void number(long value) {
            writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(value).array());
        }

        void length(int value) {
            writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(value).array());
        }

        void text(String text) {
            length(text.length());
            writeBytes(text.getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    /** Returns whether the key of an intact event has more elements than that. */
    public static boolean isPart(byte[] event) {
        return (event[1] & IS_PART) != 0;
    }

    /** Reads an event. Returns null if the bytes are none. */
    public static @Nullable KeyState read(byte[] event) {
        ByteBuffer in = ByteBuffer.wrap(event);
        try {
            if (in.get() != KIND) {
                return null;
            }
            KeyState state = readState(in);
            return in.hasRemaining() ? null : state;
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            return null;
        }
    }

    private static KeyState readState(ByteBuffer in) {
        int type = in.get();
        long base = in.getLong();
        Expiry expiry = new Expiry(in.getLong(), in.getLong());
        String extension = text(in);
        String value = (type & HAS_VALUE) == 0 ? null : text(in);
        Map<Integer, Part> parts = new HashMap<>();
        for (int left = Byte.toUnsignedInt(in.get()); left > 0; left--) {
            parts.put(Byte.toUnsignedInt(in.get()), new Part(in.getLong(), in.getLong()));
        }
        if (!parts.isEmpty()) {
            Long.parseLong(value == null ? "" : value); // only integers have parts
        }
        int count = in.getInt();
        require(in, (long) count * ELEMENT_BYTES);
        Map<String, Element> elements = HashMap.newHashMap(count);
        for (int left = count; left > 0; left--) {
            long stamp = in.getLong();
            boolean isThere = in.get() != 0;
            double score = Double.longBitsToDouble(in.getLong());
            elements.put(text(in), new Element(stamp, isThere, score, text(in)));
        }
        return new KeyState(
                base,
                type & ~(HAS_VALUE | IS_PART) & 0xFF,
                value,
                extension,
                expiry,
                Map.copyOf(parts),
                Map.copyOf(elements));
    }

    private static String text(ByteBuffer in) {
        int length = in.getInt();
        require(in, length);
        byte[] bytes = new byte[length];
        in.get(bytes);
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static void require(ByteBuffer in, long bytes) {
        if (bytes < 0 || bytes > in.remaining()) {
            throw new BufferUnderflowException();
        }
    }
}
