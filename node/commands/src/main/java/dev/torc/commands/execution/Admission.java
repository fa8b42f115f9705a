package dev.torc.commands.execution;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.AdmissionCheck.Context;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.state.StateKey;
import dev.torc.memory.CheckedMode;
import java.util.Arrays;
import java.util.function.Predicate;

/**
 * Decides whether a command may run now, by asking the checks of {@link AdmissionOrder} until one objects. One per
 * event loop.
 *
 * <p>A set of checks is a bit mask of their positions in the list. A command is shown only to the checks that are on,
 * are listed for its context and apply to its spec, so the others cost nothing. Those whose verdict did not cover
 * repeats are all that the {@link FastPath} asks again.
 */
final class Admission {
    private static final StateKey<Call, Admission> KEY = new StateKey<>(Admission::new);
    private static final long UNKNOWN = -1;

    private final Call call;
    private final ServerState server;
    private final AdmissionCheck[] checks = new AdmissionCheck[Long.SIZE - 1];
    private final long[] byContext = new long[Context.values().length];
    private final long[] bySpec;
    private int count;
    private long switchedOn;
    private long featureVersion = UNKNOWN;
    private long checksOfRepeats;

    private Admission(Call call) {
        this.call = call;
        this.server = call.server();
        this.bySpec = new long[server.commands().table().indexLimit()];
        Arrays.fill(bySpec, UNKNOWN);
    }

    static Admission of(Call call) {
        return call.states().get(KEY);
    }

    /** Appends a check to the list, before the first command. */
    @SuppressWarnings("EnumOrdinal")
    Admission add(AdmissionCheck check, Context... contexts) {
        for (Context context : contexts) {
            byContext[context.ordinal()] |= 1L << count;
        }
        checks[count++] = check;
        return this;
    }

    /**
     * Decides about the command that the call has begun.
     *
     * @param hash the hash of its key, if it has exactly one
     */
    @SuppressWarnings("EnumOrdinal")
    Verdict check(long hash, Context context) {
        long version = server.featureVersion();
        if (version != featureVersion) {
            featureVersion = version;
            switchedOn = select(AdmissionCheck::isOn);
        }
        CommandSpec spec = call.spec();
        if (bySpec[spec.index()] == UNKNOWN) {
            bySpec[spec.index()] = select(check -> check.appliesTo(spec));
        }
        return ask(switchedOn & byContext[context.ordinal()] & bySpec[spec.index()], hash, context);
    }

    /** Asks a set of checks in order, and returns the first objection or {@link Verdict#RUN}. */
    Verdict ask(long set, long hash, Context context) {
        if (CheckedMode.ON && context != Context.QUESTION) {
            CheckedKeys.of(call).clearRights();
        }
        long again = 0;
        for (long left = set; left != 0; left &= left - 1) {
            Verdict verdict = checks[Long.numberOfTrailingZeros(left)].check(call, hash, context);
            if (!(verdict instanceof Verdict.Run run)) {
                return verdict;
            }
            again |= run.coversRepeats() ? 0 : Long.lowestOneBit(left);
        }
        if (CheckedMode.ON && context != Context.QUESTION) {
            CheckedKeys.of(call).hasRights(call.spec());
        }
        checksOfRepeats = again;
        return Verdict.RUN;
    }

    /** Lets the call's command run without any check, because it passed them when its transaction was prepared. */
    void assumeAdmitted() {
        if (CheckedMode.ON) {
            CheckedKeys.of(call).hasRights(call.spec());
            CheckedKeys.of(call).hasSlots(call.spec());
        }
    }

    /** Returns the checks that repeats of the last admitted command must still pass. */
    long checksOfRepeats() {
        return checksOfRepeats;
    }

    /** Returns the server's feature version from before the last {@link #check}. */
    long featureVersion() {
        return featureVersion;
    }

    /** Whether the client has permission for the command that the call has begun. */
    boolean permits() {
        return check(0, Context.QUESTION) instanceof Verdict.Run;
    }

    private long select(Predicate<AdmissionCheck> wanted) {
        long set = 0;
        for (int i = 0; i < count; i++) {
            set |= wanted.test(checks[i]) ? 1L << i : 0;
        }
        return set;
    }
}
