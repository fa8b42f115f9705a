package dev.torc.replication.replica;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.feature.cluster.LeasedCopy;
import dev.torc.commands.feature.cluster.LocalReads;
import dev.torc.commands.feature.server.info.ReplicaStats;
import dev.torc.journal.Effects;
import dev.torc.links.Heartbeat;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.marks.MarkNotes;
import org.jspecify.annotations.Nullable;

/** Keeps a replica's {@link LeasedCopy} up to date with its link. Only the link's thread uses it. */
final class LeaseTracker implements AutoCloseable {
    private final ServerState server;
    private final LocalReads reads;
    private final Hasher hasher;
    private final Effects effects = new Effects();

    /** Null unless this connection's primary announces read leases. */
    private @Nullable LeasedCopy copy;

    private ReplicaStats.@Nullable Reporter stats;

    LeaseTracker(ServerState server) {
        this.server = server;
        this.reads = LocalReads.of(server);
        this.hasher = server.keyspace().hasher();
    }

    void heartbeat(Heartbeat beat, long applied, long nowNs) {
        if (!(beat.reads() instanceof Heartbeat.Reads told) || told.leaseNs() == Heartbeat.Reads.NO_LEASES) {
            copy = null;
        } else if (copy == null) {
            copy = new LeasedCopy(applied, beat.wallMs(), nowNs);
            stats = new ReplicaStats.Reporter(server);
        } else if (told.watermarkNs() != Heartbeat.Reads.NO_TIME) {
            copy.primaryTime(beat.wallMs(), told.watermarkNs());
        }
        reads.track(copy);
    }

    void reached(ReplicaWatermarks.@Nullable Watermark watermark) {
        if (watermark != null) {
            reads.watermark(watermark.asOfNs());
        }
    }

    /** Returns the statistics that are due to the primary; empty if there are none. */
    String takeStats(long nowNs) {
        return copy == null || stats == null ? "" : stats.take(nowNs);
    }

    void commit(long position) {
        reads.commit(position);
    }

    /** Marks the keys of a checked frame that ends at a position, before it is applied. */
    void mark(long frame, long end) {
        if (!(copy instanceof LeasedCopy marks)) {
            return;
        }
        effects.of(frame);
        while (effects.hasNext()) {
            Change change = effects.next();
            if (!ChangeReplay.concernsAllKeys(change)) {
                marks.keyChanges(hasher.hash(change.key(), change.keyLength(), change.slot()), end);
            } else if (change.effect() == Change.Effect.INVALIDATE) {
                marks.tagsChange(end);
            } else if (!MarkNotes.isBookkeeping(change)) {
                marks.allChange(end);
            }
        }
    }

    /** Marks all keys, for frames that are applied in parallel. */
    void markAll(long end) {
        if (copy != null) {
            copy.allChange(end);
        }
    }

    /** Gives up the lease when a connection ends. The next connection may use this object again. */
    @Override
    public void close() {
        copy = null;
        reads.linkEnded();
    }
}
