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

    private final AdmissionCheck[] checks;

    /** A bit for each check that did not allow repeats at the last {@link #openFastPath}. */
    private int perCommand;

    Checks(ServerState server, Call call) {
        this.call = call;
        this.checks = server.commands().newChecks(server);
    }

    /** Whether all checks {@linkplain AdmissionCheck#allowsRepeats allow repeats}. */
    boolean allowRepeats(Client client) {
        for (AdmissionCheck check : checks) {
            if (!check.allowsRepeats(client)) {
                return false;
            }
        }
        return true;
    }

    void openFastPath(Client client) {
        perCommand = 0;
        for (int i = 0; i < checks.length; i++) {
            perCommand |= checks[i].allowsRepeats(client) ? 0 : 1 << i;
        }
    }

    /** Whether the checks that depend on a command's arguments allow the call's command on the {@link FastPath}. */
    boolean allowOnFastPath(Client client, CommandSpec spec) {
        for (int left = perCommand; left != 0; left &= left - 1) {
            if (!checks[Integer.numberOfTrailingZeros(left)].allowsShort(client, spec, call)) {
                return false;
            }
        }
        return true;
    }

    /** Returns why the client may not run a command with the call's arguments, or null. */
    @Nullable String refusal(Client client, CommandSpec spec, AdmissionCheck.Context context) {
        boolean noted = CheckedMode.ON && context != AdmissionCheck.Context.QUESTION;
        if (noted) {
            CheckedKeys.of(call).clearRights();
        }
        String refusal = null;
        for (int i = 0; refusal == null && i < checks.length; i++) {
            refusal = checks[i].refusal(client, spec, call, context);
        }
        if (noted && refusal == null) {
            CheckedKeys.of(call).hasRights(spec);
        }
        return refusal;
    }
}
