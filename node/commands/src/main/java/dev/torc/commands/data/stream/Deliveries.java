package dev.torc.commands.data.stream;

import dev.torc.commands.call.Call;
import dev.torc.protocol.reply.Reply;
import dev.torc.values.stream.Group;
import dev.torc.values.stream.Pending;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;
import java.util.ArrayList;
import java.util.List;

/** Hands the entries of one stream to a consumer of its open group, for XREADGROUP. */
final class Deliveries {
    private Deliveries() {}

    /** Returns whether the stream has entries that no consumer of the group has got yet. */
    static boolean hasNew(Stream stream) {
        return stream.topId().compareTo(stream.group().lastDelivered()) > 0;
    }

    /** Returns when the first pending entry will have been idle for so long, or {@link Long#MAX_VALUE}. */
    static long claimableAtMs(Stream stream, long minIdleMs) {
        Group group = stream.group();
        for (int i = group.firstQueued(), end = group.endOfQueue(); i < end; i++) {
            StreamId id = group.queued(i);
            Pending pending = stream.contains(id) ? group.pending(id) : null;
            if (pending != null) {
                return claimableAtMs(pending, minIdleMs);
            }
        }
        return Long.MAX_VALUE;
    }

    private static long claimableAtMs(Pending pending, long minIdleMs) {
        long atMs = Math.max(0, pending.deliveredMs()) + minIdleMs;
        return minIdleMs == 0 ? 0 : atMs < 0 ? Long.MAX_VALUE : atMs;
    }

    /** Delivers the consumer's pending entries again. Of deleted entries only the id is shown. */
    static void history(Call call, Stream stream, long consumer, StreamId behind, long count) {
        Group group = stream.group();
        int from = behind.equals(StreamId.MAX)
                ? group.endOfPendingOf(consumer)
                : group.firstPendingOf(consumer, behind.next());
        int n = (int) Math.min(group.endOfPendingOf(consumer) - from, count);
        call.reply().array(n);
        for (int i = from; i < from + n; i++) {
            StreamId id = group.idOfPendingOf(i);
            Pending pending = group.pending(id);
            if (stream.contains(id) && pending != null) {
                EntryReplies.entry(call.reply(), stream, id);
                group.put(pending.delivered(consumer, call.nowMs()), pending);
            } else {
                call.reply().array(2);
                EntryReplies.id(call.reply(), id);
                call.reply().nullArray();
            }
        }
    }

    /** Delivers the pending entries that the option CLAIM asks for, and then new ones. */
    static void deliver(Call call, Stream stream, long consumer, ReadOptions options) {
        Group group = stream.group();
        List<Pending> claimed = options.claims() ? claimable(call, stream, options) : List.of();
        int fresh = hasNew(stream)
                ? stream.end() - stream.from(group.lastDelivered().next())
                : 0;
        fresh = (int) Math.min(fresh, options.count - claimed.size());
        call.reply().array(claimed.size() + fresh);
        for (Pending pending : claimed) {
            long idleMs = Math.max(0, call.nowMs() - pending.deliveredMs());
            show(call.reply(), stream, stream.from(pending.id()), idleMs, pending.deliveries());
            group.put(pending.delivered(consumer, call.nowMs()), pending);
        }
        if (fresh > 0) {
            deliverNew(call, stream, consumer, fresh, options);
        }
        if (!claimed.isEmpty() || !options.noAck) {
            Consumers.gotEntries(call, group, consumer, options.group + 1);
        }
        stream.rows().countAs(1);
    }

    /** Returns the pending entries that are idle for long enough, the oldest first. Deleted ones are passed over. */
    private static List<Pending> claimable(Call call, Stream stream, ReadOptions options) {
        Group group = stream.group();
        List<Pending> found = new ArrayList<>();
        for (int i = group.firstQueued(), end = group.endOfQueue(); i < end && found.size() < options.count; i++) {
            Pending pending = group.pending(group.queued(i));
            if (pending == null || claimableAtMs(pending, options.minIdleMs) > call.nowMs()) {
                break;
            }
            if (stream.contains(pending.id())) {
                found.add(pending);
            }
        }
        return found;
    }

    private static void deliverNew(Call call, Stream stream, long consumer, int count, ReadOptions options) {
        Group group = stream.group();
        int position = stream.from(group.lastDelivered().next());
        for (int i = position; i < position + count; i++) {
            if (options.claims()) {
                show(call.reply(), stream, i, 0, 0);
            } else {
                EntryReplies.entry(call.reply(), stream.entry(i));
            }
        }
        StreamId last = group.lastDelivered();
        long read = group.entriesRead();
        for (int i = 0; i < count; i++) {
            StreamId next = stream.id(position);
            read = GroupLag.withNext(stream, read, last, next, i == 0);
            last = next;
            if (!options.noAck) {
                int end = stream.end();
                group.put(new Pending(last, consumer, call.nowMs(), 1));
                position += stream.end() - end; // rows of pending entries come before the entries
            }
            position++;
        }
        group.set(call.address(options.group), call.length(options.group), last, read);
    }

    /** Writes an entry as CLAIM shows it: with its idle time, and the number of its earlier deliveries. */
    private static void show(Reply reply, Stream stream, int position, long idleMs, long deliveries) {
        reply.array(4);
        EntryReplies.idAndFields(reply, stream.entry(position));
        reply.integer(idleMs);
        reply.integer(deliveries);
    }
}
