package dev.torc.commands.data.stream;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import dev.torc.values.stream.Group;
import dev.torc.values.stream.Pending;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;
import java.util.List;
import java.util.stream.IntStream;

/** XACK and XPENDING. */
final class PendingEntries {
    private static final int GROUP = 2;

    private PendingEntries() {}

    static void acknowledge(Call call) {
        Stream stream = StreamCommands.write(call);
        if (!stream.exists() || !stream.group().open(call.address(GROUP), call.length(GROUP))) {
            call.reply().integer(0);
            return;
        }
        List<StreamId> ids = Ids.all(call, GROUP + 1, call.count());
        int acknowledged = 0;
        for (StreamId id : ids) {
            Pending pending = stream.group().pending(id);
            if (pending != null) {
                stream.group().remove(pending);
                acknowledged++;
            }
        }
        stream.rows().countAs(acknowledged);
        call.reply().integer(acknowledged);
    }

    static void show(Call call) {
        Query query = call.count() > GROUP + 1 ? Query.read(call) : null;
        Stream stream = StreamCommands.read(call);
        openGroup(call, stream);
        if (query == null) {
            summary(call.reply(), stream.group());
        } else {
            list(call, stream.group(), query);
        }
    }

    /** Opens the group whose name follows the command's key. The stream and the group must exist. */
    static void openGroup(Call call, Stream stream) {
        if (!stream.exists() || !stream.group().open(call.address(GROUP), call.length(GROUP))) {
            throw new CommandException("NOGROUP No such key '" + call.textToZero(1) + "' or consumer group '"
                    + call.textToZero(GROUP) + "'");
        }
    }

    private static void summary(Reply reply, Group group) {
        int first = group.firstPending(StreamId.MIN);
        int end = group.endOfPending();
        reply.array(4);
        reply.integer(end - first);
        if (first == end) {
            reply.nullValue();
            reply.nullValue();
            reply.nullArray();
            return;
        }
        EntryReplies.id(reply, group.pending(first).id());
        EntryReplies.id(reply, group.pending(end - 1).id());
        long begin = reply.beginDeferred();
        int shown = 0;
        for (int i : candidates(group, first, end)) {
            long consumer = group.consumer(i);
            int pending = group.endOfPendingOf(consumer) - group.firstPendingOf(consumer, StreamId.MIN);
            if (pending > 0) {
                reply.array(2);
                reply.bulk(group.nameAt(i), group.nameLengthAt(i));
                reply.bulkInteger(pending);
                shown++;
            }
        }
        reply.endArray(begin, shown);
    }

    /**
     * Returns the positions of the consumers that may have pending entries, in ascending order. Groups collect
     * consumers that have left long ago, so it walks the pending entries if these are fewer.
     */
    private static int[] candidates(Group group, int firstPending, int endOfPending) {
        int first = group.firstConsumer();
        int end = group.endOfConsumers();
        if (end - first <= endOfPending - firstPending) {
            return IntStream.range(first, end).toArray();
        }
        return IntStream.range(firstPending, endOfPending)
                .mapToLong(i -> group.pending(i).consumer())
                .filter(consumer -> consumer != group.released())
                .distinct()
                .mapToInt(group::positionOf)
                .sorted()
                .toArray();
    }

    private static void list(Call call, Group group, Query query) {
        Reply reply = call.reply();
        long consumer = Group.NOBODY;
        if (query.consumer > 0) {
            consumer = group.consumer(call.address(query.consumer), call.length(query.consumer));
            if (consumer == Group.NOBODY) {
                reply.array(0);
                return;
            }
        }
        boolean ofAll = consumer == Group.NOBODY;
        int end = ofAll ? group.endOfPending() : group.endOfPendingOf(consumer);
        int first = ofAll ? group.firstPending(query.start) : group.firstPendingOf(consumer, query.start);
        long begin = reply.beginDeferred();
        int shown = 0;
        for (int i = first; i < end && shown < query.count; i++) {
            Pending pending = ofAll ? group.pending(i) : group.pending(group.idOfPendingOf(i));
            if (pending == null || pending.id().compareTo(query.end) > 0) {
                break;
            }
            long idleMs = call.nowMs() - pending.deliveredMs();
            boolean isReleased = pending.consumer() == group.released();
            if (isReleased || query.minIdleMs == 0 || idleMs >= query.minIdleMs) {
                reply.array(4);
                EntryReplies.id(reply, pending.id());
                Consumers.name(reply, group, pending);
                reply.integer(isReleased ? -1 : Math.max(0, idleMs));
                reply.integer(pending.deliveries());
                shown++;
            }
        }
        reply.endArray(begin, shown);
    }

    /**
     * The pending entries that XPENDING lists.
     *
     * @param consumer argument with the name of their consumer, or 0 for all consumers
     */
    private record Query(StreamId start, StreamId end, long count, long minIdleMs, int consumer) {
        /** Returns the command's query. */
        static Query read(Call call) {
            int first = GROUP + 1;
            if (call.count() < first + 3 || call.count() > first + 6) {
                throw new CommandException(Errors.SYNTAX);
            }
            long minIdleMs = 0;
            if (call.is(first, "idle")) {
                minIdleMs = call.requireInteger(first + 1);
                first += 2;
                if (call.count() < first + 3) {
                    throw new CommandException(Errors.SYNTAX);
                }
            }
            long count = call.requireInteger(first + 2);
            StreamId start = Ids.start(call, first);
            StreamId end = Ids.end(call, first + 1);
            int consumer = first + 3 < call.count() ? first + 3 : 0;
            return new Query(start, end, count, minIdleMs, consumer);
        }
    }
}
