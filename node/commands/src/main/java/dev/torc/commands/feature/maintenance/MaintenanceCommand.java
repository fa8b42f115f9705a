package dev.torc.commands.feature.maintenance;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.spec.Arguments;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import java.util.List;
import java.util.Locale;

/** CLIENT MAINT_NOTIFICATIONS. */
public final class MaintenanceCommand {
    private static final List<String> ENDPOINT_TYPES =
            List.of("internal-ip", "internal-fqdn", "external-ip", "external-fqdn", Listener.NO_ADDRESS);

    private MaintenanceCommand() {}

    public static void register(CommandRegistry.Builder commands) {
        commands.on("client|maint_notifications", MaintenanceCommand::run);
    }

    private static void run(Call call) {
        if (!answer(call, call.reply())) {
            return;
        }
        if (call.is(2, "on")) {
            Maintenance.of(call.server())
                    .add(call.client(), call.count() == 5 ? call.text(4).toLowerCase(Locale.ROOT) : "");
            HandOverNotices.of(call.server()).add(call.client());
        } else {
            Maintenance.of(call.server()).remove(call.client());
            HandOverNotices.of(call.server()).forget(call.client());
        }
    }

    /** Writes the command's reply, and returns false if it is an error. */
    public static boolean answer(Arguments words, Reply reply) {
        boolean hasType = words.count() == 5 && words.is(3, "moving-endpoint-type");
        if (!words.is(2, "on") && !words.is(2, "off") || words.count() > 3 && !hasType) {
            reply.error(Errors.SYNTAX);
            return false;
        }
        if (hasType && ENDPOINT_TYPES.stream().noneMatch(type -> words.is(4, type))) {
            reply.error("ERR unknown moving-endpoint-type (expected: " + String.join(", ", ENDPOINT_TYPES) + ")");
            return false;
        }
        reply.ok();
        return true;
    }
}
