package dev.torc.commands.feature.shield;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.Declaration;
import dev.torc.commands.feature.shield.ActiveRule.Counter;
import dev.torc.commands.feature.survey.LoadSurvey;
import dev.torc.settings.ShieldRule;
import dev.torc.store.Extension;
import dev.torc.store.Invalidations;
import dev.torc.store.Partition;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.Xxh3;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a string or a JSON document that a client stores is kept. Commands call it with the key's partition
 * locked.
 *
 * <p>A value that is not kept is as if it had been evicted at once: its client hears OK, and the key is missing. It
 * reaches neither the journal nor any listener. A value that is kept gets its TTL from {@link ProvisionalExpiry}.
 */
public final class ShieldedStores {
    private ShieldedStores() {}

    /**
     * Ends a load of the key, and returns whether the caller stores the value. If not, the key's record is gone.
     *
     * @param tags the tags that the value is to get, or null
     */
    public static boolean keeps(Call call, Key key, long value, int length, long expireAtMs, @Nullable Extension tags) {
        LoadSurvey.stored(call, key, length);
        PartitionShield shield = PartitionShield.of(call.partition(key));
        ActiveRule rule = shield == null ? null : shield.ruleOf(key);
        if (shield == null || rule == null) {
            return true;
        }
        // The look-up reports a value whose tag was invalidated while it was being refreshed.
        boolean exists = call.findMetadata(key, Access.PEEK) != 0;
        long nowMs = shield.shield.nowMs();
        boolean isAdmitted = tags == null || admits(call, shield, key, rule, tags, nowMs);
        ShieldedKey known = shield.findForStore(call.db(), key, rule, nowMs);
        boolean isKept = isAdmitted && !shield.isHeldOff(call.db(), key, rule, nowMs);
        boolean mayBeWrite = exists;
        if (known != null) {
            long ttlMs = ProvisionalExpiry.ttlMs(call, expireAtMs);
            boolean isSurplus = known.loads.open(nowMs) == 0;
            long digest =
                    known.wasMissed(nowMs) || !isSurplus || known.state.isUnverified() ? Xxh3.hash(value, length) : 0;
            boolean isOverdue = extendWindowIfSlow(call, shield, key, known, nowMs);
            boolean isSuspect = known.loads.isSuspect(digest, nowMs)
                    || isOverdue && rule.isAdaptive()
                    || isSurplus && !exists && shield.uncountedRaceUntilMs(key.hash(), nowMs) != 0;
            boolean differs = known.state.differsFromLast(digest);
            mayBeWrite |= isSurplus && isSuspect;
            isKept &= !isSuspect || rule.isAdaptive() && !known.drops(differs, nowMs);
            isKept = isKept && survivesDoubt(call, shield, known, differs, ttlMs, nowMs);
            boolean isReloading = known.isReloading(nowMs);
            if (isKept) {
                known.state.kept(digest, nowMs > known.lastSetMs, nowMs);
            }
            end(call, shield, known, isKept, nowMs);
            if (!isKept) {
                known.state.dropped(isReloading, ttlMs, nowMs);
            }
        }
        if (!isKept) {
            shield.shield.report(rule, Counter.DROPPED_SETS);
            drop(call, key, mayBeWrite);
        }
        return isKept;
    }

    /** Like {@link #keeps}, for a merge into the root of an existing document, which may be an overtaken load's. */
    public static boolean keepsMerge(Call call, Key key, long patch, int length) {
        PartitionShield shield = PartitionShield.of(call.partition(key));
        ShieldedKey known = shield == null ? null : shield.find(call.db(), key.hash());
        if (shield == null || known == null) {
            return true;
        }
        long nowMs = shield.shield.nowMs();
        return known.loads.outdatedUntilMs(nowMs) < nowMs || keeps(call, key, patch, length, Record.NEVER, null);
    }

