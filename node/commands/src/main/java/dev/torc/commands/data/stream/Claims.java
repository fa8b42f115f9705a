package dev.torc.commands.data.stream;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.values.stream.Group;
import dev.torc.values.stream.Pending;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** XCLAIM: a consumer takes over entries that are pending for others. */
final class Claims {
    private static final int GROUP = 2;
    private static final int CONSUMER = 3;
    private static final int MIN_IDLE = 4;

    private static final long NOT_GIVEN = -1;

    private final List<StreamId> ids = new ArrayList<>();
    private long minIdleMs;
    private long deliveredMs = NOT_GIVEN;
    private long deliveries = NOT_GIVEN;
    private boolean creates;
    private boolean onlyIds;
    private StreamId lastId = StreamId.MIN;

    private Claims() {}

    static void claim(Call call) {
        Stream stream = StreamCommands.write(call);
        PendingEntries.openGroup(call, stream);
        Claims claims = new Claims();
        claims.read(call);
        claims.run(call, stream);
    }

    private void read(Call call) {
        minIdleMs = Math.max(0, Options.integer(call, MIN_IDLE, "ERR Invalid min-idle-time argument for XCLAIM"));
        int i = MIN_IDLE + 1;
        for (; i < call.count() && Ids.find(call, i) instanceof StreamId id; i++) {
            ids.add(id);
        }
        for (; i < call.count(); i++) {
            boolean hasOperand = i + 1 < call.count();
            if (call.is(i, "force")) {
                creates = true;
            } else if (call.is(i, "justid")) {
                onlyIds = true;
            } else if (call.is(i, "lastid") && hasOperand) {
                lastId = Ids.one(call, ++i);
            } else if (call.is(i, "idle") && hasOperand) {
                deliveredMs = call.nowMs() - Options.integer(call, ++i, "ERR Invalid IDLE option argument for XCLAIM");
            } else if (call.is(i, "time") && hasOperand) {
                deliveredMs = Options.integer(call, ++i, "ERR Invalid TIME option argument for XCLAIM");
            } else if (call.is(i, "retrycount") && hasOperand) {
                deliveries = Options.integer(call, ++i, "ERR Invalid RETRYCOUNT option argument for XCLAIM");
            } else {
                throw new CommandException("ERR Unrecognized XCLAIM option '" + call.textToZero(i) + "'");
            }
        }
        if (deliveredMs < 0 || deliveredMs > call.nowMs()) {
            deliveredMs = call.nowMs();
        }
    }

    private void run(Call call, Stream stream) {
        Group group = stream.group();
        boolean movesOn = lastId.compareTo(group.lastDelivered()) > 0;
        if (movesOn) {
            group.set(call.address(GROUP), call.length(GROUP), lastId, group.entriesRead());
        }
        long consumer = Consumers.asking(call, 1, stream, CONSUMER);
        long begin = call.reply().beginDeferred();
        int claimed = 0;
        int deleted = 0;
        for (StreamId id : ids) {
            Pending before = group.pending(id);
            if (!stream.contains(id)) {
                if (before != null) {
                    group.remove(before);
                    deleted++;
                }
            } else if (before == null ? creates : isIdle(call, group, before, minIdleMs)) {
                group.put(new Pending(id, consumer, deliveredMs, deliveriesAfter(before)), before);
                show(call, stream, id, onlyIds);
                claimed++;
            }
        }
        if (claimed > 0) {
            Consumers.gotEntries(call, group, consumer, CONSUMER);
        }
        stream.rows().countAs(Math.max(claimed + deleted, movesOn ? 1 : 0));
        call.reply().endArray(begin, claimed);
    }

    private long deliveriesAfter(@Nullable Pending before) {
        if (deliveries >= 0) {
            return deliveries;
        }
        long counted = before == null ? 1 : before.deliveries();
        return onlyIds ? counted : Pending.oneMore(counted);
    }

    /** Returns whether the entry's last delivery is at least so long ago, or the entry was given back. */
    static boolean isIdle(Call call, Group group, Pending pending, long minIdleMs) {
        return minIdleMs == 0
                || pending.consumer() == group.released()
                || call.nowMs() - pending.deliveredMs() >= minIdleMs;
    }

    static void show(Call call, Stream stream, StreamId id, boolean onlyIds) {
        if (onlyIds) {
            EntryReplies.id(call.reply(), id);
        } else {
            EntryReplies.entry(call.reply(), stream, id);
        }
    }
}
