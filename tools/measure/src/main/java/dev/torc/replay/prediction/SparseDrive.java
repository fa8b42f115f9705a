package dev.torc.replay.prediction;

import dev.torc.memory.MemoryRange;
import dev.torc.tier.Drive;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * A drive in memory that keeps only the 8-byte words that are not zero. A value of zeros takes the room of its header.
 * All writes have the same length, and begin at a multiple of it.
 */
final class SparseDrive implements Drive {
    private final int writeBytes;

    /** For each write, the ascending offsets of its {@link #words}. */
    private final int[][] offsets;

    private final long[][] words;

    SparseDrive(long bytes, int writeBytes) {
        int writes = Math.toIntExact(bytes / writeBytes);
        this.writeBytes = writeBytes;
        this.offsets = new int[writes][0];
        this.words = new long[writes][0];
    }

    @Override
    public long bytes() {
        return (long) words.length * writeBytes;
    }

    @Override
    public void write(long offset, long address, int length) {
        MemoryRange from = new MemoryRange().set(address, length);
        IntStream.Builder found = IntStream.builder();
        for (int at = 0; at < length; at += Long.BYTES) {
            if (from.getLong(address + at) != 0) {
                found.add(at);
            }
        }
        int write = (int) (offset / writeBytes);
        offsets[write] = found.build().toArray();
        words[write] = Arrays.stream(offsets[write])
                .mapToLong(at -> from.getLong(address + at))
                .toArray();
    }

    @Override
    public void read(long offset, long address, int length) {
        MemoryRange to = new MemoryRange().set(address, length);
        to.clear();
        for (int write = (int) (offset / writeBytes); (long) write * writeBytes < offset + length; write++) {
            int start = (int) ((long) write * writeBytes - offset);
            int[] at = offsets[write];
            int first = Arrays.binarySearch(at, -start);
            for (int i = first < 0 ? ~first : first; i < at.length && start + at[i] < length; i++) {
                to.putLong(address + start + at[i], words[write][i]);
            }
        }
    }

    @Override
    public void close() {}
}
