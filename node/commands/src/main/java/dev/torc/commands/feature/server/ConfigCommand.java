package dev.torc.commands.feature.server;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ClusterChange;
import dev.torc.commands.feature.server.info.Totals;
import dev.torc.commands.feature.users.Users;
import dev.torc.protocol.reply.Reply;
import dev.torc.settings.Settings;
import java.util.List;

/** CONFIG: reads and changes settings of the running server. */
final class ConfigCommand {
    private ConfigCommand() {}

    static void get(Call call) {
        List<Settings.Pair> found = call.server().settings().get(call.texts(2));
        if (Users.of(call.server()).isApplication(call.client())) {
            found = found.stream()
                    .filter(pair -> !call.server().settings().isSensitive(pair.name()))
                    .toList();
        }
        if (call.client().hosted() != null) {
            found = found.stream()
                    .map(pair -> pair.name().equals("cluster-enabled") ? new Settings.Pair(pair.name(), "no") : pair)
                    .toList();
        }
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
        if (call.client().hosted() != null) {
            ClusterChange.around(ClusterConfigCommand::setForHostedClient).run(call);
            return;
        }
        boolean local = call.client().connection().isLocal();
        String error = call.server().settings().set(call.texts(2), local);
        if (error == null) {
            UnsavedSettings.of(call.server()).add(call.texts(2));
        }
        call.reply().okOrError(error);
    }

    static void resetStatistics(Call call) {
        Totals.reset(call.server());
        call.reply().ok();
    }

    static void rewrite(Call call) {
        UnsavedSettings unsaved = UnsavedSettings.of(call.server());
        boolean isHosted = call.server().cluster() != null && call.client().hidesShards();
        if (isHosted && unsaved.names().isEmpty()) {
            call.reply().ok(); // its own CONFIG SET has stored each value
            return;
        }
        String error = call.server().process().rewriteConfig();
        if (error == null) {
            unsaved.clear();
        } else if (isHosted) {
            error += ". These were set on the node's own port, so set them again on this one: "
                    + String.join(", ", unsaved.names());
        }
        call.reply().okOrError(error);
    }
}
