package dev.torc.commands.call.spec;

import dev.torc.memory.Memory;
import dev.torc.protocol.text.Numbers;

/** The words of one command in memory. Word 0 is its name. */
public interface Arguments {
    int count();

    /** Returns the address of word {@code i}. */
    long address(int i);

    /** Returns the bytes of word {@code i}. */
    int length(int i);

    /** Returns word {@code i}, one character for each byte. */
    default String text(int i) {
        return Memory.toLatin1(address(i), length(i));
    }

    /** Whether word {@code i} is a 64-bit integer. */
    default boolean isInteger(int i) {
        return Numbers.isLong(address(i), length(i));
    }

    /** Returns a word that {@link #isInteger}. */
    default long integer(int i) {
        return Numbers.parseLong(address(i), length(i));
    }

    /** Returns the index of the first word at or after {@code from} that {@link #is} the keyword, or -1. */
    default int indexOf(String lowerCase, int from) {
        for (int i = from; i < count(); i++) {
            if (is(i, lowerCase)) {
                return i;
            }
        }
        return -1;
    }

    /** Returns the keys among the words, if they are those of this command. The caller must not keep the result. */
    default KeyPositions keys(CommandSpec spec) {
        KeyPositions keys = new KeyPositions();
        KeyFinder.find(spec, this, keys);
        return keys;
    }

    /**
     * Whether word {@code i} equals {@code lowerCase}, in any case. As in Redis, which compares C strings, a zero byte
     * ends the word.
     */
    default boolean is(int i, String lowerCase) {
        int length = lowerCase.length();
        long address = address(i);
        if (length(i) != length && (length(i) < length || Memory.getByte(address + length) != 0)) {
            return false;
        }
        for (int j = 0; j < length; j++) {
            int c = Memory.getUnsignedByte(address + j);
            if ((c >= 'A' && c <= 'Z' ? c | 0x20 : c) != lowerCase.charAt(j)) {
                return false;
            }
        }
        return true;
    }
}
