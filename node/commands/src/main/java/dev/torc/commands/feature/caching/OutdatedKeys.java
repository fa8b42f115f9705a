package dev.torc.commands.feature.caching;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.hashing.Key;
import java.util.List;

/**
 * Deletes a command's keys before it runs, if they match a pattern whose walk has yet to reach them. So INVALIDATE
 * MATCH holds from its reply on, however long the walk takes. One per event loop.
 */
public final class OutdatedKeys {
    private final Call call;
    private final Keyspace keyspace;
    private final PatternInvalidations patterns;
    private final Key key = new Key();

    public OutdatedKeys(Call call) {
        this.call = call;
        this.keyspace = call.keyspace();
        this.patterns = PatternInvalidations.of(call.server());
    }

    /** Whether no pattern waits for its walk. */
    public boolean areNone() {
        return !keyspace.notes().hasPatterns();
    }

    /** Returns whether the command may run. If not, it has an error or is postponed. Its partitions are locked. */
    public boolean clearAway() {
        return areNone() || clearAway(patterns.waiting());
    }

    private boolean clearAway(List<PatternWalk> waiting) {
        if (waiting.isEmpty() || call.server().commands().locking(call.spec(), call) == Locking.NONE) {
            return true;
        }
        boolean writes = call.server().commands().mayWrite(call.spec());
        KeyPositions keys = call.keys();
        for (int i = 0; i < keys.count(); i++) {
            Partition partition = call.partition(call.key(keys.position(i), key));
            for (PatternWalk walk : waiting) {
                // COPY and MOVE write to another database.
                boolean mayMeet = writes || walk.note.db() == call.db();
                if (mayMeet && walk.outdates(key, call.keyspace().homes()) && !clearAway(walk, partition, writes)) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean clearAway(PatternWalk walk, Partition partition, boolean writes) {
        if (keyspace.mayDelete()) {
            patterns.delete(walk, partition, key, call.nowMs());
        } else if (!writes) {
            return true; // the store hides the key from reads
        } else if (partition.find(walk.note.db(), key, call.nowMs(), Partition.Access.OBSERVE) != 0) {
            boolean isNested = !call.unlocksAfterHandler();
            if (isNested || !call.server().pause().holds(call.client(), call.spec(), true, call.nowMs())) {
                call.reply().error(CachingErrors.NOT_DELETED_YET);
            }
            return false;
        }
        if (writes && patterns.spare(walk, key)) {
            // This record in the journal tells replicas that the key's later values are newer than the pattern. The
            // write itself cannot: a loaded value looks like an old one that comes with a moving slot.
            partition.reportIfMissing(walk.note.db(), key);
        }
        return true;
    }
}
