package dev.torc.store.ssd;

import dev.torc.memory.Memory;
import dev.torc.tier.ReadBuffer;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/** Reads the strings of a snapshot that are on the SSD only, several at a time. One thread. */
public final class OffloadedStringReader implements AutoCloseable {
    /** Bytes of the strings that are read together. */
    private static final long AHEAD = 1 << 20;

    private final SsdReader tier;
    private final ReadBuffer buffer;
    private Map<Long, byte[]> known = Map.of();

    public OffloadedStringReader(SsdReader tier) {
        this.tier = tier;
        this.buffer = tier.take();
    }

    /**
     * Reads the string that the snapshot needs next.
     *
     * @param next returns the places of this string and of those that follow, of about so many bytes
     * @return its address, valid until the next call; 0 if it is lost, and its key was deleted
     * @throws IllegalStateException if it is lost and its key must stay. The journal may have a later change of a part
     *     of it, which needs the rest
     */
    public long read(Place place, LongFunction<List<Place>> next) {
        byte[] value = known.get(place.position());
        if (value == null) {
            known = tier.readAll(next.apply(AHEAD));
            value = known.get(place.position());
        }
        if (value != null) {
            Memory.copy(value, 0, buffer.address(), value.length);
            return buffer.address();
        }
        if (tier.drop(place)) {
            return 0;
        }
        throw new IllegalStateException(
                "a value on the SSD cannot be read (if this is a replica: check the drive, and restart it)");
    }

    @Override
    public void close() {
        tier.give(buffer);
    }
}
