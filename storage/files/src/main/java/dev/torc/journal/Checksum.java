package dev.torc.journal;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Computes CRC32C of memory outside of the heap. Allocates nothing for ranges within its home. A range elsewhere makes
 * the gigabyte around it the new home. Not thread-safe.
 */
public final class Checksum {
    private static final long PIECE = 1 << 29;

    private final CRC32C crc = new CRC32C();
    private long home;
    private ByteBuffer view;

    /**
     * @param home first address of the home
     * @param bytes size of the home, below 2 GiB
     */
    Checksum(long home, long bytes) {
        this.home = home;
        view = view(home, bytes);
    }

    /** Creates an object without a home. */
    public Checksum() {
        this(0, 0);
    }

    public int of(long address, long length) {
        crc.reset();
        for (long done = 0; done < length; done += PIECE) {
            update(address + done, Math.min(PIECE, length - done));
        }
        return (int) crc.getValue();
    }

    private void update(long address, long length) {
        if (address < home || address + length > home + view.capacity()) {
            home = address & -PIECE;
            view = view(home, 2 * PIECE);
        }
        int offset = (int) (address - home);
        crc.update(view.limit(offset + (int) length).position(offset));
    }

    private static ByteBuffer view(long address, long bytes) {
        return MemorySegment.ofAddress(address).reinterpret(bytes).asByteBuffer();
    }
}
