package dev.torc.commands.data.stream;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.memory.Memory;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;
import org.jspecify.annotations.Nullable;

/** XADD. Its id is {@code *}, {@code ms-*}, or given. */
final class XaddCommand {
    private XaddCommand() {}

    static void add(Call call) {
        AddOptions options = new AddOptions();
        options.read(call, true);
        int id = options.behind;
        boolean choosesAll = id < call.count() && call.is(id, "*");
        boolean choosesSeq = id < call.count() && choosesSeq(call, id);
        StreamId given = null;
        if (!choosesAll) {
            given = choosesSeq ? milliseconds(call, id) : id < call.count() ? Ids.one(call, id) : StreamId.MIN;
            if (options.producer != 0 && id < call.count()) {
                throw new CommandException(StreamErrors.IDMP_WITH_ID);
            }
        }
        options.trimming.check(true);
        int fields = call.count() - id - 1;
        if (fields < 2 || fields % 2 == 1) {
            throw call.wrongArity();
        }
        if (StreamId.MIN.equals(given) && !choosesSeq) {
            throw new CommandException(StreamErrors.STREAM_ID_ZERO);
        }
        Stream stream = StreamCommands.write(call);
        if (!stream.exists() && options.onlyIfThere) {
            call.reply().nullValue();
            return;
        }
        Message message = options.message(call);
        StreamId known = message == null ? null : message.recognise(call, stream);
        if (known != null) {
            stream.rows().countAs(1);
            EntryReplies.id(call.reply(), known);
            return;
        }
        StreamId last = stream.lastId();
        if (last.equals(StreamId.MAX)) {
            throw new CommandException(StreamErrors.STREAM_EXHAUSTED);
        }
        StreamId next = given == null ? next(last, call.nowMs()) : choosesSeq ? next(last, given) : given;
        if (next.compareTo(last) <= 0) {
            throw new CommandException(StreamErrors.STREAM_ID_TOO_SMALL);
        }
        append(call, stream, options, next, message);
    }

    private static void append(Call call, Stream stream, AddOptions options, StreamId next, @Nullable Message message) {
        stream.begin((call.count() - options.behind - 1) / 2);
        for (int i = options.behind + 1; i < call.count(); i += 2) {
            stream.field(call.address(i), call.length(i), call.address(i + 1), call.length(i + 1));
        }
        StreamCommands.create(call, stream);
        stream.add(next);
        stream.rows().countAs(1);
        if (message != null) {
            message.remember(call, stream, next);
        }
        stream.producers().sweep(call.nowMs());
        StreamEvents.tell(call, "xadd", call.key());
        if (options.trimming.apply(call, stream) > 0) {
            StreamEvents.tell(call, "xtrim", call.key());
        }
        EntryReplies.id(call.reply(), next);
    }

    private static boolean choosesSeq(Call call, int id) {
        int length = call.length(id);
        return length > 2
                && Memory.getByte(call.address(id) + length - 2) == '-'
                && Memory.getByte(call.address(id) + length - 1) == '*';
    }

    private static StreamId milliseconds(Call call, int id) {
        int length = call.length(id) - 2;
        if (!Ids.isNumber(call.address(id), length)) {
            throw new CommandException(StreamErrors.BAD_STREAM_ID);
        }
        return new StreamId(Ids.number(call.address(id), length), 0);
    }

    /** Returns an id for now. It is above {@code last} even if the clock has gone back. */
    private static StreamId next(StreamId last, long nowMs) {
        return Long.compareUnsigned(nowMs, last.ms()) > 0 ? new StreamId(nowMs, 0) : last.next();
    }

    /** Returns the next id within a millisecond, or {@link StreamId#MIN} if it has none left. */
    private static StreamId next(StreamId last, StreamId ms) {
        return ms.ms() != last.ms() ? ms : last.seq() == -1 ? StreamId.MIN : last.next();
    }
}
