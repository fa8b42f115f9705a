package dev.torc.commands.feature.shield;

import dev.torc.store.DeleteListener;
import dev.torc.store.Partition;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.Key;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What the shield remembers of one partition's keys, in fixed memory. Guarded by the partition's lock.
 *
 * <p>A key is known by its hash of 64 bits, and has one of {@value #WAYS} places. If all are in use, the key that was
 * asked for longest ago gives way. So a flood of misses takes nothing from hot keys. Of a key that has given way, only
 * a time stays. A delete before that time keeps the key out of the cache for its rule's time: a <em>hold-off</em>.
 */
final class PartitionShield implements DeleteListener {
    /** How many keys of a server are remembered. */
    static final int KEYS_MAX = 1 << 16;

    private static final int WAYS = 8;

    final Shield shield;
    private final @Nullable ShieldedKey[] keys;

    /** The hashes of the {@link #keys}, so that a search reads one cache line. */
    private final long[] hashes;

    /** Until when keys may have open loads that are not counted. */
    private final HashedTimes uncounted;

    /** Until when no SET of a key is kept. */
    private final HashedTimes heldOff;

    /** @param partitions how many the server has, a power of two */
    PartitionShield(Shield shield, int partitions) {
        int size = Math.max(KEYS_MAX / partitions, WAYS);
        this.shield = shield;
        this.keys = new ShieldedKey[size];
        this.hashes = new long[size];
        this.uncounted = new HashedTimes(size);
        this.heldOff = new HashedTimes(size);
    }

    /** Returns null while the server has no rule. */
    static @Nullable PartitionShield of(Partition partition) {
        return (PartitionShield) partition.deleteListener();
    }

    @Nullable ActiveRule ruleOf(Key key) {
        return shield.ruleOf(key.address(), key.length());
    }

    // ---- keys

    @Nullable ShieldedKey find(int db, long hash) {
        int first = firstPlace(hash);
        for (int i = first; i < first + WAYS; i++) {
            ShieldedKey key = hashes[i] == hash ? keys[i] : null;
            if (key != null && key.db == db) {
                return key;
            }
        }
        return null;
    }

    /** Returns a key, which is added if it is not known. */
    ShieldedKey open(int db, long hash, ActiveRule rule, long nowMs) {
        ShieldedKey key = find(db, hash);
        if (key == null) {
            int place = placeFor(hash, nowMs);
            key = keys[place];
            if (key == null) {
                key = new ShieldedKey(rule);
                keys[place] = key;
            } else {
                forget(key, nowMs);
            }
            hashes[place] = hash;
            key.reset(db, hash);
        }
        key.rule = rule;
        key.usedMs = nowMs;
        return key;
    }

    private int firstPlace(long hash) {
        return (int) hash * WAYS & keys.length - 1;
    }

    /**
     * Returns a place whose key is of no use any more, or else a new one, or else the one that was used longest ago.
     */
    private int placeFor(long hash, long nowMs) {
        int first = firstPlace(hash);
        int oldest = first;
        long oldestMs = Long.MAX_VALUE;
        for (int i = first; i < first + WAYS; i++) {
            ShieldedKey key = keys[i];
            if (key == null || nowMs - key.usedMs > key.rule.rule().withinMs()) {
                return i;
            }
            if (key.usedMs < oldestMs) {
                oldest = i;
                oldestMs = key.usedMs;
            }
        }
        return oldest;
    }

    private void forget(ShieldedKey key, long nowMs) {
        long openUntilMs = key.loads.openUntilMs(nowMs);
        if (openUntilMs >= nowMs) {
            uncounted.raise(key.hash, openUntilMs, nowMs);
            heldOff.raise(key.hash, key.loads.outdatedUntilMs(nowMs), nowMs);
            key.rule.count(ActiveRule.Figure.FORGOTTEN_KEYS);
        }
    }

    // ---- loads that are not counted

    boolean isHeldOff(long hash, long nowMs) {
        return heldOff.holds(hash, nowMs);
    }

    boolean hasUncountedLoads(long hash, long nowMs) {
        return uncounted.holds(hash, nowMs);
    }

    /** Notes a SET of a known key. If it has ended an uncounted load, one of the counted ones takes that one's part. */
    void beforeEnd(ShieldedKey key, long nowMs) {
        if (uncounted.holds(key.hash, nowMs) && key.loads.open(nowMs) > 0) {
            uncounted.raise(key.hash, key.loads.lastUntilMs(), nowMs);
            heldOff.raise(key.hash, key.loads.isOutdated(nowMs) ? key.loads.outdatedUntilMs(nowMs) : 0, nowMs);
        }
    }

    // ---- deletes

    @Override
    public void deleted(int db, long hash, long name, int length) {
        ActiveRule rule = shield.ruleOf(name, length);
        if (rule == null) {
            return;
        }
        long nowMs = shield.nowMs();
        if (rule.rule().isStrict() || uncounted.holds(hash, nowMs)) {
            heldOff.raise(hash, nowMs + rule.rule().withinMs(), nowMs);
        }
        ShieldedKey key = find(db, hash);
        if (key != null) {
            key.deleted(nowMs);
        }
    }

    /** The keys' names are not kept, so all loads of a rule are outdated if the pattern may match any of its keys. */
    @Override
    public void deletedMatching(int db, byte[] pattern) {
        deleted(rule -> rule.mayOverlap(pattern), key -> key.db == db && key.rule.mayOverlap(pattern));
    }

    @Override
    public void deletedSlots(int db, int firstSlot, int lastSlot) {
        deleted(
                _ -> true,
                key -> key.db == db && Hasher.slot(key.hash) >= firstSlot && Hasher.slot(key.hash) <= lastSlot);
    }

    private void deleted(Predicate<ActiveRule> isOfRule, Predicate<ShieldedKey> isOfKey) {
        long nowMs = shield.nowMs();
        boolean concernsAny = false;
        for (ActiveRule rule : shield.rules()) {
            if (isOfRule.test(rule)) {
                concernsAny = true;
                if (rule.rule().isStrict()) {
                    heldOff.raiseAll(nowMs + rule.rule().withinMs());
                }
            }
        }
        if (concernsAny) {
            heldOff.raiseTo(uncounted, nowMs);
            for (ShieldedKey key : keys) {
                if (key != null && isOfKey.test(key)) {
                    key.deleted(nowMs);
                }
            }
        }
    }
}
