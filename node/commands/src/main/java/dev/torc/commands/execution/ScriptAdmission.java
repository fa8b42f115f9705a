package dev.torc.commands.execution;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.ScriptFlag;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.spec.CommandFlag;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.commands.call.spec.Trait;
import dev.torc.commands.feature.blocking.LockSet;
import dev.torc.commands.feature.scripting.RunningScripts;
import dev.torc.memory.CheckedMode;
import dev.torc.protocol.reply.Errors;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a running script may call a command. The script holds its locks, so nothing here waits or evicts. One
 * per event loop.
 */
final class ScriptAdmission {
    private final ServerState server;
    private final CommandRegistry registry;
    private final Call call;
    private final Execution execution;
    private final Admission admission;
    private final Checks checks;
    private final SlotCheck slots;

    private boolean onlyReads;
    private boolean allowsOom;
    private boolean crossesSlots;
    private boolean wrote;

    /** The slot of the script's keys so far, or -1. */
    private int slot;

    ScriptAdmission(Call call, Execution execution, Admission admission, Checks checks) {
        this.server = call.server();
        this.registry = server.commands();
        this.call = call;
        this.execution = execution;
        this.admission = admission;
        this.checks = checks;
        this.slots = new SlotCheck(server);
    }

    /** Begins the call's script, as {@link dev.torc.commands.call.InnerCommands#begin} describes. */
    @Nullable String begin(@Nullable Set<ScriptFlag> flags) {
        boolean declaresNoWrites = flags != null && flags.contains(ScriptFlag.NO_WRITES);
        onlyReads = declaresNoWrites || call.spec().isReadonly();
        allowsOom = flags != null && flags.contains(ScriptFlag.ALLOW_OOM);
        crossesSlots = flags == null || flags.contains(ScriptFlag.ALLOW_CROSS_SLOT_KEYS);
        wrote = false;
        slot = crossesSlots || server.cluster() == null ? -1 : slots.slot(call.spec(), call, 0);
        if (flags != null && flags.contains(ScriptFlag.NO_CLUSTER) && server.cluster() != null) {
            return "ERR Can not run script on cluster, 'no-cluster' flag is set.";
        }
        return flags != null && onlyReads && !declaresNoWrites
                ? "ERR Can not execute a script with write flag using *_ro command."
                : null;
    }

    /**
     * Returns why the command that the call points at must not run, or null. The caller then runs it.
     *
     * @param hash the hash of its key, if it has exactly one
     */
    @Nullable String admit(Client client, CommandSpec spec, long hash, long nowMs) {
        if (!isForScripts(spec)) {
            return "ERR This Redis command is not allowed from script";
        }
        String denied = checks.refusal(client, spec, AdmissionCheck.Context.SCRIPT);
        if (denied != null) {
            return denied;
        }
        if (onlyReads && (spec.isWrite() || spec.has(Trait.MAY_REPLICATE))) {
            return "ERR Write commands are not allowed from read-only scripts.";
        }
        return refusalOfKeysAndState(client, spec, hash, nowMs);
    }

    /** Does what {@link #admit} does, for a command whose {@link FastPath} is open. */
    @Nullable String admitAgain(Client client, CommandSpec spec, long hash, long nowMs) {
        if (CheckedMode.ON) {
            CheckedKeys.of(call).hasRights(spec);
        }
        return refusalOfKeysAndState(client, spec, hash, nowMs);
    }

    private @Nullable String refusalOfKeysAndState(Client client, CommandSpec spec, long hash, long nowMs) {
        if (!isLocked(spec, hash)) {
            return "ERR a script's command uses a key that the script does not name (expected: one of KEYS)";
        }
        String refusal = refusalOfSlots(client, spec, hash);
        if (refusal == null && !wrote) { // after a write, a refusal would leave half of the script's changes
            refusal = refusalOfState(spec, nowMs);
            wrote = refusal == null && spec.isWrite();
        }
        return refusal;
    }

    /** Administrators' commands but SLOWLOG are not for scripts, nor are those that wait for other threads. */
    private boolean isForScripts(CommandSpec spec) {
        CommandSpec container = spec.container();
        boolean isForAdmins =
                spec.isAdmin() && (container == null || !container.name().equals("slowlog"));
        if (isForAdmins || spec.has(Trait.WAITS_FOR_THREADS) || spec.has(CommandFlag.NOSCRIPT)) {
            return RunningScripts.of(server).mayDebug() && isHarmlessDebugging(spec);
        }
        return !registry.isForAllShards(spec) || server.cluster() == null;
    }

    private boolean isHarmlessDebugging(CommandSpec spec) {
        return spec.fullName().equals("client|list")
                || spec.fullName().equals("debug") && (call.is(1, "protocol") || call.is(1, "sleep"));
    }

    private boolean isLocked(CommandSpec spec, long hash) {
        LockSet held = Objects.requireNonNull(execution.held());
        Locking locking = registry.locking(spec, call);
        if (locking == Locking.KEY) {
            return held.has(hash);
        }
        if (held.hasAll()) {
            return true;
        }
        KeyPositions keys = call.keys(spec);
        for (int i = 0; i < keys.count(); i++) {
            if (!held.has(call.hash(keys.position(i)))) {
                return false;
            }
        }
        return !registry.locksAsItGoes(spec) && locking != Locking.ALL && locking != Locking.FIRST;
    }

    private @Nullable String refusalOfSlots(Client client, CommandSpec spec, long hash) {
        Cluster cluster = server.cluster();
        if (cluster == null) {
            return null;
        }
        String refusal = slots.refusal(cluster.view(), client, spec, call, hash);
        if (slots.hasToWait()) { // a move that froze the slot after the script began waits for the script's end
            refusal = slots.refusalAtOnce(admission.admittedIn(), client, spec, call, hash);
        }
        if (refusal != null) {
            return "ERR Script attempted to access a non local key in a cluster node";
        }
        int next = crossesSlots ? -1 : slots.slot(spec, call, hash);
        if (next >= 0 && slot >= 0 && !slots.mayBeTogether(slot, next, cluster.view())) {
            return "ERR Script attempted to access keys that do not hash to the same slot";
        }
        slot = next >= 0 ? next : slot;
        return null;
    }

    private @Nullable String refusalOfState(CommandSpec spec, long nowMs) {
        String refusal = admission.refusal(spec, nowMs);
        if (refusal == null) {
            return spec.isDenyOom() && admission.lacksMemory() && !allowsOom ? Errors.OUT_OF_MEMORY.text() : null;
        }
        return refusal.equals(Errors.MASTER_DOWN.text())
                ? "ERR Can not execute the command on a stale replica"
                : refusal;
    }
}
