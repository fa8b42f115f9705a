package dev.torc.commands.call.spec;

import java.util.Arrays;
import java.util.List;

/**
 * Positions of the keys among a command's arguments, and what the command does to each. One object serves many
 * commands.
 */
public final class KeyPositions {
    private int[] positions = new int[16];
    private int[] flags = new int[16];
    private int count;

    /** Bit i is set if argument i is a key. */
    private long[] bits = new long[1];

    public int count() {
        return count;
    }

    /** Returns the argument that is the {@code i}th key. */
    public int position(int i) {
        return positions[i];
    }

    /** Whether an argument is one of the keys. */
    public boolean contains(int position) {
        return position >>> 6 < bits.length && (bits[position >>> 6] & 1L << position) != 0;
    }

    public boolean has(int i, KeyFlag flag) {
        return (flags[i] & flag.bit()) != 0;
    }

    /** Returns the flags of the {@code i}th key, in the order of COMMAND INFO. */
    public List<String> flagNames(int i) {
        return KeyFlag.names(flags[i]);
    }

    public void clear() {
        while (count > 0) {
            bits[positions[--count] >>> 6] = 0;
        }
    }

    void add(int position, int keyFlags) {
        if (count == positions.length) {
            positions = Arrays.copyOf(positions, 2 * count);
            flags = Arrays.copyOf(flags, 2 * count);
        }
        if (position >>> 6 >= bits.length) {
            bits = Arrays.copyOf(bits, 2 * (position >>> 6) + 1);
        }
        bits[position >>> 6] |= 1L << position;
        positions[count] = position;
        flags[count++] = keyFlags;
    }
}
