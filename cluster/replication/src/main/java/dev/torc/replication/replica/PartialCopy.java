package dev.torc.replication.replica;

import dev.torc.feed.RangeTarget;
import dev.torc.journal.EpochTable;
import dev.torc.links.FollowRequest;
import dev.torc.links.Start;
import dev.torc.store.Keyspace;

/** An unfinished full copy. If its link breaks, the next link continues it. */
final class PartialCopy {
    final RangeTarget target;
    final EpochTable epochs;
    private final long process;

    /** For copied keys, the copy has all changes of the journal before this position. */
    long position;

    PartialCopy(Keyspace keyspace, Start start) {
        this.target = new RangeTarget(keyspace, start.seed());
        this.process = start.process();
        this.epochs = start.epochs();
        this.position = start.position();
    }

    /** Returns the request for the rest, or {@link FollowRequest.Copy#NONE} if the copy must begin again. */
    FollowRequest.Copy rest() {
        return target.isResumable() ? new FollowRequest.Copy(process, target.lastHash()) : FollowRequest.Copy.NONE;
    }
}
