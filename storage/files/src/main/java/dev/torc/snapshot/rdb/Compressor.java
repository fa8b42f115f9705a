package dev.torc.snapshot.rdb;

/** Writes {@link Lzf}'s format. Only one thread at a time may use a compressor. */
interface Compressor {
    /**
     * Compresses {@code length} bytes into at most {@code room} bytes. Nothing is written beyond them.
     *
     * @return the compressed length, or 0 if it does not fit
     */
    int compress(long from, int length, long to, int room);
}
