package dev.torc.links;

import dev.torc.commands.call.client.ClientConnection;
import dev.torc.memory.Memory;
import dev.torc.memory.MemoryRange;
import dev.torc.memory.PageHeap;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends a primary's messages to a replica. It collects messages in a few buffers, which the connection's event loop
 * copies as fast as the replica reads. So a slow replica costs {@value #WAITING_MAX} bytes, the buffers and its
 * sender's time, and delays nobody else.
 *
 * <p>After {@link #drain}, the event loop itself may send in place of the thread. It never waits, so it asks
 * {@link #isFull} first.
 *
 * <p>Not thread-safe, except for {@link #cut} and the figures.
 */
public final class Outbox implements AutoCloseable {
    /** Maximum number of bytes that wait in the connection. */
    private static final int WAITING_MAX = 1 << 20;

    /** Number of bytes that an event loop copies at a time. */
    private static final int CHUNK = 64 << 10;

    private static final int CHUNKS = 4;
    private static final long REFUSAL_NS = 5_000_000_000L;
    private static final long NAP_NS = 200_000;

    /** Marks the chunks that an event loop still has to copy. */
    private final boolean[] given = new boolean[CHUNKS];

    private final ClientConnection connection;
    private final PageHeap pages;
    private final long timeoutNs;
    private final long chunks;
    private volatile Thread sender = Thread.currentThread();
    private int current;
    private int filled;
    private volatile boolean cut;
    private final AtomicLong sent = new AtomicLong();

    /**
     * Creates an outbox for the calling thread.
     *
     * @param timeoutNs how long the replica may read nothing
     */
    public Outbox(ClientConnection connection, PageHeap pages, long timeoutNs) {
        this.connection = connection;
        this.pages = pages;
        this.timeoutNs = timeoutNs;
        this.chunks = pages.allocateBytes((long) CHUNK * CHUNKS);
    }

    /** Hands a new outbox to a thread that has not started yet. */
    public void handTo(Thread thread) {
        sender = thread;
    }

    /** Ends the outbox when the connection is closed. Any thread may call this. */
    public void cut() {
        cut = true;
        LockSupport.unpark(sender);
    }

    public boolean isCut() {
        return cut;
    }

    /** @throws IOException if the link is {@link #cut} */
    public void requireOpen() throws IOException {
        if (cut) {
            throw new IOException("the connection was closed");
        }
    }

    /** Returns the number of bytes that the connection got. Any thread may call this. */
    public long sent() {
        return sent.get();
    }

    /**
     * Sends a message soon, or at once after {@link #flush}. The caller may reuse the body's memory when this method
     * returns.
     *
     * @throws IOException if the replica reads nothing for too long, or has disconnected
     */
    public void send(MessageType type, boolean acknowledge, long epoch, long body, long length) throws IOException {
        if (CHUNK - filled < Header.BYTES) {
            flush();
        }
        Header.write(
                chunks + (long) current * CHUNK + filled,
                type,
                acknowledge ? Header.ACKNOWLEDGE : 0,
                epoch,
                body,
                length);
        filled += Header.BYTES;
        write(body, length);
    }

    /** Sends bytes without a header, like {@link #send}. */
    public void write(long body, long length) throws IOException {
        for (long done = 0; done < length; ) {
            if (filled == CHUNK) {
                flush();
            }
            int n = (int) Math.min(length - done, CHUNK - filled);
            Memory.copy(body + done, chunks + (long) current * CHUNK + filled, n);
            filled += n;
            done += n;
        }
    }

    /** Sends a short text without a header, like {@link #send}. */
    public void write(String latin1) throws IOException {
        byte[] bytes = latin1.getBytes(StandardCharsets.ISO_8859_1);
        if (CHUNK - filled < bytes.length) {
            flush();
        }
        long chunk = chunks + (long) current * CHUNK;
        new MemoryRange().set(chunk, CHUNK).copy(bytes, 0, chunk + filled, bytes.length);
        filled += bytes.length;
    }

    /** Sends an error in place of a message, and gives the other side some time to read it and disconnect. */
    public void refuse(String error) throws IOException {
        write("-" + error + "\r\n");
        flush();
        long deadline = System.nanoTime() + REFUSAL_NS;
        while (!cut && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(this, deadline - System.nanoTime());
        }
    }

    /** Passes all collected messages to the connection. */
    public void flush() throws IOException {
        if (filled == 0) {
            return;
        }
        if (!Thread.currentThread().equals(sender)) {
            connection.write(chunks + (long) current * CHUNK, filled);
            sent.addAndGet(filled);
            filled = 0;
            return;
        }
        awaitRoom();
        requireOpen();
        int chunk = current;
        synchronized (given) {
            given[chunk] = true;
        }
        connection.push(chunks + (long) chunk * CHUNK, filled, () -> {
            synchronized (given) {
                given[chunk] = false;
            }
            LockSupport.unpark(sender);
        });
        sent.addAndGet(filled);
        filled = 0;
        current = (current + 1) % CHUNKS;
        while (isGiven(current)) {
            LockSupport.park(this);
        }
    }

    /** Waits until the connection has all messages, and room for more. */
    public void drain() throws IOException {
        flush();
        awaitCopies();
        awaitRoom();
    }

    /** Whether the replica has to read before it gets more. */
    public boolean isFull() {
        return connection.outputBytes() > WAITING_MAX;
    }

    private void awaitCopies() {
        for (int i = 0; i < CHUNKS; i++) {
            while (isGiven(i)) {
                LockSupport.park(this);
            }
        }
    }

    private boolean isGiven(int chunk) {
        synchronized (given) {
            return given[chunk];
        }
    }

    private void awaitRoom() throws IOException {
        long deadline = System.nanoTime() + timeoutNs;
        long before = connection.outputBytes();
        while (before > WAITING_MAX && !cut) {
            LockSupport.parkNanos(this, NAP_NS);
            long now = connection.outputBytes();
            if (now < before) {
                deadline = System.nanoTime() + timeoutNs;
            } else if (System.nanoTime() - deadline > 0) {
                cut = true; // a message may be sent in part
                throw new IOException(
                        "it has taken nothing for " + TimeUnit.NANOSECONDS.toSeconds(timeoutNs) + " s (repl-timeout)");
            }
            before = now;
        }
    }

    /** Waits until the event loop no longer needs the buffers. This takes one of its turns. */
    @Override
    public void close() {
        awaitCopies();
        pages.free(chunks, PageHeap.pages((long) CHUNK * CHUNKS));
    }
}
