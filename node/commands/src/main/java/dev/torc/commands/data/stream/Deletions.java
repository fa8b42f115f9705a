package dev.torc.commands.data.stream;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.protocol.reply.Errors;
import dev.torc.values.stream.Group;
import dev.torc.values.stream.Pending;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;
import java.util.List;

/** XDEL, XDELEX and XACKDEL. The last two reply with a number for each id. */
final class Deletions {
    private static final int MISSING = -1;
    private static final int DELETED = 1;
    private static final int STILL_NEEDED = 2;

    private static final int GROUP = 2;

    /** @param first the argument with the first id */
    private record Options(References references, int first, int count) {
        /** Returns the options from an argument on. */
        static Options read(Call call, int from) {
            References references = null;
            int first = 0;
            int count = 0;
            for (int i = from; i < call.count(); ) {
                if (references == null && References.of(call, i) != null) {
                    references = References.of(call, i++);
                } else if (!call.is(i, "ids") || i + 1 == call.count()) {
                    throw new CommandException(Errors.SYNTAX);
                } else if (!call.isInteger(i + 1) || call.integer(i + 1) < 1) {
                    throw new CommandException(StreamErrors.NUMBER_OF_IDS_NOT_POSITIVE);
                } else if (call.integer(i + 1) > call.count() - i - 2) {
                    throw new CommandException(StreamErrors.NUMBER_OF_IDS_DIFFERS);
                } else {
                    first = i + 2;
                    count = (int) call.integer(i + 1);
                    i = first + count;
                }
            }
            if (first == 0) {
                throw new CommandException(StreamErrors.IDS_MISSING);
            }
            return new Options(references == null ? References.KEEP : references, first, count);
        }
    }

    private Deletions() {}

    /** XDEL. */
    static void delete(Call call) {
        Stream stream = StreamCommands.write(call);
        if (!stream.exists()) {
            call.reply().integer(0);
            return;
        }
        List<StreamId> ids = Ids.all(call, 2, call.count());
        int deleted = stream.remove(ids);
        stream.rows().countAs(deleted);
        if (deleted > 0) {
            StreamEvents.tell(call, "xdel", call.key());
        }
        call.reply().integer(deleted);
    }

    /** @param acknowledges true for XACKDEL, which deletes only entries that are pending in its group */
    static void deleteEach(Call call, boolean acknowledges) {
        Stream stream = StreamCommands.write(call);
        Options options = Options.read(call, acknowledges ? GROUP + 1 : GROUP);
        Group group = stream.group();
        if (!stream.exists() || acknowledges && !group.open(call.address(GROUP), call.length(GROUP))) {
            call.reply().array(options.count);
            for (int i = 0; i < options.count; i++) {
                call.reply().integer(MISSING);
            }
            return;
        }
        List<StreamId> ids = Ids.all(call, options.first, options.first + options.count);
        int length = stream.length();
        call.reply().array(ids.size());
        for (StreamId id : ids) {
            int rows = stream.end();
            call.reply()
                    .integer(
                            acknowledges
                                    ? acknowledge(stream, id, options.references)
                                    : delete(stream, id, options.references));
            stream.rows().countAs(stream.end() < rows ? 1 : 0);
        }
        if (stream.length() < length) {
            StreamEvents.tell(call, "xdel", call.key());
        }
    }

    private static int acknowledge(Stream stream, StreamId id, References references) {
        Pending pending = stream.group().pending(id);
        if (pending == null) {
            return MISSING;
        }
        stream.group().remove(pending);
        return delete(stream, id, references) == STILL_NEEDED ? STILL_NEEDED : DELETED;
    }

    private static int delete(Stream stream, StreamId id, References references) {
        if (!references.release(stream, id)) {
            return STILL_NEEDED;
        }
        return stream.remove(List.of(id)) > 0 ? DELETED : MISSING;
    }
}
