package dev.torc.commands.data.stream;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.protocol.reply.Errors;
import dev.torc.values.stream.Group;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;
import java.util.Locale;

/** The subcommands of XGROUP. Their arguments are the key, the group, and the consumer or an id. */
final class Groups {
    private static final int KEY = 2;
    private static final int GROUP = 3;
    private static final int CONSUMER = 4;
    private static final int ID = 4;

    private Groups() {}

    /** The options of CREATE and SETID. */
    private static final class Options {
        boolean makesStream;
        long entriesRead = Group.UNKNOWN;

        /** A group cannot have read more entries than the stream ever had. */
        long entriesRead(Stream stream) {
            return Math.min(entriesRead, stream.entriesAdded());
        }

        Options(Call call, boolean creates) {
            for (int i = ID + 1; i < call.count(); i++) {
                if (creates && call.is(i, "mkstream")) {
                    makesStream = true;
                } else if (call.is(i, "entriesread") && i + 1 < call.count()) {
                    entriesRead = call.requireInteger(++i);
                    if (entriesRead < Group.UNKNOWN) {
                        throw new CommandException(StreamErrors.BAD_ENTRIES_READ);
                    }
                } else {
                    throw new CommandException(Errors.wrongSubcommandArity(
                            call.text(1), call.text(0).toUpperCase(Locale.ROOT)));
                }
            }
        }
    }

    /** Opens the stream. It must exist. */
    private static Stream open(Call call) {
        Stream stream = StreamCommands.write(call);
        if (!stream.exists()) {
            throw new CommandException(StreamErrors.XGROUP_WITHOUT_KEY);
        }
        return stream;
    }

    /** Opens the stream and its group. Both must exist. */
    private static Stream openGroup(Call call) {
        Stream stream = open(call);
        if (!stream.group().open(call.address(GROUP), call.length(GROUP))) {
            throw noGroup(call);
        }
        return stream;
    }

    static CommandException noGroup(Call call) {
        return new CommandException("NOGROUP No such consumer group '" + call.textToZero(GROUP) + "' for key name '"
                + call.textToZero(KEY) + "'");
    }

    private static StreamId lastDelivered(Call call, Stream stream) {
        return call.is(ID, "$") ? stream.lastId() : Ids.one(call, ID);
    }

    static void create(Call call) {
        Options options = new Options(call, true);
        Stream stream = options.makesStream ? StreamCommands.write(call) : open(call);
        StreamId last = lastDelivered(call, stream);
        StreamCommands.create(call, stream);
        Group group = stream.group();
        if (group.open(call.address(GROUP), call.length(GROUP))) {
            throw new CommandException(StreamErrors.GROUP_EXISTS);
        }
        group.create(call.address(GROUP), call.length(GROUP), last, options.entriesRead(stream));
        stream.rows().countAs(1);
        StreamEvents.tell(call, "xgroup-create", call.key());
        call.reply().ok();
    }

    static void setId(Call call) {
        Options options = new Options(call, false);
        Stream stream = openGroup(call);
        StreamId last = call.is(ID, "-") ? StreamId.MIN : call.is(ID, "+") ? StreamId.MAX : lastDelivered(call, stream);
        stream.group().set(call.address(GROUP), call.length(GROUP), last, options.entriesRead(stream));
        stream.rows().countAs(1);
        StreamEvents.tell(call, "xgroup-setid", call.key());
        call.reply().ok();
    }

    static void destroy(Call call) {
        Stream stream = open(call);
        boolean exists = stream.group().open(call.address(GROUP), call.length(GROUP));
        if (exists) {
            stream.group().destroy(call.address(GROUP), call.length(GROUP));
            stream.rows().countAs(1);
            StreamEvents.tell(call, "xgroup-destroy", call.key());
        }
        call.reply().integer(exists ? 1 : 0);
    }

    static void createConsumer(Call call) {
        Stream stream = openGroup(call);
        Group group = stream.group();
        boolean isNew = group.consumer(call.address(CONSUMER), call.length(CONSUMER)) == Group.NOBODY;
        if (isNew) {
            Consumers.create(call, KEY, stream, CONSUMER);
        }
        call.reply().integer(isNew ? 1 : 0);
    }

    static void removeConsumer(Call call) {
        Stream stream = openGroup(call);
        Group group = stream.group();
        long consumer = group.consumer(call.address(CONSUMER), call.length(CONSUMER));
        int pending = 0;
        if (consumer != Group.NOBODY) {
            pending = group.endOfPendingOf(consumer) - group.firstPendingOf(consumer, StreamId.MIN);
            group.removeConsumer(consumer, call.address(CONSUMER), call.length(CONSUMER));
            stream.rows().countAs(1);
            StreamEvents.tell(call, "xgroup-delconsumer", call.key());
        }
        call.reply().integer(pending);
    }
}
