package dev.torc.commands.data.stream;

import dev.torc.commands.call.Call;
import dev.torc.protocol.reply.Errors;
import dev.torc.values.stream.Group;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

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

        boolean read(Call call, boolean creates) {
            for (int i = ID + 1; i < call.count(); i++) {
                if (creates && call.is(i, "mkstream")) {
                    makesStream = true;
                } else if (call.is(i, "entriesread") && i + 1 < call.count()) {
                    i++;
                    if (!call.requireInteger(i)) {
                        return false;
                    }
                    entriesRead = call.integer(i);
                    if (entriesRead < Group.UNKNOWN) {
                        call.reply().error(StreamErrors.BAD_ENTRIES_READ);
                        return false;
                    }
                } else {
                    call.reply()
                            .error(Errors.wrongSubcommandArity(
                                    call.text(1), call.text(0).toUpperCase(Locale.ROOT)));
                    return false;
                }
            }
            return true;
        }
    }

    /** Opens the stream. Returns null after an error reply if there is none. */
    private static @Nullable Stream open(Call call) {
        Stream stream = StreamCommands.write(call);
        if (stream != null && !stream.exists()) {
            call.reply().error(StreamErrors.XGROUP_WITHOUT_KEY);
            return null;
        }
        return stream;
    }

    /** Opens the stream and its group. Returns null after an error reply if there is none. */
    private static @Nullable Stream openGroup(Call call) {
        Stream stream = open(call);
        if (stream == null) {
            return null;
        }
        if (!stream.group().open(call.address(GROUP), call.length(GROUP))) {
            noGroup(call, KEY, GROUP);
            return null;
        }
        return stream;
    }

    static void noGroup(Call call, int key, int group) {
        call.reply()
                .error("NOGROUP No such consumer group '" + call.textToZero(group) + "' for key name '"
                        + call.textToZero(key) + "'");
    }

    private static @Nullable StreamId lastDelivered(Call call, Stream stream) {
        return call.is(ID, "$") ? stream.lastId() : Ids.one(call, ID);
    }

    static void create(Call call) {
        Options options = new Options();
        if (!options.read(call, true)) {
            return;
        }
        Stream stream = options.makesStream ? StreamCommands.write(call) : open(call);
        StreamId last = stream == null ? null : lastDelivered(call, stream);
        if (stream == null || last == null) {
            return;
        }
        StreamCommands.create(call, stream);
        Group group = stream.group();
        if (group.open(call.address(GROUP), call.length(GROUP))) {
            call.reply().error(StreamErrors.GROUP_EXISTS);
            return;
        }
        group.create(call.address(GROUP), call.length(GROUP), last, options.entriesRead(stream));
        stream.rows().countAs(1);
        StreamEvents.tell(call, "xgroup-create", call.key());
        call.reply().ok();
    }

    static void setId(Call call) {
        Options options = new Options();
        if (!options.read(call, false)) {
            return;
        }
        Stream stream = open(call);
        if (stream == null) {
            return;
        }
        if (!stream.group().open(call.address(GROUP), call.length(GROUP))) {
            noGroup(call, KEY, GROUP);
            return;
        }
        StreamId last = call.is(ID, "-") ? StreamId.MIN : call.is(ID, "+") ? StreamId.MAX : lastDelivered(call, stream);
        if (last == null) {
            return;
        }
        stream.group().set(call.address(GROUP), call.length(GROUP), last, options.entriesRead(stream));
        stream.rows().countAs(1);
        StreamEvents.tell(call, "xgroup-setid", call.key());
        call.reply().ok();
    }

    static void destroy(Call call) {
        Stream stream = open(call);
        if (stream == null) {
            return;
        }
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
        if (stream == null) {
            return;
        }
        Group group = stream.group();
        boolean isNew = group.consumer(call.address(CONSUMER), call.length(CONSUMER)) == Group.NOBODY;
        if (isNew) {
            Consumers.create(call, KEY, stream, CONSUMER);
        }
        call.reply().integer(isNew ? 1 : 0);
    }

    static void removeConsumer(Call call) {
        Stream stream = openGroup(call);
        if (stream == null) {
            return;
        }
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
