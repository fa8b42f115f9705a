package dev.torc.commands.data.stream;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.protocol.reply.Errors;
import dev.torc.values.stream.Group;
import dev.torc.values.stream.Pending;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;
import java.util.ArrayList;
import java.util.List;

/** XAUTOCLAIM: works like XCLAIM, but the server searches for the entries from an id on. */
final class AutomaticClaims {
    private static final int CONSUMER = 3;
    private static final int MIN_IDLE = 4;
    private static final int START = 5;

    private static final long COUNT = 100;

    /** Maximum number of examined pending entries, as a multiple of COUNT. */
    private static final int ATTEMPTS = 10;

    private static final long COUNT_MAX = Long.MAX_VALUE / 16;

    private AutomaticClaims() {}

    static void claim(Call call) {
        long minIdleMs = Options.integer(call, MIN_IDLE, "ERR Invalid min-idle-time argument for XAUTOCLAIM");
        StreamId start = Ids.start(call, START);
        long count = COUNT;
        boolean onlyIds = false;
        for (int i = START + 1; i < call.count(); i++) {
            if (call.is(i, "count") && i + 1 < call.count()) {
                i++;
                count = Options.between(call, i, 1, COUNT_MAX, StreamErrors.XAUTOCLAIM_COUNT);
            } else if (call.is(i, "justid")) {
                onlyIds = true;
            } else {
                throw new CommandException(Errors.SYNTAX);
            }
        }
        Stream stream = StreamCommands.write(call);
        PendingEntries.openGroup(call, stream);
        run(call, stream, start, Math.max(0, minIdleMs), count, onlyIds);
    }

    private static void run(Call call, Stream stream, StreamId start, long minIdleMs, long count, boolean onlyIds) {
        Group group = stream.group();
        long consumer = Consumers.asking(call, 1, stream, CONSUMER);
        List<StreamId> claimed = new ArrayList<>();
        List<StreamId> deleted = new ArrayList<>();
        long attempts = ATTEMPTS * count;
        int at = group.firstPending(start);
        while (attempts > 0 && claimed.size() + deleted.size() < count && at < group.endOfPending()) {
            attempts--;
            Pending pending = group.pending(at);
            if (!stream.contains(pending.id())) {
                group.remove(pending);
                deleted.add(pending.id());
                continue;
            }
            if (Claims.isIdle(call, group, pending, minIdleMs)) {
                long deliveries = onlyIds ? pending.deliveries() : Pending.oneMore(pending.deliveries());
                group.put(new Pending(pending.id(), consumer, call.nowMs(), deliveries), pending);
                claimed.add(pending.id());
            }
            at++;
        }
        if (!claimed.isEmpty()) {
            Consumers.gotEntries(call, group, consumer, CONSUMER);
        }
        stream.rows().countAs(claimed.size() + deleted.size());
        call.reply().array(3);
        EntryReplies.id(
                call.reply(), at < group.endOfPending() ? group.pending(at).id() : StreamId.MIN);
        call.reply().array(claimed.size());
        claimed.forEach(id -> Claims.show(call, stream, id, onlyIds));
        call.reply().array(deleted.size());
        deleted.forEach(id -> EntryReplies.id(call.reply(), id));
    }
}
