package dev.torc.follow.mysql;

import java.io.EOFException;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Reads the protocol's numbers and strings from an array. Numbers have their lowest byte first, unless a method says
 * otherwise. Reading past the end throws an {@link EOFException}.
 */
final class Bytes {
    private static final int NULL = 251;

    private final byte[] array;
    private final int end;
    private int at;

    Bytes(byte[] array) {
        this(array, array.length);
    }

    Bytes(byte[] array, int end) {
        this.array = array;
        this.end = end;
    }

    boolean hasMore() {
        return at < end;
    }

    void skip(long count) throws EOFException {
        if (count < 0 || count > end - at) {
            throw new EOFException("a message of the database ends too early");
        }
        at += (int) count;
    }

    byte[] take(long count) throws EOFException {
        int from = at;
        skip(count);
        return Arrays.copyOfRange(array, from, at);
    }

    byte[] rest() throws EOFException {
        return take(end - at);
    }

    int octet() throws EOFException {
        skip(1);
        return array[at - 1] & 0xFF;
    }

    long number(int size) throws EOFException {
        long number = 0;
        for (int i = 0; i < size; i++) {
            number |= (long) octet() << (Byte.SIZE * i);
        }
        return number;
    }

    long bigEndian(int size) throws EOFException {
        long number = 0;
        for (int i = 0; i < size; i++) {
            number = number << Byte.SIZE | octet();
        }
        return number;
    }

    /** Reads a number whose first byte tells its size. It is -1 for NULL. */
    long packed() throws EOFException {
        int first = octet();
        return switch (first) {
            case NULL -> -1;
            case NULL + 1 -> number(2);
            case NULL + 2 -> number(3);
            case NULL + 3 -> number(8);
            default -> first;
        };
    }

    /** Reads bytes behind their packed length. */
    byte[] counted() throws EOFException {
        return take(packed());
    }

    BitSet bits(long count) throws EOFException {
        BitSet bits = BitSet.valueOf(take(Math.ceilDiv(count, Byte.SIZE)));
        return bits.get(0, (int) count); // MySQL fills the last byte with ones
    }
}
