package dev.torc.links;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A thread that reads a connection ahead of an {@link Inbox}. Receiving a full copy takes the kernel about as long as
 * checking it takes the link's thread, so the two run side by side. It is at most {@value #PIECES} pieces ahead.
 */
final class Receiver {
    static final int PIECES = 4;
    static final int PIECE_BYTES = 512 << 10;

    /**
     * @param length at least 1, or -1 if the connection has ended
     * @param isLast whether the thread has ended, so that further bytes are in the connection
     */
    record Piece(byte[] bytes, int length, boolean isLast) {}

    private static final Piece END = new Piece(new byte[0], -1, true);

    private final InputStream in;
    private final BlockingQueue<byte[]> empty = new ArrayBlockingQueue<>(PIECES);
    private final BlockingQueue<Piece> filled = new LinkedBlockingQueue<>();
    private final AtomicLong waitingBytes = new AtomicLong();
    private final Thread thread;
    private volatile boolean isEnding;
    private volatile @Nullable Throwable failure;

    /** The piece that the inbox reads. */
    private byte @Nullable [] taken;

    Receiver(InputStream in, String threadName) {
        this.in = in;
        for (int i = 0; i < PIECES; i++) {
            empty.add(new byte[PIECE_BYTES]);
        }
        this.thread = Thread.ofPlatform().name(threadName).daemon().start(this::run);
    }

    private void run() {
        try {
            for (boolean isLast = false; !isLast; ) {
                isLast = fill(empty.take());
            }
        } catch (IOException | InterruptedException | RuntimeException | Error e) {
            failure = e;
            filled.add(END);
        }
    }

    /** Waits for some bytes, and takes as many more as have come. Returns whether the piece was the last. */
    private boolean fill(byte[] bytes) throws IOException {
        int length = 0;
        int read;
        try {
            do {
                read = in.read(bytes, length, bytes.length - length);
                length += Math.max(0, read);
            } while (read > 0 && length < bytes.length && in.available() > 0);
        } catch (IOException e) {
            hand(bytes, length, false); // they may be the last that a dead primary has sent
            throw e;
        }
        boolean isLast = isEnding;
        hand(bytes, length, isLast && read >= 0);
        if (read < 0) {
            filled.add(END);
        }
        return isLast || read < 0;
    }

    private void hand(byte[] bytes, int length, boolean isLast) {
        if (length > 0) {
            waitingBytes.addAndGet(length);
            filled.add(new Piece(bytes, length, isLast));
        }
    }

    /**
     * Waits for the next piece. The one before is no longer valid.
     *
     * @throws IOException what reading has thrown, behind all bytes before it
     */
    Piece next() throws IOException {
        if (taken != null) {
            empty.add(taken);
            taken = null;
        }
        Piece piece;
        try {
            piece = filled.take();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
        if (piece.length >= 0) {
            taken = piece.bytes;
            waitingBytes.addAndGet(-piece.length);
        } else if (failure instanceof Throwable thrown) {
            throw thrown instanceof IOException broken ? broken : new IOException(thrown);
        }
        return piece;
    }

    /** Returns the bytes of the pieces that {@link #next} has yet to return. */
    long waitingBytes() {
        return waitingBytes.get();
    }

    /** Lets the thread end with its next piece. */
    void end() {
        isEnding = true;
    }

    /** Ends the thread without a last piece. If it is reading, it ends when the connection is closed. */
    void abandon() {
        isEnding = true;
        thread.interrupt();
    }
}
