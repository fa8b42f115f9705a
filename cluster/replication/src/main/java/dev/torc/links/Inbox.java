package dev.torc.links;

import dev.torc.journal.Checksum;
import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Reads a primary's messages at a replica. A length is only trusted as far as its bytes have come, so memory is never
 * more than twice what was sent. Not thread-safe.
 */
public final class Inbox implements AutoCloseable {
    private static final int PIECE = 128 << 10;

    private final InputStream in;
    private final ReadableByteChannel channel;
    private final long timeoutMs;
    private final Buffer body;
    private final Checksum crc = new Checksum();
    private final byte[] piece = new byte[PIECE];
    private @Nullable Receiver receiver;

    /** Replaces {@link #piece} after {@link #readWithoutTimeout}. */
    private @Nullable NativeBuffer direct;

    private ByteBuffer directView = ByteBuffer.allocate(0);

    /** The address of the native piece that is being read, or 0 if {@link #piece} is. */
    private long ahead;

    private int start;
    private int end;
    private long bodyAddress;
    private long bodyLength;
    private int flags;
    private long epoch;
    private final AtomicLong received = new AtomicLong();

    public Inbox(InputStream in, PageHeap pages) {
        this(in, Channels.newChannel(in), Long.MAX_VALUE, pages);
    }

    /**
     * @param channel has the same bytes as the stream; for {@link #readAhead}
     * @param timeoutMs the stream's time limit for a read
     */
    Inbox(InputStream in, ReadableByteChannel channel, long timeoutMs, PageHeap pages) {
        this.in = in;
        this.channel = channel;
        this.timeoutMs = timeoutMs;
        this.body = new Buffer(pages);
    }

    /**
     * Waits for the next message.
     *
     * @throws LinkException if the bytes are not a message
     * @throws IOException if the connection breaks or ends
     */
    public MessageType next() throws IOException {
        body.clear();
        read(Header.BYTES);

        int first = (int) body.getLong(0);
        int checksum = (int) (body.getLong(0) >>> Integer.SIZE);
        long length = body.getLong(8);
        epoch = body.getLong(16);
        MessageType found = MessageType.of(first & 0xFF);
        if (found == null || (first & ~0xFF) >>> 10 != 0) {
            throw new LinkException("message begins with " + Integer.toHexString(first)
                    + " (expected: a type from 1 to " + MessageType.values().length + " and flags from 0 to 3)");
        }
        if (length < 0 || length > Header.BODY_MAX) {
            throw new LinkException("message of " + length + " bytes (expected: at most " + Header.BODY_MAX + ")");
        }
        if (epoch < 0) {
            throw new LinkException("epoch " + epoch + " (expected: at least 0)");
        }
        flags = first >>> 8;
        body.clear();
        if (found == MessageType.SLICE && ahead != 0 && length <= end - start) {
            bodyAddress = ahead + start;
            start += (int) length;
        } else {
            read(length);
            bodyAddress = body.address();
        }
        bodyLength = length;
        int actual = crc.of(bodyAddress, length);
        if (actual != checksum) {
            throw new LinkException("checksum of a message " + Integer.toHexString(checksum) + " (expected: "
                    + Integer.toHexString(actual) + ")");
        }
        return found;
    }

    private void read(long bytes) throws IOException {
        long left = bytes;
        while (left > 0) {
            if (start == end) {
                int n = receive();
                if (n < 0) {
                    throw new EOFException("the connection was closed"
                            + (left < bytes || body.length() > 0 ? " in the middle of a message" : ""));
                }
                received.addAndGet(n);
                start = 0;
                end = n;
            }
            int n = (int) Math.min(left, end - start);
            if (ahead == 0) {
                body.append(piece, start, n);
            } else {
                body.append(ahead + start, n);
            }
            start += n;
            left -= n;
        }
    }

    /** Waits for the next piece. Returns its length, or -1 if the connection has ended. */
    private int receive() throws IOException {
        ahead = 0;
        if (receiver != null) {
            Receiver.Piece next = receiver.next();
            if (next != null) {
                ahead = next.address();
                return next.length();
            }
            closeReceiver();
        }
        if (direct != null) {
            ahead = direct.address();
            return channel.read(directView.clear());
        }
        return in.read(piece, 0, piece.length);
    }

    /**
     * Reads a plain socket with one blocking system call from now on; the JDK needs seven for a read with a timeout.
     * The caller must close the connection if it stays silent.
     */
    public void readWithoutTimeout() {
        if (direct == null && channel instanceof SocketChannel) {
            direct = NativeBuffer.confined(PIECE);
            directView = direct.asByteBuffer();
        }
    }

    /**
     * Lets another thread read the connection ahead, until {@link #endReadingAhead}. Most slices of a full copy then
     * stay where they have arrived. {@link #close} may close the connection meanwhile.
     */
    public void readAhead() {
        if (receiver == null) {
            receiver = new Receiver(channel, timeoutMs);
        }
    }

    /** Lets the calling thread read the connection itself again soon, which delays a message less. */
    public void endReadingAhead() {
        if (receiver != null) {
            receiver.end();
        }
    }

    private void closeReceiver() {
        if (receiver != null) {
            receiver.close();
            receiver = null;
        }
    }

    /** Returns whether more messages have already come, so that the acknowledgement can wait for them. */
    public boolean hasMore() throws IOException {
        return start < end || waitingBytes() > 0;
    }

    /** Returns how many bytes behind the last message have come. With TLS, it is at most one record. */
    public long waitingBytes() throws IOException {
        return (long) end - start + (receiver == null ? 0 : receiver.waitingBytes()) + in.available();
    }

    public boolean asksToAcknowledge() {
        return (flags & Header.ACKNOWLEDGE) != 0;
    }

    public boolean asksForDisk() {
        return (flags & Header.DISK) != 0;
    }

    /** Returns the number of the sender's epoch. */
    public long epoch() {
        return epoch;
    }

    /** Returns the address of the last message's body. It is valid until {@link #next}. */
    public long body() {
        return bodyAddress;
    }

    public long length() {
        return bodyLength;
    }

    /** Returns the number of received bytes. Any thread may call this. */
    public long received() {
        return received.get();
    }

    @Override
    public void close() {
        closeReceiver();
        body.close();
        if (direct != null) {
            direct.close();
        }
    }
}
