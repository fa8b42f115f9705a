package dev.torc.commands.data.stream;

import dev.torc.commands.call.Call;
import dev.torc.commands.data.collection.EntriesReply;
import dev.torc.protocol.reply.LongReply;
import dev.torc.protocol.reply.Reply;
import dev.torc.store.FrozenCollection;
import dev.torc.values.Collection;
import dev.torc.values.stream.Stream;

/**
 * Neighbouring entries of a stream as a reply. Many entries are sent in pieces, as {@link EntriesReply} does for other
 * collections.
 */
final class StreamReply implements LongReply {
    /** Approximate number of bytes that are written while the partition is locked. */
    private static final long PIECE = 64 << 10;

    private final FrozenCollection frozen;
    private final Stream stream = new Stream();
    private final boolean backwards;
    private int from;
    private int to;

    private StreamReply(FrozenCollection frozen, int from, int to, boolean backwards) {
        this.frozen = frozen;
        this.from = from;
        this.to = to;
        this.backwards = backwards;
    }

    /**
     * Writes entries. The caller has already written the header.
     *
     * @param from first position
     * @param to position after the last entry
     * @param backwards whether the last entry comes first
     */
    static void write(Call call, Stream stream, int from, int to, boolean backwards) {
        Reply reply = call.reply();
        Collection rows = stream.rows();
        if (!EntriesReply.isSentInPieces(call, rows, to - from)) {
            write(reply, stream, from, to, backwards);
        } else if (!reply.output().discarding()) {
            FrozenCollection frozen = EntriesReply.freeze(call, call.key(), rows, from, to, backwards);
            reply.output().append(new StreamReply(frozen, from, to, backwards), reply.isResp3() ? 3 : 2);
        }
    }

    /** Writes entries at once. */
    static void write(Reply reply, Stream stream, int from, int to, boolean backwards) {
        for (int i = 0; i < to - from; i++) {
            EntryReplies.entry(reply, stream.entry(backwards ? to - 1 - i : from + i));
        }
    }

    @Override
    public boolean writeNext(Reply reply) {
        if (from == to) {
            return false;
        }
        frozen.read(rows -> {
            stream.open(rows);
            int n = Math.clamp(PIECE / (rows.packedLength() / rows.count() + 1), 1, to - from);
            if (backwards) {
                write(reply, stream, to - n, to, true);
                to -= n;
            } else {
                write(reply, stream, from, from + n, false);
                from += n;
            }
        });
        return true;
    }

    @Override
    public boolean isUrgent() {
        return EntriesReply.holdsMuch(frozen);
    }

    @Override
    public void close() {
        frozen.close();
    }
}
