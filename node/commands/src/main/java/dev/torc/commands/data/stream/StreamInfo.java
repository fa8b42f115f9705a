package dev.torc.commands.data.stream;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import dev.torc.values.stream.Group;
import dev.torc.values.stream.Stream;
import java.util.Locale;

/** XINFO STREAM, with FULL and without. */
final class StreamInfo {
    private static final long COUNT = 10;

    private StreamInfo() {}

    static void show(Call call) {
        Stream stream = StreamCommands.existing(StreamCommands.read(call));
        boolean full = call.count() > 3;
        long count = COUNT;
        if (full) {
            boolean hasCount = call.count() == 6 && call.is(4, "count");
            if (!call.is(3, "full") || call.count() != 4 && !hasCount) {
                throw new CommandException(
                        Errors.wrongSubcommandArity(call.text(1), call.text(0).toUpperCase(Locale.ROOT)));
            }
            count = hasCount && call.requireInteger(5) >= 0 ? call.integer(5) : COUNT;
        }
        Reply reply = call.reply();
        reply.map(full ? 15 : 16);
        facts(call, stream);
        Idempotency.describe(call, stream);
        if (full) {
            entries(reply, stream, count == 0 ? Long.MAX_VALUE : count);
            GroupInfo.full(reply, stream, count == 0 ? Long.MAX_VALUE : count);
            return;
        }
        reply.field("groups", Group.end(stream) - Group.first(stream));
        reply.bulk("first-entry");
        entry(reply, stream, stream.first());
        reply.bulk("last-entry");
        entry(reply, stream, stream.end() - 1);
    }

    private static void facts(Call call, Stream stream) {
        Reply reply = call.reply();
        int length = stream.length();
        reply.field("length", length);
        long blocks = blocks(stream.entriesAdded() - length, length, StreamCommands.blockEntries(call, stream));
        reply.field("radix-tree-keys", blocks);
        reply.field("radix-tree-nodes", Math.max(1, 2 * blocks));
        EntryReplies.field(reply, "last-generated-id", stream.lastId());
        EntryReplies.field(reply, "max-deleted-entry-id", stream.maxDeletedId());
        reply.field("entries-added", stream.entriesAdded());
        EntryReplies.field(reply, "recorded-first-entry-id", stream.firstId());
    }

    /** Estimates how many blocks Redis would keep the stream in. */
    private static long blocks(long removed, long length, long blockEntries) {
        return length == 0 ? 0 : (removed + length - 1) / blockEntries - removed / blockEntries + 1;
    }

    private static void entry(Reply reply, Stream stream, int position) {
        if (stream.length() == 0) {
            reply.nullValue();
        } else {
            EntryReplies.entry(reply, stream.entry(position));
        }
    }

    private static void entries(Reply reply, Stream stream, long count) {
        int n = (int) Math.min(stream.length(), count);
        reply.bulk("entries");
        reply.array(n);
        int first = stream.first();
        StreamReply.write(reply, stream, first, first + n, false);
    }
}
