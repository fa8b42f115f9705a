package dev.torc.store.hashing;

import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;

/** An immutable set of hash slots. {@link #contains} is an array access. */
public final class SlotSet {
    public static final SlotSet NONE = new SlotSet(new long[Slots.COUNT / Long.SIZE]);
    public static final SlotSet ALL = range(0, Slots.COUNT - 1);

    /** Receives a range of slots, including both ends. */
    @FunctionalInterface
    public interface RangeVisitor {
        void visit(int first, int last);
    }

    private final long[] words;

    private SlotSet(long[] words) {
        this.words = words;
    }

    /** @throws IllegalArgumentException if a number is no valid slot */
    public static SlotSet of(BitSet slots) {
        if (slots.length() > Slots.COUNT) {
            throw new IllegalArgumentException(
                    "slot " + (slots.length() - 1) + " (expected: below " + Slots.COUNT + ")");
        }
        return new SlotSet(Arrays.copyOf(slots.toLongArray(), NONE.words.length));
    }

    /** Returns the set of all slots from {@code first} to {@code last}, including both. */
    public static SlotSet range(int first, int last) {
        BitSet slots = new BitSet();
        slots.set(first, last + 1);
        return of(slots);
    }

    /**
     * Parses the result of {@link #toString}.
     *
     * @throws IllegalArgumentException if the text is not valid; the message says why
     */
    public static SlotSet parse(String text) {
        BitSet slots = new BitSet();
        for (String range : text.isEmpty() ? new String[0] : text.split(",", -1)) {
            String[] ends = range.split("-", -1);
            int first = slot(ends[0], text);
            int last = ends.length == 1 ? first : slot(ends[1], text);
            if (ends.length > 2 || last < first) {
                throw malformed(text);
            }
            slots.set(first, last + 1);
        }
        return of(slots);
    }

    private static int slot(String number, String text) {
        try {
            int slot = Integer.parseInt(number);
            if (slot >= 0 && slot < Slots.COUNT) {
                return slot;
            }
        } catch (NumberFormatException e) {
            // the exception below explains it
        }
        throw malformed(text);
    }

    private static IllegalArgumentException malformed(String text) {
        return new IllegalArgumentException("slots '" + text + "' (expected: like 0-99,200)");
    }

    /** Returns the lowest hash in a slot. */
    public static long firstHash(int slot) {
        return (long) slot << (64 - Slots.BITS);
    }

    /** Returns the highest hash in a slot, unsigned. */
    public static long lastHash(int slot) {
        return firstHash(slot) + (1L << (64 - Slots.BITS)) - 1;
    }

    public boolean contains(int slot) {
        return (words[slot >>> 6] & 1L << slot) != 0;
    }

    public boolean isEmpty() {
        return count() == 0;
    }

    public int count() {
        int count = 0;
        for (long word : words) {
            count += Long.bitCount(word);
        }
        return count;
    }

    public SlotSet with(SlotSet more) {
        long[] all = words.clone();
        for (int i = 0; i < all.length; i++) {
            all[i] |= more.words[i];
        }
        return new SlotSet(all);
    }

    public SlotSet without(SlotSet others) {
        long[] rest = words.clone();
        for (int i = 0; i < rest.length; i++) {
            rest[i] &= ~others.words[i];
        }
        return new SlotSet(rest);
    }

    /** Returns the slots that are in both sets. */
    public SlotSet within(SlotSet others) {
        return without(without(others));
    }

    /** Returns the slots in ascending order. */
    public IntStream stream() {
        return BitSet.valueOf(words).stream();
    }

    /** @throws java.util.NoSuchElementException if the set is empty */
    public int first() {
        return stream().findFirst().orElseThrow();
    }

    /** Visits the ranges of adjacent slots in ascending order. */
    public void forEachRange(RangeVisitor visitor) {
        BitSet slots = BitSet.valueOf(words);
        for (int first = slots.nextSetBit(0); first >= 0; ) {
            int end = slots.nextClearBit(first);
            visitor.visit(first, end - 1);
            first = slots.nextSetBit(end);
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SlotSet that && Arrays.equals(words, that.words);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(words);
    }

    /** Returns the slots as text, such as {@code 0-99,200}. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        forEachRange((first, last) -> {
            text.append(text.isEmpty() ? "" : ",").append(first);
            if (last > first) {
                text.append('-').append(last);
            }
        });
        return text.toString();
    }
}
