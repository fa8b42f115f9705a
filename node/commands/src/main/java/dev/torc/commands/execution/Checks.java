package dev.torc.commands.execution;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.memory.CheckedMode;
import org.jspecify.annotations.Nullable;

/** Asks the features' {@link AdmissionCheck}s. One per event loop. */
final class Checks {
    private final Call call;
    private final AdmissionCheck[] all;

    Checks(ServerState server, Call call) {
        this.call = call;
        this.all = server.commands().newChecks(server);
    }

    /** Returns why the client may not run a command with the call's arguments, or null. */
    @Nullable String refusal(Client client, CommandSpec spec, AdmissionCheck.Context context) {
        boolean noted = CheckedMode.ON && context != AdmissionCheck.Context.QUESTION;
        if (noted) {
            Clearances.of(call).clearRights();
        }
        for (AdmissionCheck check : all) {
            String refusal = check.refusal(client, spec, call, context);
            if (refusal != null) {
                return refusal;
            }
        }
        if (noted) {
            Clearances.of(call).hasRights(spec);
        }
        return null;
    }
}
