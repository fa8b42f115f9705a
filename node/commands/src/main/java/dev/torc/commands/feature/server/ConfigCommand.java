package dev.torc.commands.feature.server;

import dev.torc.commands.call.Call;
import dev.torc.commands.feature.server.info.Totals;
import dev.torc.protocol.reply.Reply;
import dev.torc.settings.Settings;
import java.util.List;

/** CONFIG: reads and changes settings of the running server. */
final class ConfigCommand {
    private ConfigCommand() {}

    static void get(Call call) {
        List<Settings.Pair> found = call.server().settings().get(call.texts(2));
        Reply reply = call.reply();
        reply.map(found.size());
        for (Settings.Pair pair : found) {
            reply.field(pair.name(), pair.value());
        }
    }

    /** Hides secrets among the names and values that start at an argument. */
    static void redactSecrets(Call call, int first) {
        for (int i = first; i + 1 < call.count(); i += 2) {
            if (call.server().settings().isSensitive(call.text(i))) {
                call.redact(i + 1);
            }
        }
    }

    static void set(Call call) {
        redactSecrets(call, 2);
        boolean local = call.client().connection().isLocal();
        call.reply().okOrError(call.server().settings().set(call.texts(2), local));
    }

    static void resetStatistics(Call call) {
        Totals.reset(call.server());
        call.reply().ok();
    }

    static void rewrite(Call call) {
        call.reply().okOrError(call.server().process().rewriteConfig());
    }
}
