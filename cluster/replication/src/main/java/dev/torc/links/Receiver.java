package dev.torc.links;

import dev.torc.memory.NativeBuffer;
import dev.torc.transport.thread.Joining;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A thread that reads a connection ahead of an {@link Inbox}. Receiving a full copy takes the kernel about as long as
 * checking it takes the link's thread, so the two run side by side. It is at most {@value #PIECES} pieces ahead.
 */
final class Receiver implements AutoCloseable {
    static final int PIECES = 4;
    static final int PIECE_BYTES = 512 << 10;

    /** Bytes that one read has brought. */
    record Piece(long address, int length) {}

    /** Follows the last piece. */
    private static final Piece END = new Piece(0, 0);

    private final ReadableByteChannel channel;
    private final long timeoutMs;
    private final NativeBuffer memory = NativeBuffer.shared((long) PIECES * PIECE_BYTES, Long.BYTES);

    /** The addresses of the pieces that the thread may fill. */
    private final BlockingQueue<Long> empty = new LinkedBlockingQueue<>();

    private final BlockingQueue<Piece> filled = new LinkedBlockingQueue<>();
    private final AtomicLong waitingBytes = new AtomicLong();
    private final Thread thread;
    private volatile boolean isEnding;
    private volatile @Nullable IOException failure;

    /** The piece that the inbox reads. */
    private Piece taken = END;

    /** @param timeoutMs how long {@link #next} waits */
    Receiver(ReadableByteChannel channel, long timeoutMs) {
        this.channel = channel;
        this.timeoutMs = timeoutMs;
        for (int i = 0; i < PIECES; i++) {
            empty.add(memory.address() + (long) i * PIECE_BYTES);
        }
        this.thread = Thread.ofPlatform().name("torc-receiver").daemon().start(this::run);
    }

    private void run() {
        try {
            while (!isEnding) {
                fill(empty.take());
            }
        } catch (IOException e) {
            failure = e;
        } catch (InterruptedException | RuntimeException e) {
            failure = new IOException(e);
        } finally {
            filled.add(END);
        }
    }

    private void fill(long address) throws IOException {
        ByteBuffer piece = memory.asByteBuffer().slice((int) (address - memory.address()), PIECE_BYTES);
        try {
            if (channel.read(piece) < 0) {
                throw new EOFException("the connection was closed");
            }
        } finally {
            // The channel of a stream may fail after it has read some bytes.
            waitingBytes.addAndGet(piece.position());
            filled.add(new Piece(address, piece.position()));
        }
    }

    /**
     * Waits for the next piece, which may be empty. The one before is no longer valid.
     *
     * @return null if the thread has {@linkplain #end ended}, so that further bytes are in the connection
     * @throws IOException what reading has thrown, behind all bytes before it
     */
    @Nullable Piece next() throws IOException {
        if (!taken.equals(END)) {
            empty.add(taken.address);
            taken = END;
        }
        taken = await();
        waitingBytes.addAndGet(-taken.length);
        if (!taken.equals(END)) {
            return taken;
        }
        if (failure instanceof IOException thrown) {
            throw thrown;
        }
        return null;
    }

    private Piece await() throws IOException {
        try {
            Piece piece = filled.poll(timeoutMs, TimeUnit.MILLISECONDS);
            if (piece == null) {
                throw new SocketTimeoutException("Read timed out");
            }
            return piece;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /** Returns the bytes of the pieces that {@link #next} has yet to return. */
    long waitingBytes() {
        return waitingBytes.get();
    }

    /** Lets the thread end behind its next piece. */
    void end() {
        isEnding = true;
    }

    /** Ends the thread, and frees the pieces. If the thread is reading, that closes the connection. */
    @Override
    public void close() {
        thread.interrupt();
        Joining.await(thread);
        memory.close();
    }
}