    /**
     * Gives a load that has outlasted the window of an invalidation a window of its own.
     *
     * @return whether the invalidation has probably overtaken the load
     */
    private static boolean extendWindowIfSlow(
            Call call, PartitionShield shield, Key key, ShieldedKey known, long nowMs) {
        ActiveRule rule = known.rule;
        boolean isOverdue = known.takeOverdueLoad(nowMs);
        long earlyMs = known.beganMs + KeyState.QUIET_MS;
        boolean beganInWindow = known.state.isLoading()
                && earlyMs < nowMs
                && shield.windowEndMs(call.db(), key, rule, true, earlyMs) != 0;
        if ((isOverdue || (beganInWindow || known.state.isOvertaken()) && !known.state.isQuiet(nowMs))
                && !known.state.isInWindow(nowMs)) {
            known.state.windowEndsAt(nowMs + rule.windowMs());
        }
        return isOverdue;
    }

    /**
     * Guesses whether a SET has raced with a write that sent no invalidation. It may have if it differs from another
     * SET of its round, if the readers that would have loaded later have waited, or if the key has just changed owners.
     *
     * @return false if it is the loader's SET, and would undo a writer's
     */
    private static boolean survivesDoubt(
            Call call, PartitionShield shield, ShieldedKey known, boolean differs, long ttlMs, long nowMs) {
        if (known.rule.listedMs >= known.beganMs && known.state.isLoading()) {
            known.hiddenFromProbe(nowMs);
        }
        if (known.state.isUnverified() && differs) {
            known.state.doubtEndsAt(known.wasMissed(nowMs) ? nowMs + known.rule.windowMs() : 0);
        }
        if (!known.wasMissed(nowMs)) {
            return true;
        }
        long takenOverMs = shield.takenOverMs(known.db, known.hash);
        boolean isInherited =
                takenOverMs != 0 && nowMs - takenOverMs <= Math.min(known.rule.windowMs(), ShieldRule.WITHIN_MS);
        shield.countLoad(known, isInherited || known.readers.hasAny());
        // Verifying a writer's value could replace it with that of a lagging database replica.
        boolean isWrite = known.rule.isAdaptive() && known.isRoundOver(Reader.idOf(call.client()), nowMs);
        boolean isContested = known.state.hasValue() && differs && !isWrite;
        boolean isSurplus = isContested && known.loads.open(nowMs) == 0;
        boolean mayHaveRaced = isContested || known.readers.hasAny() || known.wasProbedMidLoad(nowMs);
        // A client that only observes is a warmer, whose values nobody else may be able to store.
        if (mayHaveRaced && !ShieldedReads.onlyObserves(call.client()) || isInherited) {
            // EXISTS opens no load, so all SETs of a round that it began look surplus.
            known.state.doubt(isSurplus && !known.beganWithProbe, nowMs + known.rule.windowMs(), nowMs);
            shield.countGuess(known);
        }
        boolean undoesWrite = isSurplus
                && known.loads.isDoubted(nowMs)
                && (known.readers.isLoader(Reader.idOf(call.client()))
                        || known.rule.rule().isStrict());
        return !(undoesWrite && ttlMs > KeyState.SHORT_TTL_MS && known.state.canDrop());
    }

    /** @param mayBeWrite whether the SET may be a writer's. Other regions must then forget their value all the same */
    private static void drop(Call call, Key key, boolean mayBeWrite) {
        call.partition(key).drop(call.db(), key);
        Declaration.of(call).valueDropped(mayBeWrite);
        if (!call.mayWait()) {
            DroppedKeys.of(call).add(call.db(), key);
        }
    }

    /**
     * Returns the record that a command sees which stores only missing keys, like SET NX. A value that is being
     * refreshed counts as missing, because its reader was told so. If a record stays, the client's load has ended.
     */
    public static long filter(Call call, Key key, long record) {
        long seen = seenByAdding(call, key, record);
        LoadSurvey.adding(call, key, seen != 0);
        return seen;
    }

    private static long seenByAdding(Call call, Key key, long record) {
        PartitionShield shield = record == 0 ? null : PartitionShield.of(call.partition(key));
        ShieldedKey known = shield == null ? null : shield.find(call.db(), key.hash());
        if (shield == null || known == null) {
            return record;
        }
        long nowMs = shield.shield.nowMs();
        if (known.isRefreshing(record) && known.loads.open(nowMs) > 0) {
            return 0;
        }
        // With more SETs than misses after a change, the stored value may be the stale one.
        boolean isSuspect = known.loads.open(nowMs) == 0 && known.loads.outdatedUntilMs(nowMs) >= nowMs;
        if (isSuspect && (!known.rule.isAdaptive() || known.drops(true, nowMs))) {
            return 0;
        }
        end(call, shield, known, true, nowMs);
        return record;
    }

