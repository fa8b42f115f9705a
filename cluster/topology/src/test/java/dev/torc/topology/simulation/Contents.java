package dev.torc.topology.simulation;

import java.util.Arrays;

/** The value that each key has after all changes in a journal. */
final class Contents {
    /**
     * @param cleared number of the last change that deleted the key
     * @param numbers numbers that were added afterwards
     */
    record Value(int cleared, int[] numbers) {
        static final Value NONE = new Value(0, new int[0]);

        /** Returns the number of the last change. */
        int version() {
            return numbers.length == 0 ? cleared : numbers[numbers.length - 1];
        }

        boolean has(int number) {
            return Arrays.binarySearch(numbers, number) >= 0;
        }

        private Value with(int number) {
            int[] more = Arrays.copyOf(numbers, numbers.length + 1);
            more[numbers.length] = number;
            Arrays.sort(more);
            return new Value(cleared, more);
        }
    }

    private final Value[] values = new Value[Entry.KEYS];

    Contents() {
        Arrays.fill(values, Value.NONE);
    }

    Value get(int key) {
        return values[key];
    }

    void apply(Entry.Change change) {
        switch (change) {
            case Entry.Add add -> values[add.key()] = values[add.key()].with(add.number());
            case Entry.Clear clear -> {
                for (int key = 0; key < values.length; key++) {
                    if ((clear.keys() >> key & 1) != 0) {
                        values[key] = new Value(clear.number(), new int[0]);
                    }
                }
            }
            case Entry.Put put -> put.values().forEach((key, value) -> values[key] = value);
        }
    }
}
