package dev.torc.store;

import dev.torc.store.Change.Cause;
import dev.torc.store.hashing.TagHash;
import dev.torc.store.tags.TagReach;
import java.util.function.IntToLongFunction;

/** Tags to invalidate. A caller that uses one object again and again allocates nothing. */
public interface InvalidationRequest {
    /** The {@link #number} of an invalidation that begins here. */
    long NEW = 0;

    int count();

    /** Returns the {@link TagHash} for an index below {@link #count}. It may be asked several times. */
    long tag(int index);

    Cause cause();

    long nowMs();

    /** Returns the invalidation's checked number from elsewhere, or {@link #NEW}. */
    default long number() {
        return NEW;
    }

    /** Returns the {@link TagReach} to which the invalidation is limited. */
    default int within() {
        return TagReach.ALL;
    }

    /** A request that is made for one use. */
    record Fixed(IntToLongFunction tags, int count, long number, int within, Cause cause, long nowMs)
            implements InvalidationRequest {
        @Override
        public long tag(int index) {
            return tags.applyAsLong(index);
        }
    }
}
