package dev.torc.commands.feature.shield;

import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.feature.shield.GroupChanges.Group;
import dev.torc.store.DeleteListener;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.Slots;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the shield remembers of one partition's keys, in fixed memory. Guarded by the partition's lock.
 *
 * <p>A key is known by its hash of 64 bits, and has one of {@value #WAYS} places. If all are in use, the key that was
 * asked for longest ago gives way. So a flood of misses takes nothing from hot keys. Of a key that has given way, only
 * a time stays. A delete before that time keeps the key out of the cache for its rule's time: a <em>hold-off</em>. An
 * adaptive rule stores provisional values instead.
 *
 * <p>After {@link Takeovers} any key may have loads that are not counted. {@link OutdatedLoads} say which are held off.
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

    /** Until when a counted load may be open that the SET of an uncounted one has ended. */
    private final HashedTimes miscounted;

    /** Until when no SET of a key is kept. */
    private final HashedTimes heldOff;

    /** Until when a key gets no early miss, because a client has been told that it exists. */
    final HashedTimes probed;

    private final RecentChanges changes;

    /** The {@link ShieldedKey#summary} of each forgotten key whose next miss is a verification. */
    private final RecentChanges unverified;

    /**
     * The new keys that were loaded without a guess, less the guesses whose summaries were displaced. Those keys return
     * as new ones, so their verifications could be verified again. While this is negative, new keys therefore get no
     * guesses. The partition then makes no more guesses than it has ordinary loads, however many keys there are.
     */
    private int guessCredit;

    /** @param partitions how many the server has, a power of two */
    PartitionShield(Shield shield, int partitions) {
        int size = Math.max(KEYS_MAX / partitions, WAYS);
        this.shield = shield;
        this.keys = new ShieldedKey[size];
        this.hashes = new long[size];
        this.uncounted = new HashedTimes(size);
        this.miscounted = new HashedTimes(size);
        this.heldOff = new HashedTimes(size);
        this.probed = new HashedTimes(size);
        this.changes = new RecentChanges(partitions);
        this.unverified = new RecentChanges(partitions);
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
    ShieldedKey open(int db, Key name, ActiveRule rule, long nowMs) {
        long hash = name.hash();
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
            key.reset(db, hash, unverified.take(db, hash));
            key.groupChangedMs = key.state.hasValue() ? Math.max(1, nowMs - rule.windowMs()) : 0;
        }
        key.rule = rule;
        key.usedMs = nowMs;
        long changedMs = key.groupChangedMs == 0 ? 0 : shield.groupChanges.lastMs(db, name, key.groupChangedMs, true);
        key.groupChangedMs = 0;
        if (changedMs != 0) {
            key.invalidated(changedMs);
        }
        return key;
    }

    /** Returns a key whose state knows of any open window, or null if the key is neither known nor in a window. */
    @Nullable ShieldedKey findForStore(int db, Key name, ActiveRule rule, long nowMs) {
        ShieldedKey key = find(db, name.hash());
        long delayedUntilMs = inheritDeletes(db, name, rule, nowMs);
        long endMs = Math.max(
                windowEndMs(db, name, rule, key != null && key.wasMissed(nowMs), nowMs),
                Math.max(uncountedRaceUntilMs(name.hash(), nowMs), delayedUntilMs));
        if (key == null && endMs == 0) {
            return null;
        }
        key = open(db, name, rule, nowMs);
        key.state.windowEndsAt(endMs);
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
            if (key == null || key.isIdle(nowMs)) {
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
        long summary = key.summary(nowMs);
        long displaced = summary == 0 ? 0 : unverified.add(key.db, key.hash, summary);
        if (displaced > nowMs) {
            addGuessCredit((displaced & KeyState.GUESS_BIT) == 0 ? 0 : -1);
            key.rule.count(ActiveRule.Counter.FORGOTTEN_KEYS);
        }
        long openUntilMs = key.loads.openUntilMs(nowMs);

        if (openUntilMs >= nowMs) {
            uncounted.raise(key.hash, openUntilMs, nowMs);
            heldOff.raise(key.hash, key.loads.outdatedUntilMs(nowMs), nowMs);
            key.rule.count(ActiveRule.Counter.FORGOTTEN_KEYS);
        }
    }

    private void addGuessCredit(int change) {
        guessCredit = Math.clamp(guessCredit + change, -2 * keys.length, keys.length);
    }

    /** Returns whether a key's load may go without verification. Its readers must then load it too, as on Redis. */
    boolean lacksGuessCredit(ShieldedKey key) {
        return key.isNew && guessCredit < 0 && key.rule.isAdaptive();
    }

    /**
     * Called for a load's SET.
     *
     * @param needsVerification whether the value must be verified even without {@link #guessCredit}
     */
    void countLoad(ShieldedKey key, boolean needsVerification) {
        if (lacksGuessCredit(key) && !needsVerification) {
            key.state.assumeForced();
        }
        addGuessCredit(key.isNew ? 1 : 0);
        key.hasEarnedGuessCredit |= key.isNew;
        key.isNew = false;
    }

    /** Takes back what a new key's load has earned, because it is verified after all. */
    void countGuess(ShieldedKey key) {
        if (key.hasEarnedGuessCredit && !key.state.isForced()) {
            addGuessCredit(-1);
            key.hasEarnedGuessCredit = false;
        }
    }

    // ---- loads that are not counted

    /** Returns whether a rule with options drops every SET of a key now. */
    boolean isHeldOff(int db, Key key, ActiveRule rule, long nowMs) {
        return !rule.isAdaptive()
                && (heldOff.holds(key.hash(), nowMs)
                        || rule.rule().isStrict() && windowEndMs(db, key, rule, true, nowMs) != 0);
    }

    /** Returns until when a change may have overtaken a load that is not counted, or 0. */
    long uncountedRaceUntilMs(long hash, long nowMs) {
        return heldOff.holds(hash, nowMs) ? heldOff.get(hash) : 0;
    }

    boolean hasUncountedLoads(long hash, long nowMs) {
        return uncounted.holds(hash, nowMs) || miscounted.holds(hash, nowMs);
    }

    /**
     * Notes a SET of a known key. If it has ended an uncounted load, one of the counted ones takes that one's part.
     *
     * <p>That load's own SET passes the part on no further, and counts like a writer's in {@link KeyLoads}. Otherwise a
     * hot key that is deleted every second would be held off for good.
     */
    void beforeEnd(ShieldedKey key, long nowMs) {
        if (key.loads.open(nowMs) > 0
                && (uncounted.holds(key.hash, nowMs) || mayHaveInheritedLoads(key.db, key.hash, key.rule, nowMs))) {
            miscounted.raise(key.hash, key.loads.lastUntilMs(), nowMs);
            heldOff.raise(key.hash, key.loads.isOutdated(nowMs) ? key.loads.outdatedUntilMs(nowMs) : 0, nowMs);
        }
    }

    /**
     * Returns when this server took a key over from another process, or 0. A hash does not tell which placement rule
     * applies, so this is the latest time of all slots that may be the key's home.
     */
    long takenOverMs(int db, long hash) {
        Homes homes = shield.server.keyspace().homes();
        long latestMs = homes.isWhole(db) ? 0 : shield.takeovers().timeMs(Hasher.slot(hash));
        for (int slot : homes.slotsOfRules(db)) {
            latestMs = Math.max(latestMs, shield.takeovers().timeMs(slot));
        }
        return latestMs;
    }

    /** Returns until when a load may be open that began before this server took its key over; 0 if that is past. */
    private long inheritedUntilMs(int db, long hash, ActiveRule rule, long nowMs) {
        int withinMs = rule.windowMs();
        long atMs = shield.takeovers().anySince(nowMs - withinMs) ? takenOverMs(db, hash) : 0;
        return atMs != 0 && atMs + withinMs >= nowMs ? atMs + withinMs : 0;
    }

    /** Returns whether a load may be open that began before this server took its key over. */
    boolean mayHaveInheritedLoads(int db, long hash, ActiveRule rule, long nowMs) {
        return inheritedUntilMs(db, hash, rule, nowMs) != 0;
    }

    /**
     * Holds a key off if a delete may have overtaken a load that began before this server took the key over. Returns
     * until when a SET may come that the takeover has delayed beyond the window of that delete, or 0.
     */
    private long inheritDeletes(int db, Key key, ActiveRule rule, long nowMs) {
        long untilMs = inheritedUntilMs(db, key.hash(), rule, nowMs);
        long endMs = untilMs == 0 ? 0 : shield.outdatedLoads().untilMs(db, key);
        heldOff.raise(key.hash(), Math.min(untilMs, endMs), nowMs);
        return endMs != 0 && endMs < nowMs && nowMs - endMs <= LoadHistory.LOAD_MS_MAX ? untilMs : 0;
    }

    /** Notes a load that is told too late. It may be outdated, and its SET may have ended another one. */
    void lostTrack(int db, Key key, ActiveRule rule, long openUntilMs, long nowMs) {
        int withinMs = rule.windowMs();
        uncounted.raise(key.hash(), nowMs + withinMs, nowMs);
        if (openUntilMs >= nowMs) {
            heldOff.raise(key.hash(), openUntilMs, nowMs);
            shield.outdatedLoads().addKey(db, key.address(), key.length(), openUntilMs, withinMs);
        }
    }

    // ---- changes

    /** Opens a key's window. */
    private void changed(int db, long hash, ActiveRule rule, long nowMs) {
        long displacedMs = changes.add(db, hash, nowMs);
        if (displacedMs != 0 && nowMs - displacedMs <= rule.windowMs()) {
            rule.count(ActiveRule.Counter.FORGOTTEN_KEYS);
        }
    }

    /**
     * Returns when the window of a key's last change closes, or 0 if it is closed.
     *
     * @param mayBeLoad false if nobody has missed the key. A flush then does not count, so that the cache can be warmed
     */
    long windowEndMs(int db, Key key, ActiveRule rule, boolean mayBeLoad, long nowMs) {
        int windowMs = rule.windowMs();
        long ofGroupMs = shield.groupChanges.lastMs(db, key, nowMs - windowMs, mayBeLoad);
        long changedMs = Math.max(changes.lastMs(db, key.hash()), Math.max(ofGroupMs, rule.allChangedMs));
        return changedMs != 0 && changedMs + windowMs >= nowMs ? changedMs + windowMs : 0;
    }

    // ---- deletes

    /** Returns whether the server only repeats deletes. Their origin has judged them, see {@link OutdatedLoads}. */
    private boolean repeats() {
        Keyspace keyspace = shield.server.keyspace();
        return keyspace.isHeld(Keyspace.Hold.REPLICA) || keyspace.isHeld(Keyspace.Hold.LOADING);
    }

    /** Returns the rule of a deleted key, or null. A key that moves in or has moved away is another shard's matter. */
    private @Nullable ActiveRule ruleOfDeleted(int db, long hash, long name, int length) {
        ActiveRule rule = repeats() ? null : shield.ruleOf(name, length);
        Cluster cluster = shield.server.cluster();
        if (rule == null || cluster == null) {
            return rule;
        }
        int home = shield.server.keyspace().homes().of(db, Hasher.slot(hash), name, length);
        return cluster.view().has(home) ? rule : null;
    }

    @Override
    public void deleted(int db, long hash, long name, int length) {
        ActiveRule rule = ruleOfDeleted(db, hash, name, length);
        if (rule == null) {
            return;
        }
        ShieldedDeletes.add();
        long nowMs = shield.nowMs();
        long neededMs = Math.max(outdate(db, hash, rule, nowMs), inheritedUntilMs(db, hash, rule, nowMs));
        if (neededMs >= nowMs) {
            shield.outdatedLoads().addKey(db, name, length, neededMs, rule.windowMs());
        }
    }

    /** Other servers need no note of this: they have the invalidation, and check the tags of each value that comes. */
    @Override
    public void endedByTag(int db, long hash, long name, int length) {
        ActiveRule rule = ruleOfDeleted(db, hash, name, length);
        if (rule != null) {
            outdate(db, hash, rule, shield.nowMs());
        }
    }

    /**
     * Outdates a key's loads, and returns until when one may send its SET. Loads that have ended count too: a client
     * that loses the reply in a failover sends its SET again.
     */
    private long outdate(int db, long hash, ActiveRule rule, long nowMs) {
        ShieldedKey key = find(db, hash);
        if (key != null) {
            key.deleted(nowMs);
        } else {
            unverified.take(db, hash);
        }
        changed(db, hash, rule, nowMs);
        boolean isUncounted = hasUncountedLoads(hash, nowMs);
        if (isUncounted) {
            heldOff.raise(hash, nowMs + rule.windowMs(), nowMs);
        }
        if (isUncounted || rule.rule().isStrict()) {
            return nowMs + rule.windowMs();
        }
        return key == null || key.missedMs == 0 ? 0 : Math.max(key.loads.lastUntilMs(), key.missedMs + rule.windowMs());
    }

    /** The keys' names are not kept, so all loads of a rule are outdated if the pattern may match any of its keys. */
    @Override
    public void deletedMatching(int db, byte[] pattern) {
        long nowMs = shield.nowMs();
        long neededMs = outdate(new Group(db, pattern, 0, Slots.COUNT - 1), nowMs);
        if (neededMs >= nowMs) {
            shield.outdatedLoads().addMatching(db, pattern, neededMs, shield.longestWindowMs());
        }
    }

    @Override
    public void deletedSlots(int db, int firstSlot, int lastSlot) {
        long nowMs = shield.nowMs();
        if (lastSlot - firstSlot + 1 == Slots.COUNT) {
            unverified.clear(); // it cannot tell the databases apart
            guessCredit = 0;
        }
        long neededMs = outdate(new Group(db, null, firstSlot, lastSlot), nowMs);
        if (neededMs >= nowMs) {
            shield.outdatedLoads().addSlots(db, firstSlot, lastSlot, neededMs, shield.longestWindowMs());
        }
    }

    /** Outdates the loads of several keys, and returns until when one may send its SET. */
    private long outdate(Group group, long nowMs) {
        List<ActiveRule> rules = repeats()
                ? List.of()
                : shield.rules().stream().filter(group::mayInclude).toList();
        if (rules.isEmpty()) {
            return 0;
        }
        ShieldedDeletes.add();
        shield.groupChanges.add(group, shield.rules(), nowMs);
        long untilMs = Math.max(uncounted.latestMs(), miscounted.latestMs());
        for (ActiveRule rule : rules) {
            int withinMs = rule.windowMs();

            if (rule.rule().isStrict() || shield.takeovers().anySince(nowMs - withinMs)) {
                untilMs = Math.max(untilMs, nowMs + withinMs);
            }
        }
        heldOff.raiseTo(uncounted, nowMs);
        heldOff.raiseTo(miscounted, nowMs);
        for (ShieldedKey key : keys) {
            if (key != null && group.includesSlot(key.db, key.hash) && group.mayInclude(key.rule)) {
                key.loads.deleted(nowMs);
                key.groupChangedMs = key.groupChangedMs == 0 ? nowMs : key.groupChangedMs;
                untilMs = Math.max(untilMs, key.loads.lastUntilMs());
            }
        }
        return untilMs;
    }
}
