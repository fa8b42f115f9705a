package dev.torc.snapshot;

import dev.torc.memory.MemoryRange;
import dev.torc.memory.NativeBuffer;
import dev.torc.snapshot.rdb.Crc64;
import java.io.IOException;

/** Tells a damaged RDB file from one that only a later version can read. A flipped bit can look like either. */
public final class RdbDamage {
    private static final int BUFFER_BYTES = 1 << 20;
    private static final int HEADER_BYTES = 9;
    private static final int END_MARK = 0xFF;

    private RdbDamage() {}

    /** Reads a whole file that has failed to load, and returns whether it has a checksum that does not match. */
    public static boolean hasWrongChecksum(SnapshotSource source) throws IOException {
        long left = source.length() - Long.BYTES - 1;
        PeekedSource file = new PeekedSource(source, EntryFile.HEADER_BYTES);
        if (left < HEADER_BYTES || EntryFile.begins(file.first())) {
            return false;
        }
        try (NativeBuffer buffer = NativeBuffer.confined(BUFFER_BYTES)) {
            long sum = 0;
            while (left > 0) {
                int read = file.read(buffer.address(), (int) Math.min(left, BUFFER_BYTES));
                if (read < 0) {
                    return false;
                }
                sum = Crc64.update(sum, buffer.address(), read);
                left -= read;
            }
            file.beginRead(buffer.address(), 1 + Long.BYTES).complete();
            MemoryRange end = new MemoryRange().set(buffer.address(), 1 + Long.BYTES);
            long stored = end.getLong(buffer.address() + 1);
            return end.getUnsignedByte(buffer.address()) == END_MARK
                    && stored != 0
                    && stored != Crc64.update(sum, buffer.address(), 1);
        }
    }
}
