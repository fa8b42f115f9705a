package dev.torc.memory;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import jdk.internal.misc.Unsafe;
import org.jspecify.annotations.Nullable;

/**
 * Raw access to memory outside the heap, by absolute address. Multi-byte values are little-endian and need no
 * alignment.
 *
 * <p>Nothing checks an address, and a wrong one crashes the process. Only code that owns an address may use it, and
 * every length is checked before it gets here.
 *
 * <p>There are two ways to the memory. A segment's access is a long chain of calls, which only the JVM's last compiler
 * takes away, so a new process is many times slower with it. The JDK's internal {@code Unsafe} is fast from the start.
 * It is used if the JVM's flags export it, as those of {@code torc} do.
 */
public final class Memory {
    private static final MemorySegment ALL = MemorySegment.NULL.reinterpret(Long.MAX_VALUE);
    private static final ValueLayout.OfByte BYTE = ValueLayout.JAVA_BYTE;
    private static final ValueLayout.OfShort SHORT =
            ValueLayout.JAVA_SHORT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
    private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
    private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
    private static final ValueLayout.OfFloat FLOAT =
            ValueLayout.JAVA_FLOAT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);

    private static final VarHandle SHARED =
            ValueLayout.JAVA_LONG.withOrder(ByteOrder.LITTLE_ENDIAN).varHandle();

    /** Null if the segment has to be used. */
    private static final @Nullable Unsafe UNSAFE = unsafe();

    /** Up to this many bytes a few overlapping words beat the bulk copy's set-up. */
    private static final int SMALL_COPY = 32;

    /** Above this many bytes the vectorised comparison beats a plain loop. */
    private static final int SMALL_COMPARISON = 128;

    private Memory() {}

    private static @Nullable Unsafe unsafe() {
        boolean exported = Object.class.getModule().isExported("jdk.internal.misc", Memory.class.getModule());
        return exported
                        && !Unsafe.getUnsafe().isBigEndian()
                        && Unsafe.getUnsafe().unalignedAccess()
                ? Unsafe.getUnsafe()
                : null;
    }

    public static byte getByte(long address) {
        return UNSAFE != null ? UNSAFE.getByte(null, address) : ALL.get(BYTE, address);
    }

    public static int getUnsignedByte(long address) {
        return getByte(address) & 0xFF;
    }

    public static short getShort(long address) {
        return UNSAFE != null ? UNSAFE.getShort(null, address) : ALL.get(SHORT, address);
    }

    public static int getInt(long address) {
        return UNSAFE != null ? UNSAFE.getInt(null, address) : ALL.get(INT, address);
    }

    public static long getLong(long address) {
        long word = peekLong(address);
        if (CheckedMode.ON) {
            Poison.refuse(word, address);
        }
        return word;
    }

    /** Reads a word that another thread may have freed. The caller must not rely on the result. */
    public static long peekLong(long address) {
        return UNSAFE != null ? UNSAFE.getLong(null, address) : ALL.get(LONG, address);
    }

    public static void putByte(long address, int value) {
        if (UNSAFE != null) {
            UNSAFE.putByte(null, address, (byte) value);
        } else {
            ALL.set(BYTE, address, (byte) value);
        }
    }

    public static void putShort(long address, int value) {
        if (UNSAFE != null) {
            UNSAFE.putShort(null, address, (short) value);
        } else {
            ALL.set(SHORT, address, (short) value);
        }
    }

    public static void putInt(long address, int value) {
        if (UNSAFE != null) {
            UNSAFE.putInt(null, address, value);
        } else {
            ALL.set(INT, address, value);
        }
    }

    public static void putLong(long address, long value) {
        if (UNSAFE != null) {
            UNSAFE.putLong(null, address, value);
        } else {
            ALL.set(LONG, address, value);
        }
    }

    // Words that threads share without a lock; the address is a multiple of 8.

    /** Reads a word; what was written before its {@link #putLongRelease} is seen after it. */
    public static long getLongAcquire(long address) {
        return UNSAFE != null ? UNSAFE.getLongAcquire(null, address) : (long) SHARED.getAcquire(ALL, address);
    }

    public static void putLongRelease(long address, long value) {
        if (UNSAFE != null) {
            UNSAFE.putLongRelease(null, address, value);
        } else {
            SHARED.setRelease(ALL, address, value);
        }
    }

    /** Reads a word in the one order that all threads' volatile accesses have. */
    public static long getLongVolatile(long address) {
        return UNSAFE != null ? UNSAFE.getLongVolatile(null, address) : (long) SHARED.getVolatile(ALL, address);
    }

    /** Adds to a word; returns what it was. */
    public static long getAndAddLong(long address, long delta) {
        return UNSAFE != null
                ? UNSAFE.getAndAddLong(null, address, delta)
                : (long) SHARED.getAndAdd(ALL, address, delta);
    }

    /**
     * Copies {@code length} bytes; the ranges may overlap. A short range is copied by words that overlap, all read
     * before any is written: no loop, so nothing for a compiler to vectorise, and overlapping ranges need no case of
     * their own.
     */
    public static void copy(long from, long to, long length) {
        if (length > SMALL_COPY) {
            copyInBulk(from, to, length);
        } else if (length > 16) {
            long first = peekLong(from);
            long second = peekLong(from + 8);
            long third = peekLong(from + length - 16);
            long last = peekLong(from + length - 8);
            putLong(to, first);
            putLong(to + 8, second);
            putLong(to + length - 16, third);
            putLong(to + length - 8, last);
        } else if (length >= 8) {
            long first = peekLong(from);
            long last = peekLong(from + length - 8);
            putLong(to, first);
            putLong(to + length - 8, last);
        } else if (length >= 4) {
            int first = getInt(from);
            int last = getInt(from + length - 4);
            putInt(to, first);
            putInt(to + length - 4, last);
        } else if (length > 0) {
            byte first = getByte(from);
            byte middle = getByte(from + (length >> 1));
            byte last = getByte(from + length - 1);
            putByte(to, first);
            putByte(to + (length >> 1), middle);
            putByte(to + length - 1, last);
        }
    }

    private static void copyInBulk(long from, long to, long length) {
        if (CheckedMode.ON) {
            Poison.refuseRange(from, length);
        }
        if (UNSAFE != null) {
            UNSAFE.copyMemory(from, to, length);
        } else {
            MemorySegment.copy(ALL, from, ALL, to, length);
        }
    }

    public static void copy(byte[] from, int offset, long to, int length) {
        if (UNSAFE != null) {
            copy(UNSAFE, from, offsetIn(from, offset, length), null, to, length);
        } else {
            MemorySegment.copy(from, offset, ALL, BYTE, to, length);
        }
    }

    /** Returns whether the memory at an address begins with these bytes. */
    public static boolean startsWith(long address, byte[] bytes) {
        return MemorySegment.mismatch(
                        ALL, address, address + bytes.length, MemorySegment.ofArray(bytes), 0, bytes.length)
                < 0;
    }

    public static void copy(long from, byte[] to, int offset, int length) {
        if (CheckedMode.ON) {
            Poison.refuseRange(from, length);
        }
        if (UNSAFE != null) {
            copy(UNSAFE, null, from, to, offsetIn(to, offset, length), length);
        } else {
            MemorySegment.copy(ALL, BYTE, from, to, offset, length);
        }
    }

    /** Copies {@code count} floats into an array. */
    public static void getFloats(long from, float[] to, int offset, int count) {
        if (CheckedMode.ON) {
            Poison.refuseRange(from, (long) count * Float.BYTES);
        }
        if (UNSAFE != null) {
            long first = (long) Objects.checkFromIndexSize(offset, count, to.length) * Float.BYTES;
            UNSAFE.copyMemory(null, from, to, Unsafe.ARRAY_FLOAT_BASE_OFFSET + first, (long) count * Float.BYTES);
        } else {
            MemorySegment.copy(ALL, FLOAT, from, to, offset, count);
        }
    }

    /** Fills a whole array from an address. */
    public static void getInts(long from, int[] to) {
        long length = (long) to.length * Integer.BYTES;
        if (CheckedMode.ON) {
            Poison.refuseRange(from, length);
        }
        if (UNSAFE != null) {
            UNSAFE.copyMemory(null, from, to, Unsafe.ARRAY_INT_BASE_OFFSET, length);
        } else {
            MemorySegment.copy(ALL, INT, from, to, 0, to.length);
        }
    }

    /** Copies to or from an array. Two overlapping words serve for a short range. */
    private static void copy(
            Unsafe unsafe, byte @Nullable [] source, long from, byte @Nullable [] target, long to, int length) {
        if (length > 16 || length < 4) {
            unsafe.copyMemory(source, from, target, to, length);
        } else if (length >= 8) {
            unsafe.putLong(target, to, unsafe.getLong(source, from));
            unsafe.putLong(target, to + length - 8, unsafe.getLong(source, from + length - 8));
        } else {
            unsafe.putInt(target, to, unsafe.getInt(source, from));
            unsafe.putInt(target, to + length - 4, unsafe.getInt(source, from + length - 4));
        }
    }

    /** Checks a range of an array, and returns where it begins in the array's object. */
    private static long offsetIn(byte[] array, int offset, int length) {
        return Unsafe.ARRAY_BYTE_BASE_OFFSET + Objects.checkFromIndexSize(offset, length, array.length);
    }

    public static void fill(long address, long length, int value) {
        ALL.asSlice(address, length).fill((byte) value);
    }

    public static boolean equal(long a, long b, int length) {
        if (length < 8 || length > SMALL_COMPARISON) {
            return shortOrLongEqual(a, b, length);
        }
        // The first word overlaps the next one: cheaper than the odd bytes one by one.
        long difference = peekLong(a) ^ peekLong(b);
        for (long at = (length - 1L & 7) + 1; at != length && difference == 0; at += 8) {
            difference = peekLong(a + at) ^ peekLong(b + at);
        }
        return difference == 0;
    }

    private static boolean shortOrLongEqual(long a, long b, int length) {
        if (length > SMALL_COMPARISON) {
            return MemorySegment.mismatch(ALL, a, a + length, ALL, b, b + length) < 0;
        }
        if (length >= 4) {
            int last = length - 4;
            return getInt(a) == getInt(b) && getInt(a + last) == getInt(b + last);
        }
        for (int i = 0; i < length; i++) {
            if (getByte(a + i) != getByte(b + i)) {
                return false;
            }
        }
        return true;
    }

    /** The bytes as a new array: for messages, tests and cold paths. */
    public static byte[] toArray(long address, int length) {
        byte[] out = new byte[length];
        copy(address, out, 0, length);
        return out;
    }

    /** Writes one byte for each character without allocating, and returns the number of bytes. */
    public static int putLatin1(long address, CharSequence text) {
        for (int i = 0; i < text.length(); i++) {
            putByte(address + i, text.charAt(i));
        }
        return text.length();
    }

    /** The bytes as Latin-1 text, each byte one character: for messages and cold paths. */
    public static String toLatin1(long address, int length) {
        return new String(toArray(address, length), StandardCharsets.ISO_8859_1);
    }
}
