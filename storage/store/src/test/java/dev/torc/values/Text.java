package dev.torc.values;

import dev.torc.memory.Memory;
import java.lang.foreign.Arena;
import java.nio.charset.StandardCharsets;

/** A string of a test outside the heap. */
record Text(long address, int length) {
    private static final int ROOM = 1 << 20;
    private static final long MEMORY = Arena.global().allocate(4 * ROOM).address();
    private static int turn;

    /** Valid until three more were made. */
    static Text of(String value) {
        byte[] bytes = value.getBytes(StandardCharsets.ISO_8859_1);
        turn = (turn + 1) % 4;
        long address = MEMORY + (long) turn * ROOM;
        Memory.copy(bytes, 0, address, bytes.length);
        return new Text(address, bytes.length);
    }
}
