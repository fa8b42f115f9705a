package dev.torc.commands.execution;

import dev.torc.commands.call.AdmissionCheck.Context;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.ScriptFlag;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.spec.CommandFlag;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.commands.call.spec.Trait;
import dev.torc.commands.feature.blocking.LockSet;
import dev.torc.commands.feature.combinations.Combination.Need;
import dev.torc.commands.feature.combinations.CombinationChecks;
import dev.torc.commands.feature.scripting.RunningScripts;
import dev.torc.protocol.reply.Errors;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The admission checks that only a script's commands face. The script holds its locks, so none of them waits or evicts.
 * One per event loop.
 */
final class ScriptRules {
    private final ServerState server;
    private final CommandRegistry registry;
    private final Call call;
    private final Execution execution;
    private final ServerChecks state;
    private final MemoryCheck memory;
    private final ScriptReach reach;

    private boolean onlyReads;
    private boolean allowsOom;
    private boolean wrote;

    ScriptRules(Call call, Execution execution, ServerChecks state, MemoryCheck memory) {
        this.server = call.server();
        this.registry = server.commands();
        this.call = call;
        this.execution = execution;
        this.state = state;
        this.memory = memory;
        this.reach = new ScriptReach(server);
    }

    ScriptReach reach() {
        return reach;
    }

    /** Begins the call's script, as {@link dev.torc.commands.call.InnerCommands#begin} describes. */
    @Nullable String begin(@Nullable Set<ScriptFlag> flags) {
        boolean declaresNoWrites = flags != null && flags.contains(ScriptFlag.NO_WRITES);
        onlyReads = declaresNoWrites || call.spec().isReadonly();
        allowsOom = flags != null && flags.contains(ScriptFlag.ALLOW_OOM);
        wrote = Transactions.of(call).isRunningPart(); // other shards have committed, so nothing may be refused
        SlotCheck.of(call).beginScript(flags == null || flags.contains(ScriptFlag.ALLOW_CROSS_SLOT_KEYS));
        if (flags != null && flags.contains(ScriptFlag.NO_CLUSTER)) {
            if (call.showsCluster()) {
                return "ERR Can not run script on cluster, 'no-cluster' flag is set.";
            }
            CombinationChecks.observeScript(call, Need.ONLY_SHARD, "no-cluster");
        }
        if (flags != null && !onlyReads && call.client().isFetching()) {
            call.client().triedToWrite(true);
            return Errors.READ_ONLY.text();
        }
        return flags != null && onlyReads && !declaresNoWrites
                ? "ERR Can not execute a script with write flag using *_ro command."
                : null;
    }

    Verdict checkCallable(Call call, long hash, Context context) {
        return isForScripts(call.spec())
                ? Verdict.RUN_REPEATS
                : Verdict.refuse("ERR This Redis command is not allowed from script");
    }

    /** Keeps a script to what it has declared: whether it writes, and which keys it uses. */
    Verdict checkDeclaration(Call call, long hash, Context context) {
        if (call.spec().isWrite() || call.spec().has(Trait.MAY_REPLICATE)) {
            if (onlyReads) {
                return Verdict.refuse("ERR Write commands are not allowed from read-only scripts.");
            }
            if (call.client().isFetching()) {
                call.client().triedToWrite(true);
                return Verdict.refuse(Errors.READ_ONLY);
            }
        }
        return isLocked(call.spec(), hash)
                ? Verdict.RUN
                : Verdict.refuse(
                        "ERR a script's command uses a key that the script does not name (expected: one of KEYS)");
    }

    /** Checks the disk, role and memory up to the first write. A later refusal would leave the script half done. */
    Verdict checkFirstWrite(Call call, long hash, Context context) {
        if (wrote) {
            return Verdict.RUN_REPEATS;
        }
        if (state.diskAndRole(call, hash, context) instanceof Verdict.Refuse refusal) {
            return refusal.error().equals(Errors.MASTER_DOWN.text())
                    ? Verdict.refuse("ERR Can not execute the command on a stale replica")
                    : refusal;
        }
        if (call.spec().isDenyOom() && memory.isFull() && !allowsOom) {
            return Verdict.refuse(Errors.OUT_OF_MEMORY);
        }
        wrote = call.spec().isWrite();
        return wrote ? Verdict.RUN_REPEATS : Verdict.RUN;
    }

    /** Administrators' commands but SLOWLOG are not for scripts, nor are those that wait for other threads. */
    private boolean isForScripts(CommandSpec spec) {
        CommandSpec container = spec.container();
        boolean isForAdmins =
                spec.isAdmin() && (container == null || !container.name().equals("slowlog"));
        if (isForAdmins || spec.has(Trait.WAITS_FOR_THREADS) || spec.has(CommandFlag.NOSCRIPT)) {
            return RunningScripts.of(server).mayDebug() && isHarmlessDebugging(spec);
        }
        return true;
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
}