    private static void end(Call call, PartitionShield shield, ShieldedKey known, boolean hasValue, long nowMs) {
        shield.beforeEnd(known, nowMs);
        known.ended(Reader.idOf(call.client()), Reader.find(call.client()), hasValue, shield.shield, nowMs);
    }

    /** Notes that a client has changed a part of a value. A refresh that is under way would undo the change. */
    public static void changedInPart(Call call, Key key) {
        PartitionShield shield = PartitionShield.of(call.partition(key));
        ShieldedKey known = shield == null ? null : shield.find(call.db(), key.hash());
        if (shield != null && known != null && known.loads.open(shield.shield.nowMs()) > 0) {
            call.partition(key).outdate(call.db(), key);
        }
    }

    /** Notes that a command like SET XX has found no value to replace. */
    public static void foundNothing(Call call, Key key) {
        if (PartitionShield.of(call.partition(key)) instanceof PartitionShield shield
                && shield.ruleOf(key) instanceof ActiveRule rule) {
            long nowMs = shield.shield.nowMs();
            shield.open(call.db(), key, rule, nowMs).hiddenFromWriter(nowMs);
        }
    }

    // ---- tags

    /** Returns whether a stored value may get tags: none was invalidated since its load may have begun. */
    public static boolean admits(Call call, Key key, Extension tags) {
        PartitionShield shield = PartitionShield.of(call.partition(key));
        ActiveRule rule = shield == null ? null : shield.ruleOf(key);
        if (shield == null || rule == null) {
            return true;
        }
        long nowMs = shield.shield.nowMs();
        if (admits(call, shield, key, rule, tags, nowMs)) {
            return true;
        }
        shield.open(call.db(), key, rule, nowMs)
                .state
                .dropped(false, ProvisionalExpiry.ttlMs(call, Record.NEVER), nowMs);
        shield.shield.report(rule, Counter.DROPPED_SETS);
        return false;
    }

    /** Only the value tells which tags concern a load. So an invalidation counts as a delete when the value comes. */
    private static boolean admits(
            Call call, PartitionShield shield, Key key, ActiveRule rule, Extension tags, long nowMs) {
        Partition partition = call.partition(key);
        Invalidations invalidations = call.keyspace().invalidations();
        long since = invalidations.numberBefore(rule.windowMs());
        long ageMs = invalidations.ageMs(tags, rule.windowMs());
        boolean isInherited = shield.mayHaveInheritedLoads(call.db(), key.hash(), rule, nowMs);
        boolean mayLackTags = isInherited && shield.shield.outdatedLoads().mayLackTags(nowMs);
        ageMs = mayLackTags ? Math.min(ageMs, nowMs - shield.takenOverMs(call.db(), key.hash())) : ageMs;
        if (ageMs <= rule.windowMs()) {
            ShieldedKey tagged = shield.open(call.db(), key, rule, nowMs);
            if (partition.tags().admits(key, tags, Math.max(since, tagged.invalidation))) {
                tagged.state.tagInvalidated(nowMs - ageMs);
            }
            tagged.state.windowEndsAt(nowMs - ageMs + rule.windowMs());
        }
        if (rule.rule().isStrict()
                || !rule.isAdaptive() && (isInherited || shield.hasUncountedLoads(key.hash(), nowMs))) {
            return !mayLackTags && partition.tags().admits(key, tags, since);
        }
        ShieldedKey known = shield.find(call.db(), key.hash());
        if (known == null
                || nowMs > known.loads.lastUntilMs()
                || partition.tags().admits(key, tags, Math.max(since, known.invalidation))) {
            return true;
        }
        known.deleted(nowMs);
        known.invalidation = invalidations.last();
        return rule.isAdaptive() && !known.state.canDrop();
    }
}
