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
        return server.keyspace().compressionStarter().mayCompress();
    }

    @Override
    public Verdict check(Call call, long hash, Context context) {
        Keyspace keyspace = server.keyspace();
        boolean isForced = false;
        if (keyspace.compression() instanceof Compression compression && compression.isForced()) {
            compression.drain();
            isForced = true;
        }
        if (demand.writes() && isNearlyFull(keyspace.memory())) {
            keyspace.compressionStarter().startIfFull(memory.demandedBytes());
            if (keyspace.compression() instanceof Compression compression && mustWait(call, hash, compression)) {
                memory.release();
                server.waitingForRoom().add(call.client());
                compression.hurry();
                return Verdict.WAIT;
            }
        }
        return isForced && call.spec().isWrite() ? Verdict.RUN : memory.run(call.spec());
    }

    private boolean isNearlyFull(KeyspaceMemory limit) {
        return limit.maxmemory() != 0 && !limit.hasPlentyOfRoom(MemoryCheck.AMPLE_BYTES + memory.demandedBytes());
    }

    private boolean mustWait(Call call, long hash, Compression compression) {
        long bytes = memory.demandedBytes();
        boolean isImport = call.spec().has(Trait.HAS_PAYLOAD) || call.spec().has(Trait.HAS_EFFECTS);
        if (isImport && compression.delaysImport(bytes) || compression.delaysWrite(bytes) && mayGrowOrInflate(call)) {
            return true;
        }
        // This is read first, because compression may finish while the command looks for room.
        boolean mayFreeMemory = compression.hasBacklog() || compression.hasHotValues();
        if (mayFreeMemory && !memory.makeRoom(call, hash) && memory.mayGrow(call)) {
            compression.recallHotValues();
            return true;
        }
        return false;
    }

    /** HDEL and JSON.DEL ask for no memory, but decompress their value. Commands on whole keys, like DEL, do not. */
    private boolean mayGrowOrInflate(Call call) {
        return memory.mayGrow(call) || !call.spec().in(AclCategory.KEYSPACE);
    }
}
