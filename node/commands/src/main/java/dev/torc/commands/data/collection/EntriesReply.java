package dev.torc.commands.data.collection;

import dev.torc.commands.call.Call;
import dev.torc.protocol.reply.LongReply;
import dev.torc.protocol.reply.Reply;
import dev.torc.store.FrozenCollection;
import dev.torc.store.hashing.Key;
import dev.torc.values.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Replies with consecutive entries of a collection. Many entries are sent in pieces while the client reads, from the
 * collection as it was when the command ran. So they lock the partition and keep the event loop busy only for moments,
 * and are never in memory together.
 */
public final class EntriesReply implements LongReply {
    /** About how many bytes a reply needs to be sent in pieces. */
    private static final long LONG_BYTES = 256 << 10;

    /**
     * When writers have replaced more bytes than this in collections that replies read from, the replies move to their
     * clients' buffers, which are limited.
     */
    private static final long HELD_BYTES_MAX = 64 << 20;

    /** Writes one entry's part of a reply. */
    @FunctionalInterface
    public interface EntryWriter {
        void write(Reply to, Collection from, long entry);
    }

    private final FrozenCollection entries;
    private final int from;
    private final int to;
    private final boolean backwards;
    private final EntryWriter writer;

    private EntriesReply(FrozenCollection entries, int from, int to, boolean backwards, EntryWriter writer) {
        this.entries = entries;
        this.from = from;
        this.to = to;
        this.backwards = backwards;
        this.writer = writer;
    }

    /**
     * Writes entries behind a header that the handler has written.
     *
     * @param key the collection's key
     * @param from the first position
     * @param to the position behind the last
     * @param backwards whether the last entry comes first
     * @param writer must not keep the call, because it may run after the command
     */
    public static void write(
            Call call, Key key, Collection of, int from, int to, boolean backwards, EntryWriter writer) {
        Reply reply = call.reply();
        if (isSentInPieces(call, of, to - from)) {
            if (!reply.output().discarding()) {
                FrozenCollection entries = freeze(call, key, of, from, to, backwards);
                reply.output().append(new EntriesReply(entries, from, to, backwards, writer), reply.isResp3() ? 3 : 2);
            }
            return;
        }
        write(reply, of, from, to, backwards, writer);
    }

    /** Whether so many entries of a collection are sent in pieces. */
    public static boolean isSentInPieces(Call call, Collection of, long entries) {
        return of.isLarge() && !of.isHiding() && isLong(of, entries) && !call.isResumed();
    }

    /** Returns the current entries of a large collection, which later writes do not change. */
    public static FrozenCollection freeze(Call call, Key key, Collection of, int from, int to, boolean backwards) {
        return new FrozenCollection(
                call.partition(key), of, from, to, backwards, call.keyspace().pages());
    }

    /** Writes all entries. */
    public static void write(Call call, Key key, Collection of, EntryWriter writer) {
        write(call, key, of, 0, of.count(), false, writer);
    }

    /** Whether so many entries have many bytes. */
    static boolean isLong(Collection of, long entries) {
        return entries > 0 && entries > LONG_BYTES / (of.packedLength() / of.count());
    }

    private static void write(Reply reply, Collection of, int from, int to, boolean backwards, EntryWriter writer) {
        if (backwards) {
            for (int i = to - 1; i >= from; i--) {
                writer.write(reply, of, of.entry(i));
            }
        } else {
            for (int i = from; i < to; i++) {
                writer.write(reply, of, of.entry(i));
            }
        }
    }

    @Override
    public boolean writeNext(Reply reply) {
        @Nullable Collection piece = entries.next();
        if (piece == null) {
            return false;
        }
        int first = entries.first();
        int start = Math.max(from - first, 0);
        int end = Math.min(to - first, piece.count());
        write(reply, piece, start, end, backwards, writer);
        return true;
    }

    @Override
    public boolean isUrgent() {
        return holdsMuch(entries);
    }

    /** Whether writers have replaced so much that replies should soon stop reading from the collection. */
    public static boolean holdsMuch(FrozenCollection entries) {
        return entries.heldBytes() > HELD_BYTES_MAX;
    }

    @Override
    public void close() {
        entries.close();
    }
}
