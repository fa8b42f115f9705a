package dev.torc.store;

import dev.torc.memory.Memory;
import dev.torc.store.notes.Notes;
import dev.torc.store.notes.TransactionNotes;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Repeats changes without a key while <em>lanes</em> apply a journal side by side, each to its own partitions. An
 * object serves one lane.
 *
 * <ul>
 *   <li>An invalidation has two parts. Each lane {@linkplain #endEntries ends its own entries} when it gets there. What
 *       all partitions {@linkplain #repeatShared share} follows when all lanes have passed it.
 *   <li>Most notes concern no key. They follow in the same way, so a mark never claims more than the data has.
 *   <li>Any other change {@linkplain #needsBarrier needs a barrier}.
 * </ul>
 */
public final class LaneReplay {
    /** First words of the notes on which no change of a key depends. */
    private static final List<String> INDEPENDENT =
            List.of(Notes.HEARD, Notes.PAST, Notes.FUNCTION, Notes.USER, TransactionNotes.WORD);

    private static final int WORD_MAX =
            INDEPENDENT.stream().mapToInt(String::length).max().orElseThrow();

    private final Invalidations invalidations;
    private final Partition[] partitions;

    /** A lane has every n-th partition. So all lanes are busy even if a shard has few slots. */
    public LaneReplay(Keyspace keyspace, int lane, int lanes) {
        this.invalidations = keyspace.invalidations();
        this.partitions = IntStream.iterate(lane, p -> p < keyspace.partitions(), p -> p + lanes)
                .mapToObj(keyspace::partition)
                .toArray(Partition[]::new);
    }

    /** Returns whether all lanes must stop for a change without a key. */
    public static boolean needsBarrier(Keyspace keyspace, Change change) {
        return switch (change.effect()) {
            case NOTE -> {
                String start = Memory.toLatin1(change.value(), Math.min(change.valueLength(), WORD_MAX));
                yield INDEPENDENT.stream().noneMatch(start::startsWith);
            }
            // The replacement of a wrong number depends on all numbers before it.
            case INVALIDATE ->
                InvalidatedTags.isOfAll(change)
                        || change.number() == 0
                        || keyspace.invalidations().isWrong(change.number());
            default -> true;
        };
    }

    /** Returns whether a change is an invalidation that has met entries at its origin. */
    public static boolean endsEntries(Change change) {
        return change.effect() == Change.Effect.INVALIDATE && InvalidatedTags.reach(change) != 0;
    }

    /** Makes the calling thread the holder of the lane's locks, which a waiting thread has taken. */
    public void takeOverLocks() {
        for (Partition partition : partitions) {
            partition.takeOver();
        }
    }

    /**
     * Ends the lane's entries that an invalidation has ended at its origin.
     *
     * @param isLocked whether the caller holds the locks of the lane's partitions; otherwise it holds none
     */
    public void endEntries(Change effect, boolean isLocked) {
        int within = InvalidatedTags.reach(effect);
        for (Partition partition : partitions) {
            if (!partition.tags().isWithin(within)) {
                continue;
            }
            if (!isLocked) {
                partition.lock();
            }
            try {
                endEntries(effect, partition);
            } finally {
                if (!isLocked) {
                    partition.unlock();
                }
            }
        }
    }

    private void endEntries(Change effect, Partition partition) {
        invalidations.raise(effect.number());
        for (int i = 0; i < InvalidatedTags.count(effect); i++) {
            long tag = InvalidatedTags.tag(effect, i);
            if (partition.tags().isWithin(invalidations.used().reach(tag))) {
                partition.tags().dead().add(tag, effect.number());
                partition.tags().invalidated(tag);
                invalidations.sweeps().hit();
            }
        }
    }

    /**
     * Repeats the rest of an invalidation that all lanes have passed.
     *
     * @param isLocked whether the caller holds the locks of all partitions; otherwise it holds none
     */
    public static void repeatShared(Keyspace keyspace, Change effect, boolean isLocked, long nowMs) {
        keyspace.invalidations().repeatShared(effect, isLocked, nowMs);
    }
}
