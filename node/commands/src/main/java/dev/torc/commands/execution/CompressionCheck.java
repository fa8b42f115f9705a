package dev.torc.commands.execution;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.spec.AclCategory;
import dev.torc.commands.call.spec.Trait;
import dev.torc.store.Compression;
import dev.torc.store.Keyspace;
import dev.torc.store.KeyspaceMemory;

/**
 * Starts automatic compression, and holds a command that lacks memory while compression can still free some. Imports
 * wait even before they evict, and so do writes whose room is taken by values that await compression.
 */
record CompressionCheck(ServerState server, Demand demand, MemoryCheck memory) implements AdmissionCheck {
    @Override
    public boolean isOn() {
        return server.keyspace().mayCompress();
    }

    @Override
    public Verdict check(Call call, long hash, Context context) {
        Keyspace keyspace = server.keyspace();
        if (keyspace.compression() instanceof Compression compression && compression.isForced()) {
            compression.drain();
        } else if (!demand.writes()
                || keyspace.memory().hasPlentyOfRoom(MemoryCheck.AMPLE_BYTES + demand.memoryBytes())) {
            return Verdict.RUN_REPEATS;
        }
        long bytes = demand.memoryBytes();
        keyspace.compressIfFull(bytes);
        if (keyspace.compression() instanceof Compression compression && mustWait(call, hash, bytes, compression)) {
            memory.release();
            server.waitingForRoom().add(call.client());
            compression.hurry();
            return Verdict.WAIT;
        }
        return call.spec().isWrite() ? Verdict.RUN : Verdict.RUN_REPEATS;
    }

    private boolean mustWait(Call call, long hash, long bytes, Compression compression) {
        boolean isImport = call.spec().has(Trait.HAS_PAYLOAD) || call.spec().has(Trait.HAS_EFFECTS);
        if (isImport && compression.delaysImport(bytes) || compression.delaysWrite(bytes) && mayGrowOrInflate(call)) {
            return true;
        }
        // This is read first, because compression may finish while the command looks for room.
        boolean mayFreeMemory = compression.hasBacklog() || compression.hasHotValues();
        if (mayFreeMemory && (!memory.makeRoom(call, hash) || exceedsHardLimit()) && mayGrow(call)) {
            compression.recallHotValues();
            return true;
        }
        return false;
    }

    /** A script may ask for no memory, and would then run while the excess is left to compression. */
    private boolean exceedsHardLimit() {
        KeyspaceMemory limit = server.keyspace().memory();
        return !limit.evictionPolicy().evicts()
                && limit.isShortOf(0)
                && server.keyspace().mayDelete();
    }

    /** HDEL and JSON.DEL ask for no memory, but decompress their value. Commands on whole keys, like DEL, do not. */
    private boolean mayGrowOrInflate(Call call) {
        return demand.writes() && (mayGrow(call) || !call.spec().in(AclCategory.KEYSPACE));
    }

    private boolean mayGrow(Call call) {
        return demand.isTransaction()
                ? demand.writes()
                : demand.memoryBytes() > 0 || server.commands().isScript(call.spec());
    }
}
