package dev.torc.load.traffic;

import dev.torc.load.wire.ClusterSlots;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Chooses the first key of a request in advance, so that its slot is known. Only one thread may use an object. */
public final class Routes implements KeyChooser {
    private final KeyChooser keys;
    private final ClusterSlots slots;
    private final int digits;
    private final int digitsAt;
    private final ByteBuffer key;
    private final long address;
    private long first = -1;

    public Routes(KeySpace space, KeyChooser keys, ClusterSlots slots) {
        this.slots = slots;
        this.keys = keys;
        digits = space.digits();
        digitsAt = space.before().length();
        key = ByteBuffer.allocateDirect(space.width());
        key.put(space.before().getBytes(StandardCharsets.ISO_8859_1));
        key.put(digitsAt + digits, space.after().getBytes(StandardCharsets.ISO_8859_1));
        address = MemorySegment.ofBuffer(key.clear()).address();
    }

    /** Returns the home slot of the key that {@link #next} will return. */
    public int nextSlot() {
        if (first < 0) {
            first = keys.next();
        }
        key.position(digitsAt);
        KeySpace.putDigits(key, first, digits);
        return slots.homeOf(address, key.capacity());
    }

    /** Returns the key that {@link #nextSlot} has chosen. */
    public long chosen() {
        return first;
    }

    /** Makes an earlier key the next one. */
    public void repeat(long earlier) {
        first = earlier;
    }

    @Override
    public long next() {
        long chosen = first < 0 ? keys.next() : first;
        first = -1;
        return chosen;
    }
}
