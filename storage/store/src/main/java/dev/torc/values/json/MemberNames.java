package dev.torc.values.json;

import dev.torc.heap.SharedHeap;
import dev.torc.memory.Memory;
import dev.torc.values.opaque.OpaqueBuffer;
import java.util.Arrays;

/**
 * The members of the objects that a parser has open, on a stack. It finds names that stand twice in an object. Such a
 * name keeps its first place and its last value.
 */
final class MemberNames {
    private static final int FIRST_CAPACITY = 64;

    /** Arrays beyond this length are given up after a text. */
    private static final int KEPT_MAX = 1 << 14;

    private static final int DROPPED = -1;

    /** The seed has no influence on the result. It keeps a client from choosing names that collide. */
    private final long seed = Words.mix(0, System.identityHashCode(this));

    /** The offset of each member's name. */
    private int[] offsets = new int[FIRST_CAPACITY];

    private int[] hashes = new int[FIRST_CAPACITY];

    /** A hash table of positions on the stack, each plus one. */
    private int[] table = new int[FIRST_CAPACITY];

    private int top;

    void clear() {
        top = 0;
        if (offsets.length > KEPT_MAX) {
            offsets = new int[FIRST_CAPACITY];
            hashes = new int[FIRST_CAPACITY];
            table = new int[FIRST_CAPACITY];
        }
    }

    void push(int offset, long name, int length) {
        if (top == offsets.length) {
            SharedHeap.PROCESS.require(4L * top * Integer.BYTES, 0);
            offsets = Arrays.copyOf(offsets, 2 * top);
            hashes = Arrays.copyOf(hashes, 2 * top);
        }
        offsets[top] = offset;
        hashes[top++] = (int) Words.hash(seed, name, length);
    }

    /**
     * Closes the innermost object, as {@link Flat#close} does. The buffer may move.
     *
     * @param count the number of members, with those whose names stand twice
     */
    int close(OpaqueBuffer buffer, int start, int end, int count) {
        int first = top - count;
        top = first;
        int mask = Integer.highestOneBit(4 * count + 1) - 1;
        if (table.length <= mask) {
            SharedHeap.PROCESS.require((mask + 1L + count) * Integer.BYTES, 0);
            table = new int[mask + 1];
        }
        Arrays.fill(table, 0, mask + 1, 0);
        int[] sources = null;
        for (int member = first; member < first + count; member++) {
            int slot = hashes[member] & mask;
            while (table[slot] != 0 && !haveOneName(buffer, table[slot] - 1, member)) {
                slot = (slot + 1) & mask;
            }
            if (table[slot] == 0) {
                table[slot] = member + 1;
            } else {
                sources = sources != null ? sources : Arrays.copyOfRange(offsets, first, first + count);
                sources[table[slot] - 1 - first] = offsets[member];
                sources[member - first] = DROPPED;
            }
        }
        return sources == null ? Flat.close(buffer, start, end, Format.OBJECT, count) : reorder(buffer, start, sources);
    }

    private boolean haveOneName(OpaqueBuffer buffer, int member, int other) {
        if (hashes[member] != hashes[other]) {
            return false;
        }
        int length = Format.end(buffer, offsets[member]) - offsets[member];
        return length == Format.end(buffer, offsets[other]) - offsets[other]
                && Memory.equal(
                        buffer.address(offsets[member], length), buffer.address(offsets[other], length), length);
    }

    /** Closes an object with the members at some offsets. */
    private static int reorder(OpaqueBuffer buffer, int start, int[] sources) {
        int copy = buffer.length();
        int count = 0;
        for (int source : sources) {
            if (source != DROPPED) {
                buffer.add(buffer, source, Format.end(buffer, Format.end(buffer, source)) - source);
                count++;
            }
        }
        int length = buffer.length() - copy;
        buffer.move(copy, start + Format.LONG_HEAD, length);
        buffer.truncate(copy);
        return Flat.close(buffer, start, start + Format.LONG_HEAD + length, Format.OBJECT, count);
    }
}
