package dev.torc.commands.feature.region.state;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A number to which several regions add: a string, a hash's field, or a member's score. Sums are exact decimals, so
 * they do not depend on the order in which a region hears of them. Immutable.
 *
 * <p>As bytes, a number is its length (1) and its digits: the start, the number of parts (1), and for each part its
 * region (1), stamp (8) and sum.
 *
 * @param start the number that the first increment found
 * @param parts what regions have added, by their numbers
 */
public record Count(BigDecimal start, Map<Integer, Part> parts) {
    /** The length of the longest text that is a number. */
    public static final int TEXT_MAX = 82;

    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,40}(\\.\\d{1,40})?");

    /** Sums of such numbers need more digits. */
    private static final Pattern SUM = Pattern.compile("-?\\d{1,80}(\\.\\d{1,40})?");

    public Count {
        start = start.stripTrailingZeros();
    }

    /** Returns a count to which nobody has added yet. */
    public static Count from(BigDecimal start) {
        return new Count(start, Map.of());
    }

    /** Returns the number in a text, or null if it is none with at most 40 digits on each side of its point. */
    public static @Nullable BigDecimal number(String text) {
        return NUMBER.matcher(text).matches() ? new BigDecimal(text) : null;
    }

    /** Returns the shortest decimal that gives this score, or null if it has too many digits or is infinite. */
    public static @Nullable BigDecimal number(double score) {
        return Double.isFinite(score) ? number(text(BigDecimal.valueOf(score))) : null;
    }

    /** Returns a number as commands write it: without an exponent, and without zeros at the end of a fraction. */
    public static String text(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }

    public BigDecimal total() {
        return parts.values().stream().map(Part::sum).reduce(start, BigDecimal::add);
    }

    /** Returns the stamp of the last increment. */
    public long newest() {
        return parts.values().stream().mapToLong(Part::stamp).max().orElse(Stamp.NONE);
    }

    /** Whether the start and all sums are integers of 64 bits, which all versions of Torc can add up. */
    public boolean hasOnlyLongs() {
        return isLong(start) && parts.values().stream().allMatch(part -> isLong(part.sum()));
    }

    private static boolean isLong(BigDecimal number) {
        return number.scale() <= 0 && number.toBigInteger().bitLength() < Long.SIZE;
    }

    /** Returns the count after an increment. The region's part takes up its rounding, so the total is its reply. */
    public Count added(int region, long stamp, BigDecimal reply) {
        Part own = parts.getOrDefault(region, new Part(Stamp.NONE, BigDecimal.ZERO));
        Map<Integer, Part> next = new HashMap<>(parts);
        next.put(region, new Part(stamp, own.sum().add(reply).subtract(total())));
        return new Count(start, Map.copyOf(next));
    }

    /** Joins two counts of the same value. Their starts only differ if a region has lost it, and began at 0. */
    Count join(Count other) {
        int bySize = start.abs().compareTo(other.start.abs());
        BigDecimal known = bySize == 0 ? start.max(other.start) : bySize > 0 ? start : other.start;
        return new Count(known, Merge.join(parts, other.parts, Merge::max));
    }

    public byte[] toBytes() {
        ByteBuffer out = ByteBuffer.allocate((parts.size() + 1) * (1 + Long.BYTES + Byte.MAX_VALUE));
        put(out, start).put((byte) parts.size());
        new TreeMap<>(parts)
                .forEach((region, part) -> put(out.put(region.byteValue()).putLong(part.stamp()), part.sum()));
        byte[] bytes = new byte[out.position()];
        out.get(0, bytes);
        return bytes;
    }

    private static ByteBuffer put(ByteBuffer out, BigDecimal number) {
        byte[] digits = text(number).getBytes(StandardCharsets.US_ASCII);
        return out.put((byte) digits.length).put(digits);
    }

    /**
     * Reads what {@link #toBytes} has written.
     *
     * @throws IllegalArgumentException if a number is none
     * @throws java.nio.BufferUnderflowException if bytes are missing
     */
    public static Count read(ByteBuffer in) {
        BigDecimal start = readNumber(in);
        Map<Integer, Part> parts = new HashMap<>();
        for (int left = Byte.toUnsignedInt(in.get()); left > 0; left--) {
            parts.put(Byte.toUnsignedInt(in.get()), new Part(in.getLong(), readNumber(in)));
        }
        return new Count(start, Map.copyOf(parts));
    }

    private static BigDecimal readNumber(ByteBuffer in) {
        byte[] digits = new byte[Byte.toUnsignedInt(in.get())];
        in.get(digits);
        String text = new String(digits, StandardCharsets.US_ASCII);
        if (!SUM.matcher(text).matches()) {
            throw new IllegalArgumentException("no number");
        }
        return new BigDecimal(text);
    }
}
