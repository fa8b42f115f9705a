package dev.torc.server.session;

import java.util.ArrayDeque;

/**
 * Bytes that a connection sends from their owner's memory, before those of its output. A full copy would otherwise cost
 * the event loop a quarter more.
 *
 * <p>Belongs to the connection's loop. Any thread may ask for {@link #bytes}.
 */
final class LentBytes {
    private record Loan(long address, int length, Runnable taken) {}

    private final ArrayDeque<Loan> loans = new ArrayDeque<>();

    /** Bytes of the first loan that are sent. */
    private int sent;

    private volatile long bytes;

    /** @param taken run when the memory is no longer needed */
    void add(long address, int length, Runnable taken) {
        loans.add(new Loan(address, length, taken));
        count(length);
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // only the loop writes
    private void count(long more) {
        bytes += more;
    }

    /** Returns the number of unsent bytes. */
    long bytes() {
        return bytes;
    }

    long pieceAddress() {
        return loans.element().address + sent;
    }

    int pieceLength() {
        return loans.element().length - sent;
    }

    /** Takes note that the transport took some bytes of the first piece. */
    void sent(int taken) {
        sent += taken;
        count(-taken);
        if (pieceLength() == 0) {
            sent = 0;
            loans.remove().taken.run();
        }
    }

    /** Gives all memory back unsent. */
    void close() {
        while (!loans.isEmpty()) {
            sent(pieceLength());
        }
    }
}
