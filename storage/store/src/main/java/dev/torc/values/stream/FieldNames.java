package dev.torc.values.stream;

import dev.torc.memory.Memory;
import dev.torc.values.Collection;
import java.util.Arrays;

/**
 * Sets of field names that many entries of a stream share, so that the entries need not repeat them. The sets are rows
 * after the first one, numbered from 1. They stay until the stream has no entry any more.
 */
final class FieldNames {
    /** Maximum number of sets in a stream. Entries with other field names store them themselves. */
    static final int NUMBER_MAX = 63;

    /** Maximum size of a set in bytes. Entries with longer field names store them themselves. */
    private static final int BYTES_MAX = 4096;

    static final int KIND = 1;

    /** Address of each set of field names, by its number; 0 before it is looked up. */
    private final long[] addresses = new long[NUMBER_MAX + 1];

    private boolean isAnyKnown;

    /** Forgets all addresses, because rows may have moved. */
    void forget() {
        if (isAnyKnown) {
            Arrays.fill(addresses, 0);
            isAnyKnown = false;
        }
    }

    private static boolean isOne(Collection rows, int position) {
        return position < rows.count() && Memory.getByte(rows.name(rows.entry(position))) == KIND;
    }

    /** Returns the address of the set of field names with a number. */
    long address(Collection rows, int number) {
        long address = number > 0 && number <= NUMBER_MAX ? addresses[number] : 0;
        if (address == 0) {
            if (number < 1 || number > NUMBER_MAX || !isOne(rows, number)) {
                throw StreamCheck.broken("the field names of an entry are missing");
            }
            address = rows.value(rows.entry(number));
            addresses[number] = address;
            isAnyKnown = true;
        }
        return address;
    }

    /**
     * Returns the number of a set of field names, and adds the set if it is new. Returns 0 if the entry must store its
     * names itself.
     */
    int number(Collection rows, RowBytes names, RowBytes scratch) {
        int number = 1;
        while (isOne(rows, number)) {
            if (isSame(rows, number, names)) {
                return number;
            }
            number++;
        }
        if (number > NUMBER_MAX || names.length() > BYTES_MAX) {
            return 0;
        }
        scratch.begin(KIND).aByte(number);
        rows.put(scratch.address(), scratch.length(), names.address(), names.length());
        return number;
    }

    private static boolean isSame(Collection rows, int number, RowBytes names) {
        long row = rows.entry(number);
        return rows.valueLength(row) == names.length()
                && Memory.equal(rows.value(row), names.address(), names.length());
    }

    /** Removes all sets of field names, because the stream has no entry any more. */
    static void clear(Collection rows) {
        int number = 1;
        while (isOne(rows, number)) {
            number++;
        }
        rows.cut(1, number - 1);
    }
}
