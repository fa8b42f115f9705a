package dev.torc.commands.data.stream;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.protocol.reply.Errors;
import dev.torc.settings.ProducerSettings;
import dev.torc.values.stream.Producers;
import dev.torc.values.stream.Producers.Window;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;

/** XCFGSET, XIDMPRECORD, and what XINFO STREAM tells about a stream's {@link Producers}. */
final class Idempotency {
    /** XIDMPRECORD keeps a message at least so long, even if its entry is old. Redis frees them once a second. */
    private static final long RECORDED_MIN_MS = 1000;

    private static final int PRODUCER = 2;
    private static final int MESSAGE = 3;
    private static final int ENTRY = 4;

    private Idempotency() {}

    /** Returns the window that the settings give to new streams. */
    static Window configured(Call call) {
        ProducerSettings settings = call.server().settings().producers;
        return new Window(settings.durationS.intValue(), settings.maxSize.intValue());
    }

    private static Window window(Call call, Stream stream) {
        return stream.producers().window(configured(call));
    }

    /** Returns the number of the producer that an argument names. Creates the producer if it does not exist. */
    static long producer(Call call, Stream stream, int name) {
        long known = stream.producers().find(call.address(name), call.length(name));
        return known != Producers.NONE
                ? known
                : stream.producers().create(call.address(name), call.length(name), window(call, stream));
    }

    /** XCFGSET. */
    static void configure(Call call) {
        Stream stream = StreamCommands.existing(StreamCommands.write(call));
        int durationS = 0;
        int maxSize = 0;
        for (int i = 2; i < call.count(); i += 2) {
            if (call.is(i, "idmp-duration") && i + 1 < call.count()) {
                durationS = operand(call, i + 1, durationS, "IDMP-DURATION", Window.DURATION_MAX_S, "seconds");
            } else if (call.is(i, "idmp-maxsize") && i + 1 < call.count()) {
                maxSize = operand(call, i + 1, maxSize, "IDMP-MAXSIZE", Window.SIZE_MAX, "entries");
            } else {
                throw new CommandException(Errors.SYNTAX);
            }
        }
        if (durationS == 0 && maxSize == 0) {
            throw new CommandException(StreamErrors.XCFGSET_WITHOUT_OPTION);
        }
        Window before = window(call, stream);
        Window after =
                new Window(durationS == 0 ? before.durationS() : durationS, maxSize == 0 ? before.maxSize() : maxSize);
        if (!after.equals(before) || !stream.producers().areUsed()) {
            stream.producers().configure(after);
        }
        stream.rows().countAs(after.equals(before) ? 0 : 1);
        call.reply().ok();
    }

    /**
     * Returns the number that follows an option of XCFGSET.
     *
     * @param before 0 if the command has not had this option yet
     */
    private static int operand(Call call, int i, int before, String option, int max, String unit) {
        if (before != 0) {
            throw new CommandException("ERR " + option + " specified multiple times");
        }
        long number = call.requireInteger(i);
        if (number < 1 || number > max) {
            throw new CommandException("ERR " + option + " must be between 1 and " + max + " " + unit);
        }
        return (int) number;
    }

    /** XIDMPRECORD: remembers that a producer's message became an entry that the stream has already. */
    static void record(Call call) {
        StreamId id = Ids.one(call, ENTRY);
        if (call.length(PRODUCER) == 0 || call.length(MESSAGE) == 0) {
            throw new CommandException(
                    call.length(PRODUCER) == 0 ? StreamErrors.EMPTY_PRODUCER : StreamErrors.EMPTY_MESSAGE);
        }
        Stream stream = StreamCommands.existing(StreamCommands.write(call));
        if (!stream.contains(id)) {
            throw new CommandException(StreamErrors.NO_SUCH_ENTRY);
        }
        Producers producers = stream.producers();
        long producer = producer(call, stream, PRODUCER);
        StreamId known = producers.entryOf(producer, call.address(MESSAGE), call.length(MESSAGE), call.nowMs());
        if (known == null) {
            producers.remember(
                    producer, call.address(MESSAGE), call.length(MESSAGE), id, call.nowMs() + RECORDED_MIN_MS);
            producers.sweep(call.nowMs());
            stream.rows().countAs(1);
        }
        if (known == null || known.equals(id)) {
            call.reply().ok();
        } else {
            call.reply().error(StreamErrors.MESSAGE_OF_OTHER_ENTRY);
        }
    }

    /** Writes six fields of XINFO STREAM. */
    static void describe(Call call, Stream stream) {
        Producers producers = stream.producers();
        int living = 0;
        long messages = 0;
        for (int i = producers.first(), end = producers.end(); i < end; i++) {
            long producer = producers.number(i);
            int own = producers.endOfMessages(producer) - producers.firstMessage(producer, call.nowMs());
            living += own > 0 ? 1 : 0;
            messages += own;
        }
        Window window = window(call, stream);
        call.reply().field("idmp-duration", window.durationS());
        call.reply().field("idmp-maxsize", window.maxSize());
        call.reply().field("pids-tracked", living);
        call.reply().field("iids-tracked", messages);
        call.reply().field("iids-added", producers.added());
        call.reply().field("iids-duplicates", producers.duplicates());
    }
}
