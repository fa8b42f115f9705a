package dev.torc.protocol.reply;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The bytes waiting to be sent to one connection, as a chain of chunks outside the Java heap. {@link Reply} writes
 * them, a transport sends them. An output belongs to one event loop and is not thread safe.
 *
 * <h2>Chunks</h2>
 *
 * <p>An idle connection owns no memory. When a connection's turn begins, its loop lends it the loop's chunk
 * ({@link #attach}). Replies are written there and sent from there. Bytes that the socket did not take are moved to a
 * chunk of the connection's own ({@link #detach}), so that the next connection can use the loop's chunk. Chunks from
 * the {@link BufferPool} follow for a reply that does not fit, or that is written outside a turn (a push message).
 *
 * <p>A large value is not copied: its chunk has only the address of its bytes, which the store has lent
 * ({@link #borrow}). Such a chunk is never the last one, and no mark lies in it or at its end.
 *
 * <p>A chunk begins with a header of 40 bytes: next chunk, previous chunk, end of data, stream offset of its first
 * byte, and the store's chunk that it has borrowed, or 0. For the last chunk, fields hold the end and the offset; they
 * are written to the header when the chain grows. So lending the loop's chunk touches no memory.
 *
 * <h2>Positions</h2>
 *
 * <p>A stream offset counts the bytes since the connection began. {@link #mark} returns one, and {@link #truncate} goes
 * back to it. Bytes are sent only between commands, so a mark stays valid until the end of its command.
 *
 * <h2>Long replies</h2>
 *
 * <p>A {@link LongReply} is written piece by piece while it is sent, so that its bytes are never in memory all at once.
 * It is not part of the chain. The output remembers the offset at which the reply belongs, and offsets do not count its
 * bytes. Bytes written after it wait until it is sent.
 *
 * <h2>Discarding</h2>
 *
 * <p>An output drops what is written in three states:
 *
 * <ul>
 *   <li>suppressed: by CLIENT REPLY, until {@link #resume};
 *   <li>overflowed: the pool refused a chunk, or too many bytes were waiting. All unsent bytes are freed at once,
 *       nothing is ever sent again, and the session has to close the connection after the running command;
 *   <li>closed.
 * </ul>
 *
 * <p>Dropped bytes are written to a small area that nobody reads, so the hot path needs no branch for these states.
 */
public final class Output {
    /** Most bytes that {@link #reserve} accepts. It always provides them in one piece. */
    static final int MAX_RESERVE = 1024;

    private static final int NEXT = 0;
    private static final int PREVIOUS = 8;
    private static final int END = 16;
    private static final int OFFSET = 24;
    private static final int BORROWED = 32;
    private static final int HEADER = 40;

    /** Smallest size of a further chunk in bytes. */
    private static final int MIN_CHUNK = 16 << 10;

    private static final int MAX_CHUNK = 256 << 10;

    /** Memory for bytes that are dropped. All event loops write there, and nobody reads. */
    private static final NativeBuffer SINK = NativeBuffer.permanent(2 * MAX_RESERVE);

    private static final long SINK_LIMIT = SINK.address() + 2 * MAX_RESERVE;

    /** Address of the next byte to write. Equals {@link #limit} while there is no chunk. */
    long position;

    long limit;

    private final BufferPool pool;

    /** First chunk of the chain, or 0. The chain's last chunk is being written. */
    private long head;

    private long tail;

    /** Address of the first unsent byte, in {@link #head}. */
    private long start;

    /** Difference between a byte's stream offset and its address, for the last chunk. */
    private long tailOffset;

    /** Stream offset of {@link #start}: the number of bytes sent so far. */
    private long sent;

    /** The event loop's chunk while it is in the chain (always as {@link #head}), else 0. */
    private long shared;

    private long sharedLimit;

    private boolean discarding;

    /** Whether the output overflowed or was closed, and drops all bytes from now on. */
    private boolean ended;

    private boolean overflowed;

    /** Bytes of the pool's chunks in the chain. Kept as a sum, since other threads read it while the chain changes. */
    private long owned;

    /** Limit of unsent bytes. Beyond it the output overflows. */
    private long pendingMax = Long.MAX_VALUE;

    /** Long replies in order. Null until the first one is appended. */
    private @Nullable ArrayDeque<LongReplyWriter> longReplies;

    /** Long replies that will not be sent and are still to be closed. */
    private List<LongReplyWriter> dropped = List.of();

    /** First of the long replies, or null. */
    private @Nullable LongReplyWriter next;

    /** Bytes of long replies that are written but not sent. */
    private long longPending;

    private long suppressedPosition;
    private long suppressedLimit;

    public Output(BufferPool pool) {
        this.pool = pool;
    }

    // ---- a turn

    /**
     * Lends the event loop's chunk to this output if nothing is waiting to be sent; else writing goes on where it
     * stopped. Call it when the connection's turn begins, and again after everything was sent in mid-turn. Until
     * {@link #detach}, no other output may be lent the same chunk.
     *
     * @param address of a chunk of {@code capacity} bytes, 8-byte aligned, at least 2 KiB
     */
    public void attach(long address, int capacity) {
        if (head != 0 || discarding) {
            return;
        }
        head = address;
        tail = address;
        shared = address;
        sharedLimit = address + capacity;
        begin(address, sharedLimit);
        start = position;
    }

    /**
     * Returns the event loop's chunk. Unsent bytes in it are moved to a chunk of the connection's own. If the pool
     * refuses that chunk, the output overflows. Call it after the turn's last attempt to send.
     */
    public void detach() {
        requireNotSuppressed();
        closeDropped();
        if (shared == 0) {
            return;
        }
        boolean only = head == tail;
        int left = (int) ((only ? position : Memory.getLong(head + END)) - start);
        if (left == 0) {
            clear(); // a loop's chunk with others behind it is never empty: sent() has moved on
            return;
        }
        long own = acquire(left + HEADER);
        if (own == 0) {
            overflow();
            return;
        }
        Memory.copy(start, own + HEADER, left);
        long end = own + HEADER + left;
        if (only) {
            tailOffset += position - end;
            position = end;
            limit = own + pool.capacity(own);
            tail = own;
        } else {
            long next = Memory.getLong(head + NEXT);
            Memory.putLong(own + NEXT, next);
            Memory.putLong(next + PREVIOUS, own);
            Memory.putLong(own + END, end);
            Memory.putLong(own + OFFSET, sent);
        }
        Memory.putLong(own + PREVIOUS, 0);
        Memory.putLong(own + BORROWED, 0);
        head = own;
        start = own + HEADER;
        shared = 0;
    }

    // ---- sending

    /**
     * Returns the address of the first contiguous piece to be sent. Valid only after {@link #pieceLength} returned more
     * than 0.
     */
    public long pieceAddress() {
        LongReplyWriter first = next;
        return first != null && first.offset == sent ? first.bytes.pieceAddress() : start;
    }

    /** Returns the length of the first contiguous piece, or 0 if and only if nothing is waiting. */
    public int pieceLength() {
        if (discarding) {
            requireNotSuppressed();
            return 0;
        }
        return next == null ? chainPiece() : pieceBefore(next);
    }

    /** Like {@link #pieceLength}, but leaves out what was written after a {@link #mark} that is not sent yet. */
    public int pieceLengthBefore(long mark) {
        int length = pieceLength();
        return next != null && next.offset == sent ? length : Math.clamp(mark - sent, 0, length);
    }

    private int chainPiece() {
        return (int) ((head == tail ? position : Memory.getLong(head + END)) - start);
    }

    /** Returns the length of the next piece while a long reply waits: first what precedes it, then its own pieces. */
    private int pieceBefore(LongReplyWriter first) {
        if (first.offset > sent) {
            return (int) Math.min(chainPiece(), first.offset - sent);
        }
        int length = writeLong(first);
        if (length > 0 || ended) {
            return length;
        }
        first.close();
        ArrayDeque<LongReplyWriter> others = longReplies;
        if (others != null) {
            others.remove();
            next = others.peek();
        }
        return pieceLength();
    }

    /**
     * Lets a long reply write its next piece if the previous one is sent. Returns how many bytes can be sent, 0 at the
     * reply's end.
     */
    private int writeLong(LongReplyWriter reply) {
        if (reply.bytes.pieceLength() == 0) {
            writeSome(reply, 0);
        }
        return ended ? 0 : reply.bytes.pieceLength();
    }

    /**
     * Tells that the transport took some bytes of the first piece. Chunks that become empty are freed at once.
     *
     * @param bytes 0 to {@link #pieceLength}
     */
    public void sent(int bytes) {
        if (bytes < 0 || bytes > pieceLength()) {
            throw new IllegalArgumentException("sent " + bytes + " of " + pieceLength());
        }
        LongReplyWriter first = next;
        if (first != null && first.offset == sent) {
            first.bytes.sent(bytes);
            longPending -= bytes;
            return;
        }
        sent += bytes;
        start += bytes;
        if (head != tail && start == Memory.getLong(head + END)) {
            long next = Memory.getLong(head + NEXT);
            if (head == shared) {
                shared = 0;
            } else {
                drop(head);
            }
            Memory.putLong(next + PREVIOUS, 0);
            head = next;
            start = Memory.getLong(next + BORROWED) == 0 ? next + HEADER : Memory.getLong(next + HEADER);
        }
        if (head != tail || start != position || head == 0) {
            return;
        }
        if (head == shared) {
            begin(shared, sharedLimit);
            start = position;
        } else {
            release(head);
            clear();
        }
    }

    /** Returns exactly how many bytes are written but not sent; 0 after an overflow. */
    public long pendingBytes() {
        if (ended) {
            return 0;
        }
        return tailOffset + (discarding ? suppressedPosition : position) - sent + longPending;
    }

    /** Returns how many bytes were ever sent on this connection, without those of long replies. */
    public long sentBytes() {
        return sent;
    }

    /** Returns how many bytes of the pool this output holds. Any thread may call it. */
    public long ownedBytes() {
        return owned + longPending;
    }

    /** Appends a reply that is written as it is sent. It belongs to this output, which closes it. */
    public void append(LongReply reply, int protocol) {
        if (discarding) {
            reply.close();
            return;
        }
        ArrayDeque<LongReplyWriter> all = longReplies;
        if (all == null) {
            all = new ArrayDeque<>(2);
            longReplies = all;
            dropped = new ArrayList<>(2);
        }
        all.add(new LongReplyWriter(reply, tailOffset + position, pool, protocol));
        next = all.peek();
    }

    /** Whether a long reply was appended after a {@link #mark} and the bytes that begin its reply. */
    public boolean hasLongReplyBehind(long mark) {
        return next != null && Objects.requireNonNull(longReplies).getLast().offset > mark;
    }

    /** Has the newest long reply tell how many bytes it had, when it is complete or its client has gone. */
    public void whenLongReplyEnds(LongConsumer listener) {
        Objects.requireNonNull(longReplies).getLast().whenEnded(listener);
    }

    /** Whether a long reply is still to be sent, at least in part. */
    public boolean hasLongReply() {
        return next != null;
    }

    /**
     * Lets an {@linkplain LongReply#isUrgent urgent} long reply write {@code bytes} more, even if the client does not
     * read. They count as unsent.
     *
     * @return whether the reply may have more to write
     */
    public boolean hasten(int bytes) {
        if (next == null || longReplies == null) {
            return false;
        }
        for (LongReplyWriter reply : longReplies) {
            if (reply.isUrgent()) {
                writeSome(reply, reply.bytes.pendingBytes() + bytes);
                return true;
            }
        }
        return false;
    }

    private void writeSome(LongReplyWriter reply, long waiting) {
        longPending -= reply.bytes.pendingBytes();
        reply.writeSome(waiting);
        longPending += reply.bytes.pendingBytes();
        if (reply.bytes.overflowed() || longPending > pendingMax) {
            overflow();
        }
    }

    /**
     * Sets how many bytes may wait to be sent. A reply that exceeds the limit by more than a chunk overflows while it
     * is written. The session must notice smaller excesses itself.
     */
    public void limitPending(long bytes) {
        pendingMax = bytes;
    }

    /**
     * Whether the pool refused a chunk or too many bytes were waiting. Unsent bytes are lost, and the connection must
     * be closed.
     */
    public boolean overflowed() {
        return overflowed;
    }

    /** Frees all chunks of a closed connection, unsent bytes included. Whatever is written afterwards is dropped. */
    public void close() {
        resume();
        releaseOwn();
        end();
        closeDropped();
    }

    // ---- discarding

    /** Drops everything written until {@link #resume}. Lasts for one command; nothing may be sent meanwhile. */
    public void suppress() {
        if (!discarding) {
            suppressedPosition = position;
            suppressedLimit = limit;
            discarding = true;
            position = SINK.address();
            limit = SINK_LIMIT;
        }
    }

    /** Ends {@link #suppress}, if it is in force. */
    public void resume() {
        if (discarding && !ended) {
            discarding = false;
            position = suppressedPosition;
            limit = suppressedLimit;
        }
    }

    /** Whether written bytes are dropped, because the output is suppressed, overflowed or closed. */
    public boolean discarding() {
        return discarding;
    }

    // ---- writing

    /**
     * Returns the stream offset of the next byte, for {@link #truncate} within the same command. {@link #closeGap}
     * moves the bytes behind a gap, so marks behind it become invalid.
     */
    public long mark() {
        return discarding ? -1 : tailOffset + position;
    }

    public void truncate(long mark) {
        if (discarding || mark < 0) {
            return;
        }
        if (mark < sent || mark > tailOffset + position) {
            throw new IllegalArgumentException(
                    "mark " + mark + " (expected: " + sent + " to " + (tailOffset + position) + ")");
        }
        dropLongRepliesBehind(mark);
        while (tail != head && mark <= tailOffset + tail + HEADER) {
            long dropped = tail;
            tail = Memory.getLong(dropped + PREVIOUS);
            position = Memory.getLong(tail + END);
            tailOffset = Memory.getLong(tail + OFFSET) - (tail + HEADER);
            limit = tail == shared ? sharedLimit : tail + pool.capacity(tail);
            drop(dropped);
        }
        position = mark - tailOffset;
        if (head == tail && start == position && head != 0 && head != shared) {
            releaseOwn();
            clear();
        }
    }

    /**
     * Drops the long replies that were appended after a mark. A reply that begins at the mark was there before, since a
     * header precedes each reply. Dropped replies are closed when the turn ends: closing takes a lock, and the running
     * command may hold locks.
     */
    private void dropLongRepliesBehind(long mark) {
        if (longReplies == null) {
            return;
        }
        while (!longReplies.isEmpty() && longReplies.getLast().offset > mark) {
            LongReplyWriter last = longReplies.removeLast();
            longPending -= last.bytes.pendingBytes();
            dropped.add(last);
        }
        next = longReplies.peek();
    }

    private void closeDropped() {
        while (!dropped.isEmpty()) {
            dropped.removeLast().close();
        }
    }

    /** Makes room for {@code bytes} (at most {@link #MAX_RESERVE}) in one piece at {@link #position}. */
    void reserve(int bytes) {
        if (limit - position < bytes) {
            grow(bytes);
        }
    }

    /** Appends any number of bytes, over several chunks if need be. */
    public void write(long address, long length) {
        long from = address;
        long left = length;
        while (left > 0) {
            if (discarding) {
                return;
            }
            long n = Math.min(left, limit - position);
            Memory.copy(from, position, n);
            position += n;
            from += n;
            left -= n;
            if (left > 0) {
                grow(left);
            }
        }
    }

    /**
     * Appends bytes of an array, over several chunks if need be. Public for bytes that are encoded already, such as a
     * push message made once for many connections.
     */
    public void write(byte[] source, int offset, int length) {
        int from = offset;
        int left = length;
        while (left > 0) {
            if (discarding) {
                return;
            }
            int n = (int) Math.min(left, limit - position);
            Memory.copy(source, from, position, n);
            position += n;
            from += n;
            left -= n;
            if (left > 0) {
                grow(left);
            }
        }
    }

    /**
     * Writes a count into the gap that was left for it, and closes up the rest of the gap. Only the gap's own chunk is
     * changed.
     *
     * @param mark where the gap begins
     * @param gap its length, all of it in one chunk: room for the type, the digits of {@code n} and CRLF
     */
    void closeGap(long mark, int gap, int type, long n) {
        if (discarding || mark < 0) {
            return;
        }
        long chunk = chunkOf(mark);
        long at = addressOf(mark, chunk);
        long behind = Digits.line(at, type, n);
        int surplus = (int) (at + gap - behind);
        if (surplus == 0) {
            return;
        }
        long end = chunk == tail ? position : Memory.getLong(chunk + END);
        Memory.copy(at + gap, behind, end - (at + gap));
        if (next != null) {
            requireNoLongReplyBehind(mark);
        }
        if (chunk == tail) {
            position -= surplus;
            return;
        }
        Memory.putLong(chunk + END, end - surplus);
        for (long next = Memory.getLong(chunk + NEXT); next != tail; next = Memory.getLong(next + NEXT)) {
            Memory.putLong(next + OFFSET, Memory.getLong(next + OFFSET) - surplus);
        }
        tailOffset -= surplus;
    }

    /**
     * Sets {@link Deferral#FLAG} on the reply that the current command began at a {@link #mark}. Returns false if
     * nothing was written since.
     */
    public boolean flagAsDeferred(long mark) {
        if (mark < 0 || mark() <= mark) {
            return false;
        }
        long at = addressOf(mark, chunkOf(mark));
        Memory.putByte(at, Memory.getByte(at) | Deferral.FLAG);
        return true;
    }

    private long chunkOf(long mark) {
        long chunk = tail;
        while (chunk != head && addressOf(mark, chunk) < chunk + HEADER) {
            chunk = Memory.getLong(chunk + PREVIOUS);
        }
        return chunk;
    }

    private long addressOf(long mark, long chunk) {
        return chunk == tail ? mark - tailOffset : mark - Memory.getLong(chunk + OFFSET) + chunk + HEADER;
    }

    private void requireNoLongReplyBehind(long mark) {
        if (longReplies != null && longReplies.getLast().offset > mark) {
            throw new IllegalStateException("a long reply in an array of unknown length");
        }
    }

    /** Adds a chunk for the next {@code wanted} bytes, or for as many of them as a chunk can hold. */
    private void grow(long wanted) {
        if (discarding) {
            position = SINK.address();
            return;
        }
        long step = Math.clamp(pendingBytes() / 2, MIN_CHUNK, MAX_CHUNK);
        // 64 bytes more leave room for a large value's CRLF and the next reply's header.
        long size = Math.min(Math.max(wanted + HEADER + 64, step), Integer.MAX_VALUE & -4096);
        long chunk = pendingBytes() > pendingMax ? 0 : acquire((int) size);
        if (chunk == 0) {
            overflow();
        } else {
            link(chunk);
        }
    }

    /**
     * Appends bytes of a chunk of the store without copying them. More of the same reply must come before and after
     * them. Returns false, and appends nothing, if they must be copied.
     */
    boolean borrow(long lender, long address, int length) {
        if (discarding || pendingBytes() > pendingMax) {
            return false;
        }
        long chunk = acquire(HEADER + Long.BYTES);
        if (chunk == 0) {
            return false;
        }
        long behind = acquire(2 * MAX_RESERVE);
        if (behind == 0 || !pool.borrow(lender)) {
            release(chunk);
            if (behind != 0) {
                release(behind);
            }
            return false;
        }
        long offset = tailOffset + position;
        link(chunk);
        position = address + length;
        tailOffset = offset - address;
        link(behind);
        Memory.putLong(chunk + OFFSET, offset);
        Memory.putLong(chunk + BORROWED, lender);
        Memory.putLong(chunk + HEADER, address);
        owned += length;
        return true;
    }

    /** Frees a chunk that has left the chain, and gives back what it has borrowed. */
    private void drop(long chunk) {
        long lender = Memory.getLong(chunk + BORROWED);
        if (lender != 0) {
            owned -= Memory.getLong(chunk + END) - Memory.getLong(chunk + HEADER);
            pool.giveBack(lender);
        }
        release(chunk);
    }

    /** Makes an empty chunk of the pool the last of the chain. */
    private void link(long chunk) {
        long offset = tailOffset + position;
        if (tail == 0) {
            head = chunk;
            start = chunk + HEADER;
            offset = sent;
        } else {
            Memory.putLong(tail + NEXT, chunk);
            Memory.putLong(tail + END, position);
            Memory.putLong(tail + OFFSET, tailOffset + tail + HEADER);
        }
        Memory.putLong(chunk + PREVIOUS, tail);
        Memory.putLong(chunk + BORROWED, 0);
        tail = chunk;
        position = chunk + HEADER;
        limit = chunk + pool.capacity(chunk);
        tailOffset = offset - position;
    }

    /**
     * Allocates memory for a long reply to read from, counted as this output's. Returns 0 if the network memory budget
     * does not allow it.
     */
    public long acquire(int bytes) {
        long chunk = pool.acquire(bytes);
        if (chunk != 0) {
            owned += pool.capacity(chunk);
        }
        return chunk;
    }

    /** Frees memory from {@link #acquire(int)}. */
    public void release(long chunk) {
        owned -= pool.capacity(chunk);
        pool.release(chunk);
    }

    private void begin(long chunk, long end) {
        position = chunk + HEADER;
        limit = end;
        tailOffset = sent - position;
    }

    /** Drops all unsent bytes. The session must close the connection. */
    public void overflow() {
        releaseOwn();
        end();
        overflowed = true;
    }

    private void end() {
        clear();
        dropLongRepliesBehind(-1);
        ended = true;
        discarding = true;
        position = SINK.address();
        limit = SINK_LIMIT;
    }

    private void releaseOwn() {
        for (long chunk = head; chunk != 0; ) {
            long next = chunk == tail ? 0 : Memory.getLong(chunk + NEXT);
            if (chunk != shared) {
                drop(chunk);
            }
            chunk = next;
        }
    }

    private void clear() {
        head = 0;
        tail = 0;
        shared = 0;
        start = 0;
        position = 0;
        limit = 0;
        tailOffset = sent;
    }

    private void requireNotSuppressed() {
        if (discarding && !ended) {
            throw new IllegalStateException("sending while replies are suppressed");
        }
    }
}
