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
        reply.bulk("groups");
        reply.integer(Group.end(stream) - Group.first(stream));
        reply.bulk("first-entry");
        entry(reply, stream, stream.first());
        reply.bulk("last-entry");
        entry(reply, stream, stream.end() - 1);
    }

    private static void facts(Call call, Stream stream) {
        Reply reply = call.reply();
        int length = stream.length();
        reply.bulk("length");
        reply.integer(length);
        long blocks = blocks(stream.entriesAdded() - length, length, StreamCommands.blockEntries(call, stream));
        reply.bulk("radix-tree-keys");
        reply.integer(blocks);
        reply.bulk("radix-tree-nodes");
        reply.integer(Math.max(1, 2 * blocks));
        reply.bulk("last-generated-id");
        EntryReplies.id(reply, stream.lastId());
        reply.bulk("max-deleted-entry-id");
        EntryReplies.id(reply, stream.maxDeletedId());
        reply.bulk("entries-added");
        reply.integer(stream.entriesAdded());
        reply.bulk("recorded-first-entry-id");
        EntryReplies.id(reply, stream.firstId());
    }

    /** Estimates how many blocks Redis would keep the stream in. */
    private static long blocks(long removed, long length, long blockEntries) {
        if (length == 0 || blockEntries <= 0) {
            return Math.min(length, 1);
        }
        return (removed + length - 1) / blockEntries - removed / blockEntries + 1;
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
        EntryReplies.entries(reply, stream, first, first + n);
    }
}
