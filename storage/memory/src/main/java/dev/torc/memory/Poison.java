package dev.torc.memory;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/**
 * Marks freed memory in the {@link CheckedMode}, so that a use after free is noticed. {@link Memory} refuses to read a
 * word of poison. A write is noticed when the memory is handed out again.
 *
 * <p>Free memory holds poison, or zeros where the system has not backed it. Memory that is handed out holds no poison.
 * Addresses and lengths are multiples of 4.
 */
final class Poison {
    /** Eight bytes of poison. The number is negative, so it is no valid address or length. */
    static final long WORD = 0xDEADFA11_DEADFA11L;

    /** Replaces poison in memory that is handed out. Zeros would hide code that reads what it has not written. */
    private static final int UNDEFINED = 0xA5A5A5A5;

    private static final int STEP = PageHeap.SYSTEM_PAGE;
    private static final MemorySegment ALL = MemorySegment.NULL.reinterpret(Long.MAX_VALUE);

    private static final MemorySegment POISON = Arena.global().allocate(STEP, Long.BYTES);
    private static final MemorySegment CLEAN =
            Arena.global().allocate(STEP, Long.BYTES).fill((byte) UNDEFINED);

    static {
        for (int at = 0; at < STEP; at += Long.BYTES) {
            POISON.set(ValueLayout.JAVA_LONG, at, WORD);
        }
    }

    private Poison() {}

    static void spread(long address, long bytes) {
        for (long done = 0; done < bytes; done += STEP) {
            MemorySegment.copy(POISON, 0, ALL, address + done, Math.min(STEP, bytes - done));
        }
    }

    /**
     * Takes the poison out of memory that is about to be handed out.
     *
     * @throws AssertionError if the memory was written while it was free
     */
    static void remove(long address, long bytes) {
        for (long at = address, end = address + bytes; at < end; at += STEP) {
            long length = Math.min(STEP, end - at);
            if (holds(at, length, WORD)) {
                MemorySegment.copy(CLEAN, 0, ALL, at, length);
            } else if (!holds(at, length, 0)) {
                removeByWords(at, at + length);
            }
        }
    }

    private static boolean holds(long address, long length, long word) {
        if (length < Long.BYTES) {
            return false;
        }
        long last = address + length - Long.BYTES;
        for (long at = address; at < last; at += Long.BYTES) {
            if (Memory.peekLong(at) != word) {
                return false;
            }
        }
        return Memory.peekLong(last) == word;
    }

    private static void removeByWords(long from, long to) {
        for (long at = from; at < to; at += Integer.BYTES) {
            int word = ALL.get(ValueLayout.JAVA_INT, at);
            if (word == (int) WORD) {
                ALL.set(ValueLayout.JAVA_INT, at, UNDEFINED);
            } else if (word != 0) {
                throw new AssertionError(String.format("write after free: %08x at address %x", word, at));
            }
        }
    }

    /**
     * Poisons whole pages, except for the parts that hold only zeros. The system may not have backed these, and the
     * process's resident memory must stay the same.
     */
    static void spreadOverPages(long address, long bytes) {
        for (long at = address; at < address + bytes; at += STEP) {
            if (!holds(at, STEP, 0)) {
                spread(at, STEP);
            }
        }
    }

    /** Throws an AssertionError if a word that was read at an address is poison. */
    static void refuse(long word, long address) {
        if (word == WORD) {
            throw new AssertionError(String.format("read after free: at address %x", address));
        }
    }

    /**
     * Throws an AssertionError if a range that is about to be read has poison in its middle. A free chunk's first and
     * last words belong to the allocator.
     */
    static void refuseRange(long address, long bytes) {
        if (bytes >= 2 * Long.BYTES) {
            long middle = (address + bytes / 2) & -Integer.BYTES;
            refuse(ALL.get(ValueLayout.JAVA_LONG_UNALIGNED, middle), middle);
        }
    }
}
