package dev.torc.commands.execution;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.spec.AclCategory;
import dev.torc.commands.call.spec.Trait;
import dev.torc.store.Compression;
import java.util.Objects;

/**
 * Holds a command that lacks memory while compression can still free some. Imports wait even before they evict, and so
 * do writes whose room decompressed values have taken.
 */
record CompressionCheck(ServerState server, Demand demand, MemoryCheck memory) implements AdmissionCheck {
    @Override
    public boolean isOn() {
        return server.keyspace().compression() != null;
    }

    @Override
    public Verdict check(Call call, long hash, Context context) {
        Compression compression = Objects.requireNonNull(server.keyspace().compression());
        boolean isImport = call.spec().has(Trait.HAS_PAYLOAD) || call.spec().has(Trait.HAS_EFFECTS);
        if (isImport && compression.delaysImport(demand.memoryBytes())) {
            return awaitNextStep(call, compression);
        }
        if (demand.memoryBytes() > 0) {
            compression.recallHotValues(demand.memoryBytes());
        }
        if (compression.isInflated() && mayGrowOrInflate(call) && compression.delaysWrite(demand.memoryBytes())) {
            return awaitNextStep(call, compression);
        }
        if (compression.isForced()) {
            compression.drain();
        }
        // The backlog is read first, because compression may finish while this command looks for room.
        if (compression.hasBacklog() && !memory.makeRoom(call, hash) && mayGrow(call)) {
            return awaitNextStep(call, compression);
        }
        return call.spec().isWrite() ? Verdict.RUN : Verdict.RUN_REPEATS;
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

    private Verdict awaitNextStep(Call call, Compression compression) {
        memory.release();
        server.waitingForRoom().add(call.client());
        compression.hurry();
        return Verdict.WAIT;
    }
}
