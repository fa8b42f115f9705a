package dev.torc.commands.feature.server;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.spec.Arguments;
import dev.torc.commands.feature.stats.SlowLog;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import java.util.List;
import java.util.OptionalLong;

/** SLOWLOG: shows the commands that took longest recently. A proxy reads and writes it with the same code. */
public final class SlowLogCommand {
    private static final int SHOWN_BY_DEFAULT = 10;

    private SlowLogCommand() {}

    static void get(Call call) {
        OptionalLong count = count(call, call.reply());
        if (count.isPresent()) {
            List<SlowLog.Entry> entries = SlowLog.of(call.server()).newest(count.getAsLong());
            call.reply().array(entries.size());
            entries.forEach(entry -> write(entry, 0, call.reply()));
        }
    }

    /** Returns how many entries SLOWLOG GET asks for, -1 for all. Empty after an error reply. */
    public static OptionalLong count(Arguments words, Reply reply) {
        if (words.count() > 3) {
            reply.error(Errors.wrongSubcommandArity(words.text(1), "SLOWLOG"));
            return OptionalLong.empty();
        }
        if (words.count() == 3 && (!words.isInteger(2) || words.integer(2) < -1)) {
            reply.error(Errors.SLOWLOG_COUNT);
            return OptionalLong.empty();
        }
        return OptionalLong.of(words.count() == 3 ? words.integer(2) : SHOWN_BY_DEFAULT);
    }

    /** @param more how many elements the caller adds to the entry */
    public static void write(SlowLog.Entry entry, int more, Reply reply) {
        reply.array(6 + more);
        reply.integer(entry.id());
        reply.integer(entry.unixSeconds());
        reply.integer(entry.micros());
        reply.array(entry.arguments().size());
        entry.arguments().forEach(reply::bulk);
        reply.bulk(entry.clientAddress());
        reply.bulk(entry.clientName());
    }

    static void reset(Call call) {
        SlowLog.of(call.server()).clear();
        call.reply().ok();
    }
}
