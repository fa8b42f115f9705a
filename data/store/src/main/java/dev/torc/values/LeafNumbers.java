package dev.torc.values;

import dev.torc.memory.NativeBuffer;

/**
 * Maps the numbers of leaves to those of their copies while a tree is copied. The table lies outside the Java heap,
 * because large trees have very many leaves.
 */
final class LeafNumbers implements AutoCloseable {
    private final NativeBuffer numbers;

    /** @param last greatest number of any leaf */
    LeafNumbers(int last) {
        numbers = NativeBuffer.confined(4L * (last + 1L));
    }

    void put(int leaf, int copy) {
        numbers.putInt(4L * leaf, copy);
    }

    int get(int leaf) {
        return numbers.getInt(4L * leaf);
    }

    @Override
    public void close() {
        numbers.close();
    }
}
