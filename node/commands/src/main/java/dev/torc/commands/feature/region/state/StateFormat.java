package dev.torc.commands.feature.region.state;

import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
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
 *
 * <p>An element's {@link Count} stands ahead of it like another element: with the same name, the stamp of its last
 * setting, the mark 2, and its bytes as the value. A reader that knows no counts keeps the later of the two, which has
 * the total and the stamp of the last increment. A counter whose parts are no integers of 64 bits is written in the
 * same way: as a string with its total, and a count with an empty name.
 *
 * <p>An event is not in the journal's form of an entry. Regions merge elements, each with its stamp, and compare lists
 * and streams by their bytes, while the journal's bytes differ with a value's history. Kafka also keeps events for
 * days, for readers of unknown versions, so a second form could never replace this one.
 */
public final class StateFormat {
    /** First byte of such an event. */
    public static final int KIND = 3;

    private static final int HAS_VALUE = 0x80;
    private static final int IS_PART = 0x40;

    /** Bytes that an element takes at least. */
    private static final int ELEMENT_BYTES = 8 + 1 + 8 + 4 + 4;

    /** Stands in the place of "is there" for a count. */
    private static final int COUNT = 2;

    /** The store's number for the type of sorted sets. */
    private static final int SORTED_SET = 4;

    private StateFormat() {}

    /** @param isPart whether the key has more elements than the state */
    public static byte[] write(KeyState state, boolean isPart) {
        Output out = new Output();
        Count count = state.count();
        Count apart = count == null || count.hasOnlyLongs() ? null : count;
        String value = apart == null ? state.value() : state.text();
        out.write(KIND);
        out.write(state.type() | (value == null ? 0 : HAS_VALUE) | (isPart ? IS_PART : 0));
        out.number(apart == null ? state.base() : apart.newest());
        out.number(state.expiry().stamp());
        out.number(state.expiry().atMs());
        out.text(state.extension());
        if (value != null) {
            out.text(value);
        }
        if (apart != null) {
            out.write(0);
            out.length(1);
            out.count("", state.base(), apart);
            return out.toByteArray();
        }
        out.write(state.parts().size());
        state.parts().forEach((region, part) -> {
            out.write(region);
            out.number(part.stamp());
            out.number(part.sum().longValue());
        });
        out.length(state.elements().values().stream()
                .mapToInt(element -> element.count() == null ? 1 : 2)
                .sum());
        state.elements().forEach((name, element) -> {
            if (element.count() instanceof Count own) {
                out.count(name, element.stamp(), own);
            }
            out.element(name, element.newest(), element.isThere() ? 1 : 0, element.score(), element.value());
        });
        return out.toByteArray();
    }

    private static final class Output extends ByteArrayOutputStream {
        void number(long value) {
            writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(value).array());
        }

        void count(String name, long stamp, Count count) {
            element(name, stamp, COUNT, 0, new String(count.toBytes(), StandardCharsets.ISO_8859_1));
        }

        void element(String name, long stamp, int mark, double score, String value) {
            number(stamp);
            write(mark);
            number(Double.doubleToLongBits(score));
            text(name);
            text(value);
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
            parts.put(Byte.toUnsignedInt(in.get()), new Part(in.getLong(), BigDecimal.valueOf(in.getLong())));
        }
        if (!parts.isEmpty()) {
            Long.parseLong(value == null ? "" : value); // only integers have parts
        }
        type &= ~(HAS_VALUE | IS_PART) & 0xFF;
        Map<String, Element> elements = readElements(in, type);
        if (value != null && elements.get("") instanceof Element apart && apart.count() instanceof Count count) {
            return new KeyState(
                    apart.stamp(), type, Count.text(count.start()), extension, expiry, count.parts(), Map.of());
        }
        return new KeyState(base, type, value, extension, expiry, Map.copyOf(parts), elements);
    }

    private static Map<String, Element> readElements(ByteBuffer in, int type) {
        int number = in.getInt();
        require(in, (long) number * ELEMENT_BYTES);
        Map<String, Element> elements = HashMap.newHashMap(number);
        for (int left = number; left > 0; left--) {
            long stamp = in.getLong();
            int mark = in.get();
            double score = Double.longBitsToDouble(in.getLong());
            String name = text(in);
            String value = text(in);
            if (mark == COUNT) {
                Count count = Count.read(ByteBuffer.wrap(value.getBytes(StandardCharsets.ISO_8859_1)));
                elements.put(name, Element.member(stamp, count));
            } else if (!(elements.get(name) instanceof Element ahead && ahead.count() instanceof Count count)) {
                elements.put(name, new Element(stamp, mark != 0, score, value));
            } else if (type != SORTED_SET) {
                elements.put(name, Element.field(ahead.stamp(), score, count));
            }
        }
        return Map.copyOf(elements);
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
