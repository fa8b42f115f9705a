package dev.torc.proxy.link;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.CommandTable;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.BufferPool;
import dev.torc.protocol.reply.Bytes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The requests that a client's session has not answered, kept so that another session can run them. */
public final class PendingRequests {
    /** Most unanswered bytes that a node gets, unless one request is larger. */
    private static final int WINDOW_BYTES = 1 << 20;

    private static final int ENTRY_BYTES = 2 * Long.BYTES;

    /** Covers the names of any command and subcommand, with their headers. */
    private static final int NAMES_BYTES = 96;

    private final Bytes bytes;

    /** For each request, its length and its time of arrival. */
    private final Bytes entries;

    private int sentBytes;
    private int doubtful;

    public PendingRequests(BufferPool pool) {
        bytes = new Bytes(pool);
        entries = new Bytes(pool);
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    public boolean isFull() {
        return bytes.length() >= WINDOW_BYTES;
    }

    public int count() {
        return entries.length() / ENTRY_BYTES;
    }

    public Bytes bytes() {
        return bytes;
    }

    /** Returns false if there is no memory for the request. */
    public boolean add(long address, int length, long nowNs) {
        if (!entries.reserve(ENTRY_BYTES) || !bytes.append(address, length)) {
            return false;
        }
        Memory.putLong(entries.room(), length);
        Memory.putLong(entries.room() + Long.BYTES, nowNs);
        entries.added(ENTRY_BYTES);
        return true;
    }

    private int length(int index) {
        return Memory.getInt(entries.first() + (long) Objects.checkIndex(index, count()) * ENTRY_BYTES);
    }

    public long firstArrivalNs() {
        Objects.checkIndex(0, count());
        return Memory.getLong(entries.first() + Long.BYTES);
    }

    /** Returns the first request's command or subcommand, or null if it is unknown. */
    public @Nullable CommandSpec firstCommand(CommandTable<?> commands) {
        String[] lines =
                Memory.toLatin1(bytes.first(), Math.min(length(0), NAMES_BYTES)).split("\r\n", -1);
        CommandSpec spec = commands.lookup(lines[2]);
        return spec != null && spec.hasSubcommands() && lines.length > 4 ? spec.subcommand(lines[4]) : spec;
    }

    public void removeFirst() {
        int length = length(0);
        bytes.drop(length);
        entries.drop(ENTRY_BYTES);
        sentBytes = Math.max(0, sentBytes - length);
        doubtful = Math.max(0, doubtful - 1);
    }

    /** Replaces the first request while none is sent. Returns false if there is no memory. */
    public boolean replaceFirst(byte[] request) {
        bytes.drop(length(0));
        Memory.putLong(entries.first(), request.length);
        return bytes.prepend(request);
    }

    public long unsentAddress() {
        return bytes.first() + sentBytes;
    }

    public int unsentBytes() {
        return bytes.length() - sentBytes;
    }

    public void sent(int length) {
        sentBytes += length;
    }

    public boolean isAnySent() {
        return sentBytes > 0;
    }

    /** Returns how many of the first requests a lost session may have run. */
    public int doubtful() {
        return doubtful;
    }

    /** Makes all requests unsent again. */
    public void rewind(boolean mayHaveRun) {
        for (int i = 0; mayHaveRun && i < count() && sentBytes >= length(i); i++) {
            sentBytes -= length(i);
            doubtful = Math.max(doubtful, i + 1);
        }
        sentBytes = 0;
    }

    public void clear() {
        bytes.release();
        entries.release();
        sentBytes = 0;
        doubtful = 0;
    }
}
