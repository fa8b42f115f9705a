package dev.torc.links;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.ClientConnection;
import dev.torc.journal.Checksum;
import dev.torc.memory.Memory;
import dev.torc.memory.MemoryRange;
import dev.torc.memory.PageHeap;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The sending end of a link to a replica, a slot move's target or a tool. It collects messages in a few buffers, which
 * the connection's event loop takes as fast as the other side reads. It sends a full buffer from where it is. So a slow
 * reader costs {@value #WAITING_MAX} bytes, the buffers and its sender's time, and delays nobody else.
 *
 * <p>After {@link #drain}, the event loop itself may send in place of the thread. It never waits, so it asks
 * {@link #isFull} first.
 *
 * <p>Not thread-safe, except where a method says so.
 */
public final class Outbox implements AutoCloseable {
    /** Maximum number of bytes that wait in the connection. */
    private static final int WAITING_MAX = 1 << 20;

    /** Number of bytes that an event loop takes at a time. */
    private static final int CHUNK = 256 << 10;

    private static final int CHUNKS = 4;
    private static final long REFUSAL_NS = 5_000_000_000L;
    private static final long NAP_NS = 200_000;

    /** The event loop ends a wait for a chunk. Only a reader's silence has to be noticed meanwhile. */
    private static final long CHUNK_NAP_NS = 50_000_000;

    private static final int FREE = 0;

    /** State of a chunk that the event loop copies in its next turn. */
    private static final int PUSHED = 1;

    /** State of a chunk that the event loop may keep until the reader has taken it. */
    private static final int LENT = 2;

    /** The state of each chunk. */
    private final AtomicIntegerArray given = new AtomicIntegerArray(CHUNKS);

    private final ClientConnection connection;
    private final PageHeap pages;
    private final long timeoutNs;
    private final long chunks;
    private final Checksum crc = new Checksum();
    private volatile @Nullable Thread sender;
    private int current;
    private int filled;
    private volatile boolean cut;
    private final AtomicLong sent = new AtomicLong();

    /** Makes a client's connection a link. The reader may take nothing for {@code repl-timeout}. */
    public Outbox(Client client, ServerState server) {
        this.connection = client.connection();
        this.pages = server.keyspace().pages();
        this.timeoutNs =
                TimeUnit.SECONDS.toNanos(server.settings().replication.timeout.longValue());
        this.chunks = pages.allocateBytes((long) CHUNK * CHUNKS);
        client.replica(true); // a link has a replica's limits
    }

    /** Starts the thread that sends. Its work must {@link #close} this outbox. */
    public Thread start(String name, Runnable work) {
        Thread thread = Thread.ofPlatform().name(name).daemon().unstarted(work);
        sender = thread;
        thread.start();
        return thread;
    }

    /** Ends a wait of the sending thread. Any thread may call this. */
    public void wake() {
        LockSupport.unpark(sender);
    }

    /** Closes the connection, so that the sender ends soon. Any thread may call this. */
    public void cut() {
        cut = true;
        wake();
        connection.kill();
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
     * @param forDisk whether the replica is to sync its journal, and to report its disk from now on
     * @throws IOException if the replica reads nothing for too long, or has disconnected
     */
    public void send(MessageType type, boolean acknowledge, boolean forDisk, long epoch, long body, long length)
            throws IOException {
        int flags = (acknowledge ? Header.ACKNOWLEDGE : 0) | (forDisk ? Header.DISK : 0);
        if (CHUNK - filled < Header.BYTES) {
            flush();
        }
        Header.write(chunks + (long) current * CHUNK + filled, type, flags, epoch, crc.of(body, length), length);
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
        requireOpen(); // after a wait that has failed, the current chunk may still be lent
        write("-" + error + "\r\n");
        flush();
        pause(REFUSAL_NS);
    }

    /** Sleeps until the time is over or the link is {@link #cut}. */
    public void pause(long ns) {
        long deadline = System.nanoTime() + ns;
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
        Runnable taken = () -> {
            given.set(chunk, FREE);
            wake();
        };
        if (filled > CHUNK / 2) {
            given.set(chunk, LENT);
            connection.lend(chunks + (long) chunk * CHUNK, filled, taken);
        } else {
            given.set(chunk, PUSHED);
            connection.push(chunks + (long) chunk * CHUNK, filled, taken);
        }
        sent.addAndGet(filled);
        filled = 0;
        current = (current + 1) % CHUNKS;
        awaitChunk(current);
    }

    /** Waits until the connection has all messages, and room for more. */
    public void drain() throws IOException {
        flush();
        for (int i = 0; i < CHUNKS; i++) {
            awaitChunk(i);
        }
        awaitRoom();
    }

    /** Whether the replica has to read before it gets more. */
    public boolean isFull() {
        return connection.outputBytes() > WAITING_MAX;
    }

    private void awaitChunk(int chunk) throws IOException {
        awaitReader(() -> given.get(chunk) == FREE, CHUNK_NAP_NS);
    }

    private void awaitRoom() throws IOException {
        awaitReader(() -> cut || !isFull(), NAP_NS);
    }

    private void awaitReader(BooleanSupplier isDone, long napNs) throws IOException {
        long deadline = System.nanoTime() + timeoutNs;
        long before = connection.outputBytes();
        while (!isDone.getAsBoolean()) {
            requireOpen();
            LockSupport.parkNanos(this, napNs);
            long now = connection.outputBytes();
            if (now < before || now == 0) {
                deadline = System.nanoTime() + timeoutNs;
            } else if (System.nanoTime() - deadline > 0) {
                cut = true; // a message may be sent in part
                throw new IOException(
                        "it has taken nothing for " + TimeUnit.NANOSECONDS.toSeconds(timeoutNs) + " s (repl-timeout)");
            }
            before = now;
        }
    }

    /** Ends the link. Waits until the event loop no longer needs the buffers, which takes two of its turns. */
    @Override
    public void close() {
        awaitNone(PUSHED);
        connection.kill();
        awaitNone(LENT);
        pages.free(chunks, PageHeap.pages((long) CHUNK * CHUNKS));
    }

    private void awaitNone(int state) {
        for (int i = 0; i < CHUNKS; i++) {
            while (given.get(i) == state) {
                LockSupport.park(this);
            }
        }
    }
}
