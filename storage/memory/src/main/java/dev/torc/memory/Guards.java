package dev.torc.memory;

/**
 * Guard words around a buffer in the {@link CheckedMode}. A write beyond either end of the buffer destroys them.
 *
 * <pre>
 *   | size of the buffer, long | guard word | the buffer … | two guard words |
 * </pre>
 */
public final class Guards {
    /** Bytes that the guards take at each end of a buffer. */
    public static final int BYTES = 2 * Long.BYTES;

    private static final long WORD = 0xFB6A7DC3_9E51B8F7L;

    private Guards() {}

    /** Puts guards around a buffer, whose memory has {@link #BYTES} more at each end. */
    public static void surround(long address, long size) {
        Memory.putLong(address - BYTES, size);
        Memory.putLong(address - Long.BYTES, WORD ^ size);
        placeBehind(address, size);
    }

    /**
     * Verifies the guards that {@link #surround} has placed.
     *
     * @return the buffer's size in bytes
     * @throws AssertionError if a guard is destroyed, or the buffer was freed
     */
    public static long verify(long address) {
        long size = Memory.getLong(address - BYTES);
        if (Memory.getLong(address - Long.BYTES) != (WORD ^ size)) {
            throw new AssertionError(String.format("write before the start of the buffer at address %x", address));
        }
        verifyBehind(address, size);
        return size;
    }

    static void placeBehind(long address, long size) {
        Memory.putLong(address + size, WORD);
        Memory.putLong(address + size + Long.BYTES, WORD);
    }

    static void verifyBehind(long address, long size) {
        if (Memory.getLong(address + size) != WORD || Memory.getLong(address + size + Long.BYTES) != WORD) {
            throw new AssertionError(
                    String.format("write beyond the end of the buffer of %d bytes at address %x", size, address));
        }
    }
}
