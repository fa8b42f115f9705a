package dev.torc.commands.feature.blocking;

import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import java.util.Arrays;

/** A set of partitions that are locked together, always in ascending order. Reused by many commands. */
public final class LockSet {
    private final Keyspace keyspace;
    private final long[] bits;

    public LockSet(Keyspace keyspace) {
        this.keyspace = keyspace;
        this.bits = new long[(keyspace.partitions() + 63) / 64];
    }

    public void clear() {
        Arrays.fill(bits, 0);
    }

    /**
     * Adds the partition of a key.
     *
     * @param hash the key's hash
     */
    public void add(long hash) {
        addPartition(keyspace.partitionOf(hash).number());
    }

    void addPartition(int number) {
        bits[number >>> 6] |= 1L << number;
    }

    public void add(LockSet others) {
        for (int word = 0; word < bits.length; word++) {
            bits[word] |= others.bits[word];
        }
    }

    public boolean has(LockSet others) {
        for (int word = 0; word < bits.length; word++) {
            if ((others.bits[word] & ~bits[word]) != 0) {
                return false;
            }
        }
        return true;
    }

    public boolean has(long hash) {
        int number = keyspace.partitionOf(hash).number();
        return (bits[number >>> 6] & 1L << number) != 0;
    }

    public boolean hasAll() {
        int count = 0;
        for (long word : bits) {
            count += Long.bitCount(word);
        }
        return count == keyspace.partitions();
    }

    /** Returns the first partition in the set with at least this number, or -1. */
    public int next(int from) {
        int word = from >>> 6;
        if (word >= bits.length) {
            return -1;
        }
        long left = bits[word] & -1L << from;
        while (left == 0) {
            if (++word == bits.length) {
                return -1;
            }
            left = bits[word];
        }
        return word << 6 | Long.numberOfTrailingZeros(left);
    }

    public void addAll() {
        int partitions = keyspace.partitions();
        for (int word = 0; word < bits.length; word++) {
            int left = partitions - (word << 6);
            bits[word] = left >= 64 ? -1L : (1L << left) - 1;
        }
    }

    /** Lets this thread lock its partitions again, or ends that, see {@link Partition#keep}. */
    public void keep(boolean on) {
        for (int word = 0; word < bits.length; word++) {
            for (long left = bits[word]; left != 0; left &= left - 1) {
                keyspace.partition(word << 6 | Long.numberOfTrailingZeros(left)).keep(on);
            }
        }
    }

    public void lock() {
        for (int word = 0; word < bits.length; word++) {
            for (long left = bits[word]; left != 0; left &= left - 1) {
                keyspace.partition(word << 6 | Long.numberOfTrailingZeros(left)).lock();
            }
        }
    }

    public void unlock() {
        for (int word = 0; word < bits.length; word++) {
            for (long left = bits[word]; left != 0; left &= left - 1) {
                keyspace.partition(word << 6 | Long.numberOfTrailingZeros(left)).unlock();
            }
        }
    }
}
