package dev.torc.commands.data.stream;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.protocol.reply.Errors;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;

/** XRANGE and XREVRANGE. */
final class Ranges {
    private Ranges() {}

    /** @param backwards for XREVRANGE: the range's end is the first argument, and the last entry comes first */
    static void range(Call call, boolean backwards) {
        StreamId start = Ids.start(call, backwards ? 3 : 2);
        StreamId end = Ids.end(call, backwards ? 2 : 3);
        long count = Long.MAX_VALUE;
        for (int i = 4; i < call.count(); i += 2) {
            if (!call.is(i, "count") || i + 1 == call.count()) {
                throw new CommandException(Errors.SYNTAX);
            }
            count = Math.max(0, call.requireInteger(i + 1));
        }
        Stream stream = StreamCommands.read(call);
        if (!stream.exists()) {
            call.reply().array(0);
        } else if (count == 0) {
            call.reply().nullArray();
        } else {
            int from = stream.from(start);
            int behind = stream.behind(end);
            int n = (int) Math.clamp((long) behind - from, 0, count);
            call.reply().array(n);
            int first = backwards ? behind - n : from;
            StreamReply.write(call, stream, first, first + n, backwards);
        }
    }
}
