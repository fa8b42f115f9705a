package dev.torc.snapshot;

import dev.torc.memory.MemoryRange;
import dev.torc.memory.NativeBuffer;
import java.io.IOException;

/** A source whose first bytes were looked at. It still supplies them. */
final class PeekedSource implements SnapshotSource {
    private final SnapshotSource source;
    private final byte[] first;
    private int supplied;

    /** Reads up to {@code bytes} bytes ahead. */
    PeekedSource(SnapshotSource source, int bytes) throws IOException {
        this.source = source;
        try (NativeBuffer buffer = NativeBuffer.confined(bytes)) {
            long filled = source.beginRead(buffer.address(), bytes).complete();
            this.first = buffer.toArray(0, (int) filled);
        }
    }

    byte[] first() {
        return first;
    }

    @Override
    public int read(long address, int room) throws IOException {
        if (supplied == first.length) {
            return source.read(address, room);
        }
        int count = Math.min(room, first.length - supplied);
        new MemoryRange().set(address, room).copy(first, supplied, address, count);
        supplied += count;
        return count;
    }

    @Override
    public Read beginRead(long address, long bytes) throws IOException {
        int peeked = supplied == first.length ? 0 : read(address, (int) Math.min(bytes, first.length));
        Read rest = source.beginRead(address + peeked, bytes - peeked);
        return () -> peeked + rest.complete();
    }

    @Override
    public long length() throws IOException {
        return source.length();
    }
}
