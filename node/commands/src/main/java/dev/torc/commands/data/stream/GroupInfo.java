package dev.torc.commands.data.stream;

import dev.torc.commands.call.Call;
import dev.torc.protocol.reply.Reply;
import dev.torc.values.stream.Group;
import dev.torc.values.stream.Pending;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;
import java.util.OptionalLong;

/** XINFO GROUPS and XINFO CONSUMERS, and the groups in XINFO STREAM FULL. */
final class GroupInfo {
    private GroupInfo() {}

    private static void name(Reply reply, Group group, int position) {
        reply.bulk("name");
        reply.bulk(group.nameAt(position), group.nameLengthAt(position));
    }

    private static void progress(Reply reply, Stream stream, Group group) {
        reply.bulk("entries-read");
        if (group.entriesRead() == Group.UNKNOWN) {
            reply.nullValue();
        } else {
            reply.integer(group.entriesRead());
        }
        reply.bulk("lag");
        OptionalLong lag = GroupLag.lag(stream, group);
        if (lag.isPresent()) {
            reply.integer(lag.getAsLong());
        } else {
            reply.nullValue();
        }
    }

    private static int pending(Group group) {
        return group.endOfPending() - group.firstPending(StreamId.MIN);
    }

    private static int pendingOf(Group group, long consumer) {
        return group.endOfPendingOf(consumer) - group.firstPendingOf(consumer, StreamId.MIN);
    }

    static void groups(Call call) {
        Stream stream = StreamCommands.existing(StreamCommands.read(call));
        Reply reply = call.reply();
        int first = Group.first(stream);
        int end = Group.end(stream);
        reply.array(end - first);
        for (int i = first; i < end; i++) {
            Group group = stream.group().open(i);
            reply.map(6);
            name(reply, group, i);
            reply.field("consumers", group.endOfConsumers() - group.firstConsumer());
            reply.field("pending", pending(group));
            EntryReplies.field(reply, "last-delivered-id", group.lastDelivered());
            progress(reply, stream, group);
        }
    }

    static void consumers(Call call) {
        Stream stream = StreamCommands.existing(StreamCommands.read(call));
        Group group = stream.group();
        if (!group.open(call.address(3), call.length(3))) {
            throw Groups.noGroup(call);
        }
        Reply reply = call.reply();
        int first = group.firstConsumer();
        int end = group.endOfConsumers();
        reply.array(end - first);
        for (int i = first; i < end; i++) {
            reply.map(4);
            name(reply, group, i);
            reply.field("pending", pendingOf(group, group.consumer(i)));
            reply.field("idle", Math.max(0, call.nowMs() - group.seenMs(i)));
            reply.bulk("inactive");
            long activeMs = group.activeMs(i);
            reply.integer(activeMs == Group.NEVER ? -1 : Math.max(0, call.nowMs() - activeMs));
        }
    }

    /** @param count maximum number of pending entries to show for each group and consumer */
    static void full(Reply reply, Stream stream, long count) {
        int first = Group.first(stream);
        int end = Group.end(stream);
        reply.bulk("groups");
        reply.array(end - first);
        for (int i = first; i < end; i++) {
            Group group = stream.group().open(i);
            reply.map(8);
            name(reply, group, i);
            EntryReplies.field(reply, "last-delivered-id", group.lastDelivered());
            progress(reply, stream, group);
            reply.field("pel-count", pending(group));
            reply.field("nacked-count", group.releasedCount());
            pendingOfGroup(reply, group, count);
            reply.bulk("consumers");
            int firstConsumer = group.firstConsumer();
            int endOfConsumers = group.endOfConsumers();
            reply.array(endOfConsumers - firstConsumer);
            for (int consumer = firstConsumer; consumer < endOfConsumers; consumer++) {
                consumer(reply, group, consumer, count);
            }
        }
    }

    private static void pendingOfGroup(Reply reply, Group group, long count) {
        int first = group.firstPending(StreamId.MIN);
        int n = (int) Math.min(pending(group), count);
        reply.bulk("pending");
        reply.array(n);
        for (int i = first; i < first + n; i++) {
            Pending pending = group.pending(i);
            reply.array(4);
            EntryReplies.id(reply, pending.id());
            Consumers.name(reply, group, pending);
            reply.integer(pending.deliveredMs());
            reply.integer(pending.deliveries());
        }
    }

    private static void consumer(Reply reply, Group group, int position, long count) {
        long consumer = group.consumer(position);
        reply.map(5);
        name(reply, group, position);
        reply.field("seen-time", group.seenMs(position));
        reply.field("active-time", group.activeMs(position));
        reply.field("pel-count", pendingOf(group, consumer));
        int first = group.firstPendingOf(consumer, StreamId.MIN);
        int n = (int) Math.min(pendingOf(group, consumer), count);
        reply.bulk("pending");
        reply.array(n);
        for (int i = first; i < first + n; i++) {
            Pending pending = group.pending(group.idOfPendingOf(i));
            if (pending != null) {
                reply.array(3);
                EntryReplies.id(reply, pending.id());
                reply.integer(pending.deliveredMs());
                reply.integer(pending.deliveries());
            }
        }
    }
}
