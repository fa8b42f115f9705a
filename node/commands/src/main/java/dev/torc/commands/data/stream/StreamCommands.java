package dev.torc.commands.data.stream;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Options;
import dev.torc.protocol.reply.Errors;
import dev.torc.settings.DataTypeSettings;
import dev.torc.store.Partition.Access;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;

/** Attaches the handlers of the commands on streams, and contains the short ones. */
public final class StreamCommands {
    private StreamCommands() {}

    public static void register(CommandRegistry.Builder commands) {
        commands.onCollections("xadd", XaddCommand::add)
                .onCollections("xtrim", StreamCommands::trim)
                .onCollections("xdel", Deletions::delete)
                .onCollections("xdelex", call -> Deletions.deleteEach(call, false))
                .onCollections("xackdel", call -> Deletions.deleteEach(call, true))
                .onCollections("xnack", XnackCommand::release)
                .onCollections("xcfgset", Idempotency::configure)
                .onCollections("xidmprecord", Idempotency::record)
                .onCollections("xlen", StreamCommands::length)
                .onCollections("xrange", call -> Ranges.range(call, false))
                .onCollections("xrevrange", call -> Ranges.range(call, true))
                .onCollections("xsetid", StreamCommands::setId)
                .onCollections("xread", XreadCommand::read)
                .onCollections("xreadgroup", GroupReading::read)
                .onCollections("xack", PendingEntries::acknowledge)
                .onCollections("xpending", PendingEntries::show)
                .onCollections("xclaim", Claims::claim)
                .onCollections("xautoclaim", AutomaticClaims::claim)
                .onCollections("xgroup|create", Groups::create)
                .onCollections("xgroup|setid", Groups::setId)
                .onCollections("xgroup|destroy", Groups::destroy)
                .onCollections("xgroup|createconsumer", Groups::createConsumer)
                .onCollections("xgroup|delconsumer", Groups::removeConsumer)
                .onCollections("xinfo|stream", StreamInfo::show)
                .onCollections("xinfo|groups", GroupInfo::groups)
                .onCollections("xinfo|consumers", GroupInfo::consumers);
    }

    static Stream read(Call call) {
        return call.openStream(call.key(), Access.READ);
    }

    static Stream write(Call call) {
        Stream stream = call.openStream(call.key(), Access.WRITE);
        stream.rows().countAs(0); // handlers count as Redis does, whatever rows they change
        return stream;
    }

    /** Creates the stream, if it does not exist. */
    static void create(Call call, Stream stream) {
        if (!stream.exists()) {
            stream.create(Idempotency.configured(call));
        }
    }

    /** Returns a stream that has to exist. */
    static Stream existing(Stream stream) {
        if (!stream.exists()) {
            throw new CommandException(Errors.NO_SUCH_KEY);
        }
        return stream;
    }

    /**
     * Returns the number of entries in a block. Trimming with {@code ~} removes whole blocks. The average size of
     * entries is used, so the size of blocks is only approximately the configured one.
     */
    static long blockEntries(Call call, Stream stream) {
        DataTypeSettings settings = call.server().settings().dataTypes;
        long entries =
                settings.streamBlockEntries.value() == 0 ? Integer.MAX_VALUE : settings.streamBlockEntries.value();
        long bytes = settings.streamBlockBytes.longValue();
        if (bytes == 0 || !stream.exists()) {
            return entries;
        }
        long average = Math.max(1, stream.rows().packedLength() / stream.rows().count());
        long fitting = Math.max(1, bytes / average);
        return Math.min(entries, fitting);
    }

    private static void length(Call call) {
        Stream stream = read(call);
        call.reply().integer(stream.length());
    }

    private static void trim(Call call) {
        AddOptions options = new AddOptions();
        options.read(call, false);
        options.trimming.check(false);
        Stream stream = write(call);
        int trimmed = options.trimming.apply(call, stream);
        stream.rows().countAs(trimmed);
        if (trimmed > 0) {
            StreamEvents.tell(call, "xtrim", call.key());
        }
        call.reply().integer(trimmed);
    }

    private static void setId(Call call) {
        StreamId last = Ids.one(call, 2);
        long added = -1;
        StreamId deleted = null;
        for (int i = 3; i < call.count(); i += 2) {
            boolean hasOperand = i + 1 < call.count();
            if (call.is(i, "entriesadded") && hasOperand) {
                added = Options.requireAtLeast(call, i + 1, 0, StreamErrors.BAD_ENTRIES_ADDED);
            } else if (call.is(i, "maxdeletedid") && hasOperand) {
                deleted = Ids.one(call, i + 1);
                if (last.compareTo(deleted) < 0) {
                    throw new CommandException(StreamErrors.LAST_ID_BELOW_GIVEN);
                }
            } else {
                throw new CommandException(Errors.SYNTAX);
            }
        }
        Stream stream = existing(write(call));
        checkLastId(stream, last, added);
        stream.lastId(last);
        if (added >= 0) {
            stream.entriesAdded(added);
        }
        if (deleted != null && !deleted.equals(StreamId.MIN)) {
            stream.maxDeletedId(deleted);
        }
        stream.rows().countAs(1);
        StreamEvents.tell(call, "xsetid", call.key());
        call.reply().ok();
    }

    private static void checkLastId(Stream stream, StreamId last, long added) {
        if (last.compareTo(stream.maxDeletedId()) < 0) {
            throw new CommandException(StreamErrors.LAST_ID_BELOW_DELETED);
        }
        int length = stream.length();
        if (length > 0 && last.compareTo(stream.topId()) < 0) {
            throw new CommandException(StreamErrors.LAST_ID_BELOW_TOP);
        }
        if (length > 0 && added >= 0 && added < length) {
            throw new CommandException(StreamErrors.ENTRIES_ADDED_BELOW_LENGTH);
        }
    }
}
