package dev.torc.commands.execution;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.memory.CheckedMode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Asks the features' {@link AdmissionCheck}s. One per event loop. */
final class Checks {
    private final Call call;

    // The first checks have a call site each, so that the compiler inlines them. Called from one loop, they would take
    // a twentieth of a pipelined GET.
    private final AdmissionCheck first;
    private final AdmissionCheck second;
    private final AdmissionCheck third;
    private final AdmissionCheck fourth;
    private final AdmissionCheck[] others;

    Checks(ServerState server, Call call) {
        this.call = call;
        Deque<AdmissionCheck> all = new ArrayDeque<>(List.of(server.commands().newChecks(server)));
        this.first = next(all);
        this.second = next(all);
        this.third = next(all);
        this.fourth = next(all);
        this.others = all.toArray(AdmissionCheck[]::new);
    }

    private static AdmissionCheck next(Deque<AdmissionCheck> left) {
        return left.isEmpty() ? (_, _, _, _) -> null : left.remove();
    }

    /** Returns why the client may not run a command with the call's arguments, or null. */
    @Nullable String refusal(Client client, CommandSpec spec, AdmissionCheck.Context context) {
        boolean noted = CheckedMode.ON && context != AdmissionCheck.Context.QUESTION;
        if (noted) {
            CheckedKeys.of(call).clearRights();
        }
        String refusal = first.refusal(client, spec, call, context);
        refusal = refusal != null ? refusal : second.refusal(client, spec, call, context);
        refusal = refusal != null ? refusal : third.refusal(client, spec, call, context);
        refusal = refusal != null ? refusal : fourth.refusal(client, spec, call, context);
        for (int i = 0; refusal == null && i < others.length; i++) {
            refusal = others[i].refusal(client, spec, call, context);
        }
        if (noted && refusal == null) {
            CheckedKeys.of(call).hasRights(spec);
        }
        return refusal;
    }
}
