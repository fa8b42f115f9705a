package dev.torc.commands.feature.survey;

import dev.torc.commands.feature.survey.FollowedKey.Ending;
import dev.torc.protocol.kinds.KindCounter;
import dev.torc.store.hashing.Key;
import org.jspecify.annotations.Nullable;

/**
 * Follows the loads of one partition's keys, in fixed memory. Guarded by the partition's lock.
 *
 * <p>Two groups of keys are followed. Those of the {@link KeySample} show how a kind is used. But a stampede may hit
 * only a few keys among millions. So any other miss leaves one word in a small table, and a key that misses again or is
 * deleted before its SET is followed too. Only the SET of a followed key costs a look at its name.
 */
final class PartitionLoads {
    /** The sizes of the tables, for all partitions together. */
    private static final int SAMPLED_KEYS = 8_192;

    private static final int CONTENDED_KEYS = 1_024;
    private static final int RECENT_MISSES = 4_096;

    /** A word of {@link #recent} has the time in these bits, and the key's id in the others. */
    private static final long TIME_BITS = 0xFFFF;

    /** The value of a lock is an owner's name or a token, and no longer than this. */
    private static final int LOCK_BYTES_MAX = 64;

    private static final long DATABASE_MIX = 0x9E3779B97F4A7C15L;

    private final KeySample sample;
    private final KindTree kinds;
    private final FollowedKeys sampled;
    private final FollowedKeys contended;
    private final long[] recent;

    /** When a key outside the sample missed last. Long after that, the SETs of such keys read no table. */
    private long otherMissMs;

    /** @param partitions how many the server has, a power of two */
    PartitionLoads(KeySample sample, KindTree kinds, int partitions) {
        this.sample = sample;
        this.kinds = kinds;
        this.sampled = new FollowedKeys(SAMPLED_KEYS / partitions);
        this.contended = new FollowedKeys(CONTENDED_KEYS / partitions);
        this.recent = new long[Math.max(RECENT_MISSES / partitions, 1)];
    }

    private static long id(int db, long hash) {
        return hash ^ db * DATABASE_MIX;
    }

    // ---- misses and deletes

    void missed(int db, long hash, boolean isRead, long nowMs) {
        long id = id(db, hash);
        if (sample.admits(hash, nowMs)) {
            (sampled.find(id) instanceof FollowedKey known ? known : sampled.add(id)).missed(isRead, nowMs);
        } else if (isRead) {
            if (otherMissMs != nowMs) { // the misses of a hot key must not move this cache line between cores
                otherMissMs = nowMs;
            }
            FollowedKey known = contended(id);
            if (known != null) {
                known.missed(true, nowMs);
            } else {
                recent[place(id)] = id & ~TIME_BITS | nowMs & TIME_BITS;
            }
        }
    }

    /** Returns a key outside the sample, or null. If it has a recent miss, it is followed from that miss on. */
    private @Nullable FollowedKey contended(long id) {
        long word = recent[place(id)];
        if (!takeRecent(id)) {
            return contended.find(id);
        }
        FollowedKey added = contended.add(id);
        added.missed(true, otherMissMs - (otherMissMs - word & TIME_BITS));
        return added;
    }

    private boolean takeRecent(long id) {
        boolean isThere = ((recent[place(id)] ^ id) & ~TIME_BITS) == 0;
        if (isThere) {
            recent[place(id)] = 0;
        }
        return isThere;
    }

    private int place(long id) {
        return (int) id & recent.length - 1;
    }

    void deleted(int db, long hash) {
        long id = id(db, hash);
        boolean isSampled = sample.has(hash);
        FollowedKey known = isSampled ? sampled.find(id) : contended(id);
        if (known != null) {
            if (known.claimed instanceof KindFigures lock) {
                lock.add(KindCounter.RELEASES, isSampled ? sample.weight() : 1);
            }
            known.deleted();
        }
    }

    // ---- SETs

    void adding(int db, Key key, boolean exists, long nowMs) {
        long id = id(db, key.hash());
        boolean isSampled = sample.admits(key.hash(), nowMs);
        FollowedKey known = isSampled ? sampled.find(id) : contended.find(id);
        if (known != null && known.isLoading(nowMs)) {
            known.isAdding = !exists;
            if (exists) {
                count(key, known, known.end(nowMs), isSampled, nowMs);
            }
        } else if (isSampled && sample.hasHad(key.hash())) {
            kindOf(key).add(KindCounter.CLAIMS, sample.weight());
        }
    }

    void stored(int db, Key key, int length, long nowMs) {
        long id = id(db, key.hash());
        boolean isSampled = sample.admits(key.hash(), nowMs);
        if (isSampled || nowMs - otherMissMs <= FollowedKey.LOAD_MS_MAX && !takeRecent(id)) {
            endLoad(id, key, length, isSampled, nowMs);
        }
    }

    private void endLoad(long id, Key key, int length, boolean isSampled, long nowMs) {
        FollowedKey known = isSampled ? sampled.find(id) : contended.find(id);
        Ending ending = known == null ? Ending.NONE : known.end(nowMs);
        if (known != null && ending != Ending.NONE) {
            KindFigures kind = count(key, known, ending, isSampled, nowMs);
            known.claimed = known.isAdding && length <= LOCK_BYTES_MAX ? kind : null;
            known.isAdding = false;
        } else if (isSampled && sample.hasHad(key.hash())) {
            kindOf(key).add(KindCounter.WRITES_WITHOUT_MISS, sample.weight());
        }
    }

    /** Counts a load that has ended, and returns its key's kind. */
    private KindFigures count(Key key, FollowedKey known, Ending ending, boolean isSampled, long nowMs) {
        KindFigures kind = kindOf(key);
        // Duplicate and late loads are found outside the sample too, so none stands for others.
        int weight = isSampled && ending == Ending.FIRST ? sample.weight() : 1;
        kind.add(KindCounter.LOADS, weight);
        kind.add(KindCounter.SAMPLED, sample.weight() > 1 ? 1 : 0);
        kind.add(KindCounter.LONGEST_LOAD_MS, nowMs - known.missMs); // this load began at the last miss, or before it
        kind.add(KindCounter.LOADS_AFTER_EXISTS, known.wasRead ? 0 : weight);
        kind.add(KindCounter.DUPLICATE_LOADS, ending == Ending.DUPLICATE && known.wasRead ? 1 : 0);
        kind.add(KindCounter.LATE_SETS, ending == Ending.LATE ? 1 : 0);
        return kind;
    }

    private KindFigures kindOf(Key key) {
        return kinds.of(key.address(), key.length());
    }
}
