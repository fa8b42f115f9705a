package dev.torc.store;

import java.util.Arrays;

/**
 * Maps the hashes of a limited number of tags to numbers. The table consists of several parts, because enlarging a
 * whole table would take long.
 */
final class TagTable {
    private static final int PARTS = 256;
    private static final int FIRST_SLOTS = 8;
    private static final int PART_MAX = 2048;

    /**
     * Tags in the slots of each part. {@link #numbers} has their numbers, and 0 there marks a free slot. At most half
     * of the slots are used.
     */
    private final int[][] tags = new int[PARTS][];

    private final long[][] numbers = new long[PARTS][];
    private final int[] sizes = new int[PARTS];

    /** Which parts a {@link #frozen} table shares, so that they are copied before a change. */
    private final boolean[] isShared = new boolean[PARTS];

    private int size;
    private long newest;

    int size() {
        return size;
    }

    /** Returns the highest number in the table. */
    long newest() {
        return newest;
    }

    /** Returns a table for reading that keeps the current content. It takes no time in proportion to the tags. */
    TagTable frozen() {
        TagTable frozen = new TagTable();
        System.arraycopy(tags, 0, frozen.tags, 0, PARTS);
        System.arraycopy(numbers, 0, frozen.numbers, 0, PARTS);
        System.arraycopy(sizes, 0, frozen.sizes, 0, PARTS);
        frozen.size = size;
        Arrays.fill(isShared, true);
        return frozen;
    }

    /** Returns a tag's number, or 0 if it has none. */
    long get(int tag) {
        int part = tag >>> 24;
        return sizes[part] == 0 ? 0 : numbers[part][slot(tags[part], numbers[part], tag)];
    }

    /** Sets a tag's number, which must be above 0. Returns false if there is no room for another tag. */
    boolean put(int tag, long number) {
        newest = Math.max(newest, number);
        int part = tag >>> 24;
        if (numbers[part] == null) {
            tags[part] = new int[FIRST_SLOTS];
            numbers[part] = new long[FIRST_SLOTS];
        } else if (isShared[part]) {
            tags[part] = tags[part].clone();
            numbers[part] = numbers[part].clone();
        }
        isShared[part] = false;
        int slot = slot(tags[part], numbers[part], tag);
        if (numbers[part][slot] == 0) {
            if (sizes[part] == PART_MAX) {
                return false;
            }
            size++;
            if (2 * ++sizes[part] > numbers[part].length) {
                grow(part);
                slot = slot(tags[part], numbers[part], tag);
            }
            tags[part][slot] = tag;
        }
        numbers[part][slot] = Math.max(number, numbers[part][slot]);
        return true;
    }

    private void grow(int part) {
        int[] oldTags = tags[part];
        long[] oldNumbers = numbers[part];
        tags[part] = new int[2 * oldTags.length];
        numbers[part] = new long[2 * oldTags.length];
        for (int i = 0; i < oldTags.length; i++) {
            if (oldNumbers[i] != 0) {
                int slot = slot(tags[part], numbers[part], oldTags[i]);
                tags[part][slot] = oldTags[i];
                numbers[part][slot] = oldNumbers[i];
            }
        }
    }

    /** Returns the tag's slot in a part, or the free slot where it would be. */
    private static int slot(int[] tags, long[] numbers, int tag) {
        int mask = tags.length - 1;
        int slot = tag & mask;
        while (numbers[slot] != 0 && tags[slot] != tag) {
            slot = slot + 1 & mask;
        }
        return slot;
    }
}
