package dev.torc.values;

import dev.torc.memory.NativeBuffer;
import java.lang.foreign.ValueLayout;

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
        numbers.segment().setAtIndex(ValueLayout.JAVA_INT, leaf, copy);
    }

    int get(int leaf) {
        return numbers.segment().getAtIndex(ValueLayout.JAVA_INT, leaf);
    }

    @Override
    public void close() {
        numbers.close();
    }
}
