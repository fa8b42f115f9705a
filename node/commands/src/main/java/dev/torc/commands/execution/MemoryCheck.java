package dev.torc.commands.execution;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.feature.stats.LatencyMonitor;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.Keyspace;
import dev.torc.store.KeyspaceMemory;
import dev.torc.store.Partition;
import org.jspecify.annotations.Nullable;

/**
 * Evicts to make room for a command, and refuses it with OOM if that fails. It waits instead while flushed keys, which
 * cannot be evicted, still use memory. One per event loop.
 */
final class MemoryCheck implements AdmissionCheck {
    /** With this much free memory, all event loops can finish a batch of small writes without further checks. */
    static final long AMPLE_BYTES = 32 << 20;

    private static final long NOT_ESTIMATED = -1;

    private final ServerState server;
    private final KeyspaceMemory memory;
    private final LatencyMonitor latencies;
    private final Demand demand;
    private final ServerChecks state;

    private long demandedBytes = NOT_ESTIMATED;
    private boolean hasTried;
    private boolean isFull;
    private long reservedBytes;

    MemoryCheck(ServerState server, Demand demand, ServerChecks state) {
        this.server = server;
        this.memory = server.keyspace().memory();
        this.latencies = LatencyMonitor.of(server);
        this.demand = demand;
        this.state = state;
    }

    @Override
    public Verdict check(Call call, long hash, Context context) {
        while (!makeRoom(call, hash) && demandedBytes() > 0) {
            if (!memory.isFlushPending()) {
                return state.refuseUnlessFailingOver(call, context, Errors.OUT_OF_MEMORY.text());
            }
            release();
            Wait<?> wait = server.waitingForRoom().add(call.client());
            if (memory.isFlushPending() || !wait.takeBack()) {
                return Verdict.WAIT;
            }
        }
        return run(call.spec());
    }

    /** Returns the verdict for a command that may run. It covers repeats if they cannot fill the memory. */
    Verdict run(CommandSpec spec) {
        return spec.isWrite() && memory.isShortOf(AMPLE_BYTES) ? Verdict.RUN : Verdict.RUN_REPEATS;
    }

    /** Returns {@link Demand#memoryBytes}, which is estimated only once per admission. */
    long demandedBytes() {
        if (demandedBytes == NOT_ESTIMATED) {
            demandedBytes = demand.memoryBytes();
        }
        return demandedBytes;
    }

    /** Whether the command may add data. A script without flags may, although it demands no memory. */
    boolean mayGrow(Call call) {
        return demandedBytes() > 0
                || (demand.isTransaction() || server.commands().isScript(call.spec())) && demand.writes();
    }

    /** Returns whether the command fits. Only the first call for a command evicts. */
    boolean makeRoom(Call call, long hash) {
        if (!hasTried && memory.maxmemory() != 0) {
            long bytes = mayGrow(call) ? Math.max(demandedBytes(), KeyspaceMemory.UNKNOWN_BYTES) : 0;
            hasTried = true;
            isFull = !memory.hasRoomAtHand(bytes)
                    && (bytes > 0 || !leavesEvictionToWriters(call.spec()))
                    && !evict(bytes, demand.firstPartition(hash), call.nowMs());
        }
        return !isFull;
    }

    /** With local reads, a read that evicts would wait for the replicas like a write. */
    private boolean leavesEvictionToWriters(CommandSpec spec) {
        return spec.isReadonly() && server.replication().gate().hasReadLeases();
    }

    /** Whether memory was full when the running command was admitted. */
    boolean isFull() {
        return isFull;
    }

    /** Releases what was reserved for a command. Must follow each admission, whatever its verdict. */
    void release() {
        if (demandedBytes == NOT_ESTIMATED) {
            return; // the fast path has skipped this check
        }
        demandedBytes = NOT_ESTIMATED;
        hasTried = false;
        isFull = false;
        if (reservedBytes != 0) {
            memory.releaseRoom(reservedBytes);
            reservedBytes = 0;
        }
    }

    /**
     * A full journal prevents eviction, but is no reason for OOM: the write waits for the journal and is then admitted
     * again. The hold may begin or end during the attempt.
     */
    private boolean evict(long bytes, @Nullable Partition own, long nowMs) {
        if (server.keyspace().isHeld(Keyspace.Hold.JOURNAL)) {
            return true;
        }
        boolean isTimed = latencies.isOn() && memory.isShortOf(bytes);
        long startNs = isTimed ? server.nanoTime() : 0;
        reservedBytes = memory.isReservable(bytes) ? bytes : 0;
        boolean fits = reservedBytes != 0
                ? memory.reserveRoom(bytes, nowMs, server.random())
                : memory.makeRoom(bytes, own, nowMs, server.random());
        if (isTimed) {
            latencies.offer(LatencyMonitor.EVICTION_CYCLE, server.nanoTime() - startNs, nowMs);
        }
        return fits || server.keyspace().isHeld(Keyspace.Hold.JOURNAL);
    }
}
