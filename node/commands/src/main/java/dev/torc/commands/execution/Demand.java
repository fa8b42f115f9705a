package dev.torc.commands.execution;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.MemoryNeed;
import dev.torc.commands.call.ScriptFlag;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.commands.call.spec.Trait;
import dev.torc.store.Partition;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Estimates what the call's command needs from memory and the journal. One per event loop.
 *
 * <p>EXEC needs what all its commands need together, so later checks can treat a transaction like a single command. As
 * a check, this class admits each queued command and computes those sums.
 */
final class Demand implements AdmissionCheck {
    /** Approximate memory overhead of an entry, beyond its key and value. */
    private static final int ENTRY_BYTES = 64;

    private final Call call;
    private final Admission admission;
    private final CommandRegistry registry;
    private final @Nullable CommandSpec anyWrite;
    private final AdmissionCheck admitQueued = (_, hash, context) -> admitAndAdd(hash, context);

    private long queuedMemoryBytes;
    private long queuedJournalBytes;
    private @Nullable CommandSpec queuedWrite;
    private @Nullable Partition queuedPartition;

    Demand(Call call) {
        this.call = call;
        this.admission = Admission.of(call);
        this.registry = call.server().commands();
        this.anyWrite = registry.table().own("set");
    }

    @Override
    public boolean appliesTo(CommandSpec spec) {
        return spec.has(Trait.ENDS_MULTI);
    }

    @Override
    public Verdict check(Call call, long hash, Context context) {
        queuedMemoryBytes = 0;
        queuedJournalBytes = 0;
        queuedWrite = null;
        queuedPartition = null;
        return Transactions.of(call).checkQueued(admitQueued);
    }

    private Verdict admitAndAdd(long hash, Context context) {
        Verdict verdict = admission.check(hash, context);
        if (verdict instanceof Verdict.Run) {
            if (queuedPartition == null) {
                queuedPartition = firstPartition(hash);
            }
            queuedMemoryBytes += memoryBytes();
            if (writes()) {
                queuedWrite = call.spec();
                queuedJournalBytes += journalBytes();
            }
        }
        return verdict;
    }

    boolean isTransaction() {
        return call.spec().has(Trait.ENDS_MULTI);
    }

    boolean writes() {
        return call.spec().isWrite()
                || call.spec().has(Trait.CROSS_SHARD)
                || (isTransaction() ? queuedWrite != null : registry.mayWrite(call));
    }

    /** Returns the command itself, or one of a transaction's writes if it has any. */
    CommandSpec strictest() {
        if (anyWrite != null && call.spec().has(Trait.CROSS_SHARD)) {
            return anyWrite;
        }
        return isTransaction() && queuedWrite != null ? queuedWrite : call.spec();
    }

    /** Returns about how many bytes the command adds to memory, or 0 if it may run when memory is full. */
    long memoryBytes() {
        if (!call.spec().isDenyOom() && !isScriptThatNeedsMemory()) {
            return isTransaction() ? queuedMemoryBytes : 0;
        }
        long bytes = ENTRY_BYTES;
        for (int i = 1; i < call.count(); i++) {
            bytes += call.length(i);
        }
        MemoryNeed need = registry.memoryNeed(call.spec());
        long more = need == null ? 0 : need.bytes(call);
        return more == MemoryNeed.NOTHING ? 0 : bytes + more;
    }

    private boolean isScriptThatNeedsMemory() {
        Set<ScriptFlag> flags = registry.scriptFlags(call.spec(), call);
        return flags != null && !flags.contains(ScriptFlag.NO_WRITES) && !flags.contains(ScriptFlag.ALLOW_OOM);
    }

    long journalBytes() {
        if (isTransaction()) {
            return queuedJournalBytes;
        }
        MemoryNeed stored = registry.storedBytes(call.spec());
        return call.requestBytes() + (stored == null ? 0 : Math.max(0, stored.bytes(call)));
    }

    /** Returns the partition of the first key, or null if there is no key. */
    @Nullable Partition firstPartition(long hash) {
        if (isTransaction()) {
            return queuedPartition;
        }
        if (registry.locking(call.spec()) == Locking.KEY) {
            return call.keyspace().partitionOf(hash);
        }
        KeyPositions keys = call.keys();
        return keys.count() == 0 ? null : call.keyspace().partitionOf(call.hash(keys.position(0)));
    }
}
