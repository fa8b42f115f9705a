package dev.torc.tier;

import dev.torc.memory.Memory;
import java.io.IOException;
import java.util.random.RandomGenerator;

/** A drive in memory that fails, tears, loses and misplaces writes on command. */
public final class MemoryDrive implements Drive {
    /** What happens to some of the writes and reads. */
    public enum Fault {
        NONE,
        /** Writes and reads are refused. */
        REFUSED,
        /** Only the first blocks of a write arrive, and nobody is told. */
        TORN,
        /** A write does not arrive, and nobody is told. */
        LOST,
        /** A write goes to another place, and nobody is told. */
        MISPLACED
    }

    private final byte[] bytes;
    private final RandomGenerator random;

    public Fault fault = Fault.NONE;

    /** One in this many reads and writes has the fault. */
    public int one = 1;

    public MemoryDrive(int bytes, RandomGenerator random) {
        this.bytes = new byte[bytes];
        this.random = random;
    }

    private boolean isFaulty() {
        return fault != Fault.NONE && random.nextInt(one) == 0;
    }

    @Override
    public long bytes() {
        return bytes.length;
    }

    @Override
    public synchronized void read(long offset, long address, int length) throws IOException {
        check(offset, address, length);
        if (fault == Fault.REFUSED && isFaulty()) {
            throw new IOException("the drive is gone");
        }
        Memory.copy(bytes, (int) offset, address, length);
    }

    @Override
    public synchronized void write(long offset, long address, int length) throws IOException {
        check(offset, address, length);
        int to = (int) offset;
        int arriving = length;
        if (isFaulty()) {
            switch (fault) {
                case REFUSED -> throw new IOException("the drive is gone");
                case TORN -> arriving = random.nextInt(length / BLOCK) * BLOCK;
                case LOST -> arriving = 0;
                case MISPLACED -> to = random.nextInt((bytes.length - length) / BLOCK) * BLOCK;
                case NONE -> {}
            }
        }
        Memory.copy(address, bytes, to, arriving);
    }

    private void check(long offset, long address, int length) {
        if (offset % BLOCK != 0 || address % BLOCK != 0 || length % BLOCK != 0 || length <= 0) {
            throw new AssertionError("not whole blocks: " + length + " bytes at " + offset + " from " + address);
        }
        if (offset + length > bytes.length) {
            throw new AssertionError("beyond the drive: " + length + " bytes at " + offset);
        }
    }

    @Override
    public void close() {}
}
