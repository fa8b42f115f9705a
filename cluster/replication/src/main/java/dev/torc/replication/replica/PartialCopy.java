package dev.torc.replication.replica;

import dev.torc.commands.call.environment.Replication;
import dev.torc.feed.CopyOrder;
import dev.torc.feed.RangeTarget;
import dev.torc.journal.BadFrameException;
import dev.torc.journal.EffectQueue;
import dev.torc.journal.EpochTable;
import dev.torc.links.FollowRequest;
import dev.torc.links.Inbox;
import dev.torc.links.Start;
import dev.torc.store.Keyspace;
import dev.torc.text.Progress;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An unfinished full copy. If its link breaks, the next link continues it.
 *
 * <p><b>Threads.</b> The link's thread checks what arrives. If the copy's order lets workers store it, one more thread
 * receives it. Any thread may ask for {@link #shown}.
 */
final class PartialCopy {
    final RangeTarget target;
    final EpochTable epochs;

    private final Keyspace keyspace;
    private final long process;
    private final CopyOrder order;
    private final RangeTarget.Store atOnce;

    /** Counts keys, because the primary does not know how many bytes it will send. */
    private final Progress keys;

    private final AtomicLong bytes = new AtomicLong();
    private @Nullable EffectQueue queue;

    /** For copied keys, the copy has all changes of the journal before this position. */
    long position;

    PartialCopy(Keyspace keyspace, Start start, LongSupplier wallMs) {
        this.keyspace = keyspace;
        this.order = start.mode() == Start.Mode.SPREAD_COPY ? CopyOrder.SPREAD : CopyOrder.ASCENDING;
        this.atOnce = RangeTarget.Store.of(keyspace);
        this.target = new RangeTarget(keyspace, start.seed(), order, this::store);
        this.process = start.process();
        this.epochs = start.epochs();
        this.position = start.position();
        this.keys = new Progress(Math.max(0, start.keys()), wallMs);
    }

    /** Lets other threads receive the copy and store it until {@link #settle}, if they would gain anything. */
    void use(Inbox messages, LaneThreads workers) {
        if (queue == null && isSpread() && workers.count() > 1) {
            queue = new EffectQueue(keyspace, workers, workers.count());
            messages.readAhead();
        }
    }

    /** Returns whether the copy is large, so that it pays to share its work. */
    boolean isSpread() {
        return order == CopyOrder.SPREAD;
    }

    private void store(long effects, long length, long nowMs) {
        if (queue == null) {
            atOnce.store(effects, length, nowMs);
        } else {
            queue.add(effects, length, nowMs);
        }
    }

    /**
     * Waits until the keyspace has all that has arrived.
     *
     * @throws RuntimeException if something could not be stored; the copy must begin again then
     */
    void settle() {
        EffectQueue used = queue;
        queue = null;
        if (used != null) {
            used.close();
        }
    }

    /** @param log gets a line about the progress from time to time */
    void slice(long address, long length, long nowMs, Consumer<Replication.Copy> log) throws BadFrameException {
        target.slice(address, length, nowMs);
        bytes.addAndGet(length);
        keys.reached(target.keys(), _ -> log.accept(shown()));
    }

    /** Returns the progress. The total assumes that the missing keys are as large as the copied ones. */
    Replication.Copy shown() {
        double percent = keys.percent();
        long read = bytes.get();
        long total = percent == 0 ? -1 : Math.max(read, Math.round(read * 100 / percent));
        return new Replication.Copy(keys.bytesDone(), read, total, percent, keys.secondsLeft());
    }

    /** Returns the request for the rest, or {@link FollowRequest.Copy#NONE} if the copy must begin again. */
    FollowRequest.Copy rest() {
        return target.isResumable() ? new FollowRequest.Copy(process, target.lastHashes()) : FollowRequest.Copy.NONE;
    }
}
