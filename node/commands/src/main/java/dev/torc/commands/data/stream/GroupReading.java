package dev.torc.commands.data.stream;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.KeyWaiter;
import dev.torc.protocol.reply.ErrorReply;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.values.stream.Group;
import dev.torc.values.stream.Pending;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * XREADGROUP. With {@code >} it delivers entries that no consumer of the group has got yet, and these become pending.
 * With an id it repeats the consumer's own pending entries. It can wait for new entries.
 */
final class GroupReading implements KeyWaiter {
    private final ReadOptions options;

    /** For each key, the id after which pending entries are wanted, or null for new entries. */
    private final @Nullable StreamId[] after;

    /** The opened stream if the command has one key; null if it has several. */
    private @Nullable Stream onlyOne;

    /** The name of the group, once the command waits. */
    private @Nullable ByteBuffer awaitedGroup;

    private GroupReading(ReadOptions options) {
        this.options = options;
        this.after = new StreamId[options.keys];
    }

    static void read(Call call) {
        ReadOptions options = ReadOptions.read(call, true);
        if (options == null) {
            return;
        }
        GroupReading reading = new GroupReading(options);
        if (reading.readIds(call) && !reading.reply(call)) {
            if (options.timeoutMs == ReadOptions.NO_WAIT) {
                call.reply().nullArray();
            } else {
                reading.awaitedGroup = ByteBuffer.wrap(call.bytes(options.group));
                call.await(Record.STREAM, options.firstKey, options.keys, options.timeoutMs, reading);
            }
        }
    }

    private boolean readIds(Call call) {
        for (int i = 0; i < options.keys; i++) {
            int key = options.firstKey + i;
            Stream stream = call.openStream(call.key(key), Access.READ);
            if (stream == null) {
                return false;
            }
            if (!open(call, stream)) {
                call.reply()
                        .error("NOGROUP No such key '" + call.textToZero(key) + "' or consumer group '"
                                + call.textToZero(options.group) + "' in XREADGROUP with GROUP option");
                return false;
            }
            int argument = options.firstId() + i;
            if (call.is(argument, "$")) {
                call.reply().error(StreamErrors.DOLLAR_OF_XREADGROUP);
                return false;
            }
            if (!call.is(argument, ">")) {
                after[i] = Ids.one(call, argument);
                if (after[i] == null) {
                    return false;
                }
            }
            onlyOne = options.keys == 1 ? stream : null;
        }
        return true;
    }

    private boolean open(Call call, Stream stream) {
        return stream.exists() && stream.group().open(call.address(options.group), call.length(options.group));
    }

    /** Replies with the entries of all streams that have any. Returns false, without a reply, if none has. */
    private boolean reply(Call call) {
        int found = 0;
        long begin = call.reply().beginDeferred();
        for (int i = 0; i < options.keys; i++) {
            int key = options.firstKey + i;
            Stream stream = onlyOne == null ? call.openStream(call.key(key), Access.PEEK) : onlyOne;
            if (stream == null || onlyOne == null && !open(call, stream)) {
                continue; // readIds() has refused missing streams and groups
            }
            StreamId behind = after[i];
            if (behind == null && !hasNew(stream)) {
                continue;
            }
            long consumer = Consumers.asking(call, key, stream.group(), options.group + 1);
            ReadOptions.header(call, key);
            if (behind == null) {
                deliver(call, stream, consumer, options.count);
            } else {
                history(call, stream, consumer, behind);
            }
            found++;
        }
        return ReadOptions.end(call, begin, found);
    }

    private static boolean hasNew(Stream stream) {
        return stream.topId().compareTo(stream.group().lastDelivered()) > 0;
    }

    /** Delivers the consumer's pending entries again. Of deleted entries only the id is shown. */
    private void history(Call call, Stream stream, long consumer, StreamId behind) {
        Group group = stream.group();
        int from = behind.equals(StreamId.MAX)
                ? group.endOfPendingOf(consumer)
                : group.firstPendingOf(consumer, behind.next());
        int n = (int) Math.min(group.endOfPendingOf(consumer) - from, options.count);
        call.reply().array(n);
        for (int i = from; i < from + n; i++) {
            StreamId id = group.idOfPendingOf(i);
            Pending pending = group.pending(id);
            if (stream.contains(id) && pending != null) {
                EntryReplies.entry(call.reply(), stream, id);
                group.put(new Pending(id, consumer, call.nowMs(), pending.deliveries() + 1), pending);
            } else {
                call.reply().array(2);
                EntryReplies.id(call.reply(), id);
                call.reply().nullArray();
            }
        }
    }

    private void deliver(Call call, Stream stream, long consumer, long count) {
        Group group = stream.group();
        int position = stream.from(group.lastDelivered().next());
        int n = (int) Math.min(stream.end() - position, count);
        call.reply().array(n);
        EntryReplies.entries(call.reply(), stream, position, position + n);
        StreamId last = group.lastDelivered();
        long read = group.entriesRead();
        for (int i = 0; i < n; i++) {
            last = stream.id(position);
            read = Progress.withNext(stream, read, last);
            if (!options.noAck) {
                int end = stream.end();
                group.put(new Pending(last, consumer, call.nowMs(), 1));
                position += stream.end() - end; // rows of pending entries come before the entries
            }
            position++;
        }
        group.set(call.address(options.group), call.length(options.group), last, read);
    }

    @Override
    public boolean ready(Call call, int key) {
        Stream stream = call.openStream(call.key(key), Access.WRITE);
        if (stream == null) {
            return false;
        }
        if (!open(call, stream)) {
            call.reply().error(StreamErrors.GROUP_GONE);
            return true;
        }
        if (!hasNew(stream)) {
            return false;
        }
        ReadOptions.one(call);
        ReadOptions.header(call, key);
        deliver(
                call,
                stream,
                Consumers.asking(call, key, stream.group(), options.group + 1),
                options.countAfterWaiting());
        return true;
    }

    @Override
    public ErrorReply errorWithoutKey() {
        return StreamErrors.STREAM_GONE;
    }

    @Override
    public @Nullable ByteBuffer awaited(int key) {
        return awaitedGroup;
    }
}
