package dev.torc.commands.feature.server;

import dev.torc.commands.call.Call;
import dev.torc.commands.feature.stats.SlowLog;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import java.util.List;

/** SLOWLOG: shows the commands that took longest recently. */
final class SlowLogCommand {
    private static final int SHOWN_BY_DEFAULT = 10;

    private SlowLogCommand() {}

    static void get(Call call) {
        if (call.count() > 3) {
            call.reply().error(Errors.wrongSubcommandArity(call.text(1), "SLOWLOG"));
            return;
        }
        long count = SHOWN_BY_DEFAULT;
        if (call.count() == 3) {
            if (!call.isInteger(2) || call.integer(2) < -1) {
                call.reply().error(Errors.SLOWLOG_COUNT);
                return;
            }
            count = call.integer(2);
        }
        List<SlowLog.Entry> entries = SlowLog.of(call.server()).newest(count);
        Reply reply = call.reply();
        reply.array(entries.size());
        for (SlowLog.Entry entry : entries) {
            reply.array(6);
            reply.integer(entry.id());
            reply.integer(entry.unixSeconds());
            reply.integer(entry.micros());
            reply.array(entry.arguments().size());
            entry.arguments().forEach(reply::bulk);
            reply.bulk(entry.clientAddress());
            reply.bulk(entry.clientName());
        }
    }

    static void reset(Call call) {
        SlowLog.of(call.server()).clear();
        call.reply().ok();
    }
}
