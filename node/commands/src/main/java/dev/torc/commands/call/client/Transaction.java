package dev.torc.commands.call.client;

import dev.torc.commands.call.spec.Arguments;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.BufferPool;

/**
 * The commands that a client has queued since MULTI. Belongs to the client's event loop.
 *
 * <p>Commands share buffers, because each buffer is counted in a budget that all loops write to. A buffer begins with
 * the address of the previous one, or 0.
 */
public final class Transaction {
    private static final int BUFFER_BYTES = 1024;

    /** A command of more bytes gets a buffer of its own, so that little of a shared one stays unused. */
    private static final int SHARING_BYTES_MAX = BUFFER_BYTES / 4;

    private final BufferPool pool;

    /** Address of the newest buffer, or 0. */
    private long buffer;

    /** The newest shared buffer is unused from this address to {@link #limit}. */
    private long position;

    private long limit;
    private long first;
    private long last;
    private int count;
    private long bytes;
    private boolean aborted;

    public Transaction(BufferPool pool) {
        this.pool = pool;
    }

    /** Queues a command. Returns false if there is no room. */
    public boolean add(Arguments arguments, CommandSpec spec, long keyHash) {
        long size = KeptRequest.size(arguments);
        long copy = size <= limit - position ? take(size) : takeFromNewBuffer(size);
        if (copy == 0) {
            return false;
        }
        KeptRequest.write(copy, arguments, spec, keyHash);
        if (first == 0) {
            first = copy;
        } else {
            KeptRequest.next(last, copy);
        }
        last = copy;
        count++;
        return true;
    }

    private long take(long size) {
        position += size;
        return position - size;
    }

    /** Returns the address of room for a command, or 0 if there is none. */
    private long takeFromNewBuffer(long size) {
        boolean shares = size <= SHARING_BYTES_MAX;
        long fresh = KeptRequest.acquire(pool, shares ? BUFFER_BYTES : Long.BYTES + size);
        if (fresh == 0) {
            return 0;
        }
        Memory.putLong(fresh, buffer);
        buffer = fresh;
        bytes += pool.capacity(fresh);
        if (!shares) {
            return fresh + Long.BYTES;
        }
        position = fresh + Long.BYTES;
        limit = fresh + BUFFER_BYTES;
        return take(size);
    }

    /** Returns the first {@link KeptRequest}, or 0. */
    public long first() {
        return first;
    }

    public int count() {
        return count;
    }

    /** Returns the network memory that the queue takes. From any thread. */
    public long bytes() {
        return bytes;
    }

    /** Whether a command was refused when it was queued, so that EXEC refuses all. */
    public boolean isAborted() {
        return aborted;
    }

    public void abort() {
        aborted = true;
    }

    /** Gives the queue's memory back. */
    public void free() {
        while (buffer != 0) {
            long previous = Memory.getLong(buffer);
            pool.release(buffer);
            buffer = previous;
        }
        position = 0;
        limit = 0;
        first = 0;
        last = 0;
        bytes = 0;
    }
}
